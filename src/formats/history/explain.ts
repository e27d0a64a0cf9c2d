/**
 * Turns a checker's proof of a consistency violation into an `HistoryExplanation`, the data from which the
 * explanatory sentences are written. As in Elle (VLDB 2020), the usual argument is that one
 * operation would have to come both after and before another. If no order of the operations could
 * make a read valid, the explanation names a `flaw` instead.
 */
import { findContradictionInEdges, reindexCycle } from '../../engine/internal.ts';
import type {
  AnomalyName,
  OrderingEdge,
  OrderCycle,
  ConvergenceBreach,
  ReadAnomaly,
  ModelProof,
  RecordedOperation,
  WeakModelTransaction,
  ViolationWitness,
} from '../../engine/internal.ts';

export interface ExplainedOperation {
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  readonly invokedValue: unknown;
  readonly returnedValue: unknown;
  readonly type: RecordedOperation['type'];
  /**
   * The indexes of the operation's call and completion events, or null if the history has no
   * real-time order. `end` is Infinity if the outcome is unknown.
   */
  readonly at: { readonly call: number; readonly end: number } | null;
  /**
   * The event numbers and times that the source file gives for the call and the completion. A
   * number or time is null if the file has none.
   */
  readonly inFile?: Readonly<
    Record<'call' | 'end', { readonly event: number | null; readonly time: string | number | null }>
  >;
}

/** The operations and the argument that show why a history violates consistency. */
export interface HistoryExplanation {
  /**
   * The operations involved. If `contradiction` is set, the first would have to come both before and after the second.
   */
  readonly operations: readonly ExplainedOperation[];
  readonly contradiction: OrderCycle | null;
  /**
   * Why no order of the operations can explain a read. The value is one of the kinds of invalid
   * read in `ModelProof`, or one of these:
   * - `refused`: the read returned the value of the second operation, although that operation
   *   failed.
   * - `several`: a transaction's own reads and writes are inconsistent.
   * - `duplicate`, `disorder`: a list has repeated or misordered elements.
   * - `unproven`: the proof is too long, so only the offending operation is known.
   * - Any other value means that a set or counter does not converge.
   */
  readonly flaw:
    | Exclude<ModelProof['kind'], 'cycle' | 'search'>
    | 'refused'
    | 'several'
    | 'duplicate'
    | 'disorder'
    | 'unproven'
    | 'no-subset-sum'
    | `${ConvergenceBreach['kind']}-${'element' | 'sum'}`
    | null;
  /**
   * `offendingIndex` is the index of the offending operation. `validResults` lists the results that it could validly
   * have returned.
   */
  readonly offendingIndex: number;
  readonly validResults: readonly unknown[];
  /** The wrong set element or counter total, if the violation concerns a set or a counter. */
  readonly value?: unknown;
  /**
   * The set elements that the proof is about. It is present only if the proof is limited to some
   * elements of a set.
   */
  readonly elements?: readonly unknown[];
}

const FLAWS: Readonly<Record<ReadAnomaly, NonNullable<HistoryExplanation['flaw']>>> = {
  G1a: 'refused',
  'dirty-update': 'refused',
  G1b: 'intermediate',
  internal: 'several',
  'future-read': 'future',
  'thin-air': 'thin-air',
  'duplicate-elements': 'duplicate',
  'incompatible-order': 'disorder',
};

/**
 * Returns the `flaw` (the kind of invalid read) for an anomaly such as G1a, or null if the anomaly
 * is a dependency cycle.
 */
export const flawOfAnomaly = (name?: AnomalyName): HistoryExplanation['flaw'] =>
  name !== undefined && Object.hasOwn(FLAWS, name) ? FLAWS[name as ReadAnomaly] : null;

/**
 * Explains a violation from its `ViolationWitness`, the set of operations that proves it. `operations` must
 * be the whole history, since the witness indexes into it.
 */
export function explainViolationFromWitness(
  { operations: members, edges, blame, fine }: ViolationWitness,
  operations: readonly RecordedOperation[],
): HistoryExplanation {
  const first = operations[blame];
  const second = operations[members.find((at) => at !== blame)!];
  const isRefused =
    members.length === 2 && edges.length === 0 && isFailedWriteOf(second!, first!.answered);
  const flaw = isRefused ? 'refused' : null;
  return buildExplanation(members, edges, blame, fine, flaw, createOperationDescriber(operations));
}

function isFailedWriteOf({ type, f, asked }: RecordedOperation, value: unknown): boolean {
  const made: unknown = f === 'cas' ? (asked as readonly unknown[])[1] : asked;
  return type === 'fail' && f !== 'read' && JSON.stringify(made) === JSON.stringify(value);
}

/**
 * Explains a violation for which no proof was found. It names only the operation that ends at the
 * event `firstBad`.
 */
export function explainUnprovenViolation(
  firstBad: number,
  operations: readonly RecordedOperation[],
): HistoryExplanation {
  const last = operations.findIndex(({ end }) => end === firstBad);
  return buildExplanation([last], [], last, [], 'unproven', createOperationDescriber(operations));
}

/** Explains why a set or counter failed to converge. */
export function explainDivergence(
  { kind, read, source, value }: ConvergenceBreach,
  operations: readonly RecordedOperation[],
): HistoryExplanation {
  const ofCounter = value === null ? 'no-subset-sum' : (`${kind}-sum` as const);
  const flaw = Array.isArray(operations[read]!.answered) ? (`${kind}-element` as const) : ofCounter;
  const members = source === null ? [read] : [read, source];
  const proof = buildExplanation(members, [], read, [], flaw, createOperationDescriber(operations));
  return { ...proof, value, ...(flaw.endsWith('element') && { elements: [value] }) };
}

/**
 * The way in which a set or counter fails to converge. Its final reads disagree (`differ`), agree
 * on a state that is missing an update (`lost`), or contain something that was never written
 * (`invent`).
 */
export type DivergenceKind = 'differ' | 'lost' | 'invent';

export function divergenceKindOf(
  { kind, read }: ConvergenceBreach,
  isDiffering: boolean,
  operations: readonly RecordedOperation[],
): DivergenceKind {
  if (kind === 'unexpected') return 'invent';
  const { key, call, answered } = operations[read]!;
  const stateOf = (value: unknown): string =>
    String(
      [value]
        .flat()
        .map((element) => JSON.stringify(element))
        .sort(),
    );
  const state = stateOf(answered);
  const differs = (operation: RecordedOperation): boolean =>
    operation.f === 'read' &&
    operation.type === 'ok' &&
    operation.key === key &&
    operation.end > call &&
    stateOf(operation.answered) !== state;
  return isDiffering || operations.some(differs) ? 'differ' : 'lost';
}

/** Explains a causal-consistency violation in a history of single operations rather than transactions. */
export const explainCausalViolation = (
  proof: ModelProof,
  operations: readonly RecordedOperation[],
): HistoryExplanation => explainProof(proof, createOperationDescriber(operations));

function explainProof(
  { operations, cycle, support, blame, kind }: ModelProof,
  describe: Describer,
) {
  const flaw = kind === 'cycle' || kind === 'search' ? null : kind;
  return buildExplanation(operations, asReaderCycle(cycle, support), blame, [], flaw, describe);
}

type Describer = (at: number) => ExplainedOperation;

/** Returns a function that converts the operation at an index to an `ExplainedOperation`. */
export const createOperationDescriber =
  (operations: readonly RecordedOperation[]): Describer =>
  (at) => {
    const {
      process,
      f,
      key,
      asked: invokedValue,
      answered: returnedValue,
      type,
      call,
      end,
    } = operations[at]!;
    return { process, f, key, invokedValue, returnedValue, type, at: { call, end } };
  };

export function explainTransactionViolation(
  proof: ModelProof,
  transactions: readonly WeakModelTransaction[],
): HistoryExplanation {
  const writers = new Map<string, number>();
  for (const at of proof.operations) {
    const keys = transactions[at]!.accesses.filter(({ f }) => f === 'write').map(({ key }) => key);
    for (const key of new Set(keys)) writers.set(key, (writers.get(key) ?? 0) + 1);
  }
  const describe: Describer = (at) => {
    const { session, accesses } = transactions[at]!;
    // Show only the accesses to keys that have several writers, because other keys rarely cause the
    // conflict. If there are no such accesses, show all of them.
    const contested = accesses.filter(({ key }) => writers.get(key)! > 1);
    const shown = contested.length > 0 ? contested : accesses;
    const steps = shown.map(({ f, key, value }) => [f, key, value]);
    const fields = { invokedValue: steps, returnedValue: steps, type: 'ok' as const };
    return { process: session, f: 'txn', key: null, ...fields, at: null };
  };
  return explainProof(proof, describe);
}

/**
 * Simplifies a dependency cycle that is caused by a single stale read. The result orders the read
 * both after and before the write that it missed: after, because of the edges in `support`, and
 * before, because the read returned an older value.
 */
function asReaderCycle(
  cycle: readonly OrderingEdge[],
  support: readonly OrderingEdge[],
): readonly OrderingEdge[] {
  const [old, ...others] = cycle.filter(({ reader }) => reader !== undefined);
  if (old === undefined || others.length > 0) return cycle;
  const { from, to, reader } = old;
  // Report which write (`to`) the read returned, unless it returned the initial value (`to` is negative).
  const written = to < 0 ? {} : { replaced: to };
  return [...support, { from: reader!, to: from, why: 'overwrite', ...written }];
}

function buildExplanation(
  members: readonly number[],
  edges: readonly OrderingEdge[],
  blame: number,
  validResults: readonly unknown[],
  flaw: HistoryExplanation['flaw'],
  describe: Describer,
): HistoryExplanation {
  const contradiction = findContradictionInEdges(edges, blame);
  const closing = contradiction?.after[0];
  const first = closing ? [closing.to, closing.from] : [blame];
  const order = [...new Set([...first, ...members])];
  return {
    operations: order.map(describe),
    contradiction: contradiction && reindexCycle(order, contradiction),
    flaw,
    offendingIndex: order.indexOf(blame),
    validResults,
  };
}
