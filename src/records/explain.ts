/**
 * From the smallest set of operations that proves a violation to what can be told of it: one of them
 * must come after another, and yet before it (the form of Elle's explanations, VLDB 2020).
 */
import { contradictionOf, placedIn } from '../engine/index.ts';
import type {
  AnomalyName,
  Because,
  Contradiction,
  Divergence,
  Flaw,
  Proof,
  RecordedOperation,
  Transaction,
  Witness,
} from '../engine/index.ts';

export interface ExplainedOperation {
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  readonly asked: unknown;
  readonly answered: unknown;
  readonly type: RecordedOperation['type'];
  /** Positions of its events, `end` Infinity where nobody knows; null: the history has none. */
  readonly at: { readonly call: number; readonly end: number } | null;
}

export interface Explanation {
  /** Where there is a contradiction, the first must come after the second and yet before it. */
  readonly operations: readonly ExplainedOperation[];
  readonly contradiction: Contradiction | null;
  /**
   * A read that no order at all explains: of sessions, as their proof names it; refused: of what the
   * second would have written; several: its own reads and writes do not fit each other; duplicate,
   * disorder: of a list. unproven: only who showed it is known, the proof is too long to tell. The
   * rest: of a set or counter that does not converge.
   */
  readonly flaw:
    | Exclude<Proof['kind'], 'cycle' | 'search'>
    | 'refused'
    | 'several'
    | 'duplicate'
    | 'disorder'
    | 'unproven'
    | 'no-subset-sum'
    | `${Divergence['kind']}-${'element' | 'sum'}`
    | null;
  /** The one at odds with the others, and what it might have answered instead. */
  readonly blame: number;
  readonly fine: readonly unknown[];
  /** The element or sum that a flaw speaks of. */
  readonly value?: unknown;
}

const FLAWS: Readonly<Record<Flaw, NonNullable<Explanation['flaw']>>> = {
  G1a: 'refused',
  'dirty-update': 'refused',
  G1b: 'intermediate',
  internal: 'several',
  'future-read': 'future',
  'thin-air': 'thin-air',
  'duplicate-elements': 'duplicate',
  'incompatible-order': 'disorder',
};

/** What an answer shows by itself; null: it is a cycle. */
export const flawOfAnomaly = (name?: AnomalyName): Explanation['flaw'] =>
  name !== undefined && Object.hasOwn(FLAWS, name) ? FLAWS[name as Flaw] : null;

/** `operations` are all of the history's. */
export function explainHistory(
  { operations: members, edges, blame, fine }: Witness,
  operations: readonly RecordedOperation[],
): Explanation {
  const [first, second] = [blame, members.find((at) => at !== blame)].map((at) => operations[at!]);
  const isRefused =
    members.length === 2 && edges.length === 0 && wouldHaveMade(second!, first!.answered);
  return explained(members, edges, blame, fine, isRefused ? 'refused' : null, teller(operations));
}

function wouldHaveMade({ type, f, asked }: RecordedOperation, value: unknown): boolean {
  const made: unknown = f === 'cas' ? (asked as readonly unknown[])[1] : asked;
  return type === 'fail' && f !== 'read' && JSON.stringify(made) === JSON.stringify(value);
}

/** All that can be told without a proof: whose end left no order, at that event. */
export function explainUnproven(
  firstBad: number,
  operations: readonly RecordedOperation[],
): Explanation {
  const last = operations.findIndex(({ end }) => end === firstBad);
  return explained([last], [], last, [], 'unproven', teller(operations));
}

export function explainDivergence(
  { kind, read, source, value }: Divergence,
  operations: readonly RecordedOperation[],
): Explanation {
  const ofCounter = value === null ? 'no-subset-sum' : (`${kind}-sum` as const);
  const flaw = Array.isArray(operations[read]!.answered) ? (`${kind}-element` as const) : ofCounter;
  const members = source === null ? [read] : [read, source];
  return { ...explained(members, [], read, [], flaw, teller(operations)), value };
}

/** The same of a proof by sessions, whose transactions were single operations. */
export function explainCausal(
  { operations: members, cycle, support, blame, kind }: Proof,
  operations: readonly RecordedOperation[],
): Explanation {
  return explained(members, plain(cycle, support), blame, [], flawOf(kind), teller(operations));
}

const flawOf = (kind: Proof['kind']): Explanation['flaw'] =>
  kind === 'cycle' || kind === 'search' ? null : kind;

type Teller = (at: number) => ExplainedOperation;

/** What each operation of a history says of itself. */
export const teller =
  (operations: readonly RecordedOperation[]): Teller =>
  (at) => {
    const { process, f, key, asked, answered, type, call, end } = operations[at]!;
    return { process, f, key, asked, answered, type, at: { call, end } };
  };

export function explainTransactions(
  { operations: members, cycle, support, blame, kind }: Proof,
  transactions: readonly Transaction[],
): Explanation {
  const writers = new Map<string, number>();
  for (const at of members) {
    const keys = transactions[at]!.accesses.filter(({ f }) => f === 'write').map(({ key }) => key);
    for (const key of new Set(keys)) writers.set(key, (writers.get(key) ?? 0) + 1);
  }
  const told: Teller = (at) => {
    const { session, accesses } = transactions[at]!;
    // What only one of them wrote is seldom what they are at odds about.
    const contested = accesses.filter(({ key }) => writers.get(key)! > 1);
    const shown = contested.length > 0 ? contested : accesses;
    const steps = shown.map(({ f, key, value }) => [f, key, value]);
    const said = { asked: steps, answered: steps, type: 'ok' as const };
    return { process: session, f: 'txn', key: null, ...said, at: null };
  };
  return explained(members, plain(cycle, support), blame, [], flawOf(kind), told);
}

/**
 * A proof speaks of writes: this one came before that, because somebody saw it and still read that.
 * Where there is one such reader, he can say it himself: he came after, and yet before.
 */
function plain(cycle: readonly Because[], support: readonly Because[]): readonly Because[] {
  const [old, ...others] = cycle.filter(({ reader }) => reader !== undefined);
  if (old === undefined || others.length > 0) return cycle;
  const { from, to, reader } = old;
  // What was there before anybody wrote has no writer.
  const written = to < 0 ? {} : { replaced: to };
  return [...support, { from: reader!, to: from, why: 'overwrite', ...written }];
}

function explained(
  members: readonly number[],
  edges: readonly Because[],
  blame: number,
  fine: readonly unknown[],
  flaw: Explanation['flaw'],
  told: Teller,
): Explanation {
  const contradiction = contradictionOf(edges, blame);
  const closing = contradiction?.after[0];
  const first = closing ? [closing.to, closing.from] : [blame];
  const order = [...new Set([...first, ...members])];
  return {
    operations: order.map(told),
    contradiction: contradiction && placedIn(order, contradiction),
    flaw,
    blame: order.indexOf(blame),
    fine,
  };
}
