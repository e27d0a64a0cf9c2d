/** Numbers of the laboratory as they are printed, and what each is about. */
import type { Row } from '../../../store/jobs/laboratory.ts';
import type { LaboratoryMessages } from '../../../words/load-laboratory.ts';

type Shown = Pick<Row, 'unit' | 'subject'>;
type Estimate = { readonly low: number; readonly high: number };

/** A space that never breaks, as before every unit. */
const of = (value: string, unit: string): string => `${value}\u00a0${unit}`;
/** 0.999 as "99.9", without the digits that only a computer sees. */
const hundredths = (share: number): string => String(Number((share * 100).toPrecision(12)));
export const percent = (share: number): string => of(hundredths(share), '%');
const percentile = (share: number): string => `p${hundredths(share)}`;
export const millis = (ms: number): string => of(String(ms), 'ms');

/** What the row is about; the numbers R and W, where there are any, stand beside it. */
export function subjectText(
  { subjects }: LaboratoryMessages,
  { subject }: Pick<Row, 'subject'>,
): string {
  switch (subject.kind) {
    case 'read-time':
      return subjects.readTime({ share: percentile(subject.share) });
    case 'write-time':
      return subjects.writeTime({ share: percentile(subject.share) });
    case 'fresh':
      return subject.t === 0
        ? subjects.freshAtOnce
        : subjects.freshLater({ time: millis(subject.t) });
    case 'within':
      return subject.k === 1 ? subjects.newest : subjects.within({ n: subject.k });
    case 'leader-mean':
      return subjects.leaderMean;
    case 'leader-time':
      return subjects.leaderTime({ share: percentile(subject.share) });
    case 'split-vote':
      return subjects.splitVote({ share: percent(subject.latency) });
    case 'answers':
      return subject.level;
    case 'past':
      return subjects.past({ name: subject.version.toUpperCase(), by: subject.server });
  }
}

const digitsOf = (value: number): number => (String(value).split('.')[1] ?? '').length;

/** Digits after the point: as many as the paper's number has, and one more of a share. */
function digits({ unit }: Shown, printed: number | null): number {
  if (unit === 'versions') return 0;
  if (unit === 'ms') return printed === null ? 2 : digitsOf(printed);
  return printed === null ? 1 : Math.max(1, digitsOf(printed) - 1);
}

/** The paper's number, digit by digit. */
export function printedText(says: LaboratoryMessages, row: Shown, value: number): string {
  if (row.subject.kind === 'answers') return value === 1 ? says.answered : says.refused;
  if (row.unit === 'share') return percent(value);
  return row.unit === 'ms' ? millis(value) : String(value);
}

const bare = (row: Shown, value: number, printed: number | null): string =>
  (row.unit === 'share' ? value * 100 : value).toFixed(digits(row, printed));

/** A number of ours; `printed`: the paper's, if there is one. */
export function numberText(
  says: LaboratoryMessages,
  row: Shown,
  value: number,
  printed: number | null,
): string {
  const whole = value === 0 || value === 1;
  if (row.subject.kind === 'answers' && whole) return printedText(says, row, value);
  const text = bare(row, value, printed);
  return row.unit === 'versions' ? text : of(text, row.unit === 'ms' ? 'ms' : '%');
}

/** Where the true one lies; null where every run says the same. */
export function rangeText(
  says: LaboratoryMessages,
  row: Shown,
  { low, high }: Estimate,
  printed: number | null,
): string | null {
  if (low === high) return null;
  if (!Number.isFinite(high)) return says.atLeast({ from: numberText(says, row, low, printed) });
  return says.between({
    from: bare(row, low, printed),
    to: numberText(says, row, high, printed),
  });
}
