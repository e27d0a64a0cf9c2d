/** What a verdict leaves out or takes for granted: kind and parameters; sentences live in words/. */

export type RecordWarningKind =
  | 'unread-field'
  | 'unread-status'
  | 'numbered-operations'
  | 'other-value'
  | 'absent-after-write'
  | 'absent-after-read'
  | 'initial-rejected'
  | 'initial-of-other-key'
  | 'no-invocations'
  | 'unknown-balances'
  | 'no-answers'
  | 'no-reads'
  | 'nil-reads'
  | 'unchecked'
  | 'final-reads-differ'
  | 'behind';

export interface RecordWarning {
  readonly kind: RecordWarningKind;
  /** Where it first applies, as for a problem; null: to the whole history. */
  readonly line: number | null;
  readonly event: number | null;
  readonly parameters: Readonly<Record<string, string | number>>;
}

export const warning = (
  kind: RecordWarningKind,
  parameters: RecordWarning['parameters'] = {},
  line: number | null = null,
): RecordWarning => ({ kind, line, event: null, parameters });

/** Of one kind: a file may have another error text in every line. */
const MOST = 10;

/** Each is kept once, with its first line. */
export class Warnings {
  readonly all: RecordWarning[] = [];
  private readonly subjects = new Map<RecordWarningKind, Set<string | number>>();

  /** The first parameter tells warnings of one kind apart. */
  add(kind: RecordWarningKind, line: number | null, parameters: RecordWarning['parameters'] = {}) {
    const subjects = this.subjects.get(kind) ?? new Set();
    const [subject = ''] = Object.values(parameters);
    if (subjects.has(subject) || subjects.size === MOST) return;
    this.subjects.set(kind, subjects.add(subject));
    this.all.push(warning(kind, parameters, line));
  }
}
