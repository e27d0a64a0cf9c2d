/**
 * Checks an imported history of transactions on lists or registers, and finds the strongest
 * isolation level that the history satisfies.
 *
 * The checker first looks for anomalies in the graph of dependencies between transactions
 * (serial/). The graph is enough if the history reveals the order of all writes, as a history of
 * list appends does. Otherwise the graph can miss violations, so the checker also searches for a
 * valid order of the transactions (search/).
 */

import { binarySearchFirst } from '../bisect.ts';
import { recordedOperationsOf } from '../history/recorded.ts';
import type { RecordedHistory, RecordedModel, RecordedOperation } from '../history/recorded.ts';
import { blindWriteAnomaly } from './blind-writes.ts';
import type { Judgement, ViolationWitness } from './judgement.ts';
import { judgeLinearizable } from './search/judge.ts';
import type { JudgeOptions } from './search/judge.ts';
import { operationsUntil } from './search/objects.ts';
import { SerialOrderSearch, searchStepBudgetFor } from './search/serial-order.ts';
import {
  ISOLATION_LEVELS,
  violatesLevel,
  strongestLevelPermitting,
  weakerLevel,
} from './serial/anomalies.ts';
import type { IsolationLevel } from './serial/anomalies.ts';
import { hasAnomaly, classifyIsolation } from './serial/judge.ts';
import type { IsolationAnomaly } from './serial/judge.ts';
import { ListAppendAnalysis } from './serial/list-append.ts';
import { splitIntoSnapshotsAndCommits, atomicStepsOf } from './search/reads-from.ts';
import { RwRegisterAnalysis } from './serial/rw-register.ts';
import { transactionOf } from './steps.ts';
import type { RecordedTransaction } from './steps.ts';

export interface IsolationJudgement extends Judgement {
  /**
   * Explains an `unknown` verdict. `undecided` means that a read could have come from several
   * writes. If the search ran out of budget instead, the field is absent.
   */
  readonly why?: 'undecided';
  readonly anomalies: readonly IsolationAnomaly[];
  /**
   * The strongest isolation level that is not ruled out, or null if all levels are. It is absent if
   * the verdict is unknown.
   */
  readonly holds?: IsolationLevel | null;
  /**
   * True if the level in `holds` is unconfirmed: no anomaly rules it out, but the search found no
   * order of the transactions that satisfies it.
   */
  readonly isUnproven?: true;
}

/** In a history with more operations than this, skip the search for the event that causes the first violation. */
const MAX_OPERATIONS_TO_LOCATE = 20_000;
const MAX_STEPS_TO_LOCATE = 100_000;
/**
 * A proof without a dependency cycle is hard for the user to follow. It is shown only if it has at
 * most this many transactions.
 */
const MAX_TRANSACTIONS_TO_SHOW = 50;

export const isTransactionalModel = (model: RecordedModel): boolean =>
  model === 'list-append' || model === 'rw-register';

const analysisOf = (
  { model, init }: RecordedHistory,
  transactions: readonly RecordedTransaction[],
) =>
  model === 'list-append'
    ? new ListAppendAnalysis(transactions, init)
    : new RwRegisterAnalysis(transactions, init);

/** Checks strict serializability, as Jepsen does, and reports the strongest isolation level not ruled out. */
export function judgeIsolation(
  history: RecordedHistory,
  options: JudgeOptions = {},
): IsolationJudgement {
  const found = judgeByGraphAndSearch(history, options);
  const { verdict, holds, anomalies, witness } = found;
  if (
    verdict !== 'violated' ||
    !holds ||
    history.model !== 'rw-register' ||
    options.explained === false
  )
    return found;
  const violated = ISOLATION_LEVELS[ISOLATION_LEVELS.indexOf(holds) - 1]!;
  if (anomalies.some(({ name }) => violatesLevel(name, violated))) return found;
  const anomaly = blindWriteAnomaly(
    recordedOperationsOf(history.events).map(transactionOf),
    history.init,
    violated,
  );
  if (!anomaly) return found;
  return {
    ...found,
    anomalies: [...anomalies, anomaly],
    holds: weakerLevel(holds, strongestLevelPermitting(anomaly.name)),
    witness: witness ?? witnessOf(anomaly),
  };
}

function judgeByGraphAndSearch(
  history: RecordedHistory,
  options: JudgeOptions,
): IsolationJudgement {
  const { model, init, events, isUntimed = false } = history;
  const operations = recordedOperationsOf(events);
  const transactions = operations.map(transactionOf);
  const records = analysisOf(history, transactions);
  const { length } = operations;
  const judged = { model, operations: length, steps: length, firstBad: null, witness: null };
  if (records instanceof ListAppendAnalysis && !records.hasUniqueAppends) {
    return { ...judged, verdict: 'unknown', why: 'undecided', anomalies: [] };
  }
  const { anomalies, holds } = classifyIsolation(transactions, records, !isUntimed);
  // If the order of every key's versions is known, then so is every dependency. An acyclic graph
  // then proves that a valid order exists, and no search is needed.
  const isUnambiguous = records instanceof ListAppendAnalysis || records.hasTotalOrder;
  const strongestLevel = (most: IsolationLevel | null) =>
    isUnambiguous ? { holds: most } : strongestSatisfied(transactions, init, most);
  const [simplest] = anomalies;
  if (simplest) {
    const firstBad = firstBadOf(history, operations, isUnambiguous);
    const witness = witnessOf(simplest);
    return {
      ...judged,
      verdict: 'violated',
      firstBad,
      witness,
      anomalies,
      ...strongestLevel(holds),
    };
  }
  if (isUnambiguous) return { ...judged, verdict: 'ok', anomalies, holds };
  if (isUntimed) {
    const found = strongestLevel(holds);
    if (found.holds !== holds) return { ...judged, verdict: 'violated', anomalies, ...found };
    if (!('isUnproven' in found)) return { ...judged, verdict: 'ok', anomalies, holds };
    const isAmbiguous = records.duplicateWrites.size > 0;
    return { ...judged, verdict: 'unknown', anomalies, ...(isAmbiguous && { why: 'undecided' }) };
  }
  const searched = { ...judgeLinearizable(history, options), anomalies };
  if (searched.verdict === 'unknown') return searched;
  return {
    ...searched,
    ...(searched.verdict === 'ok' ? { holds } : strongestLevel(ISOLATION_LEVELS[1])),
  };
}

/**
 * Finds the strongest isolation level that the history satisfies under some order of its writes.
 * Levels stronger than `most` are not tried.
 */
function strongestSatisfied(
  transactions: readonly RecordedTransaction[],
  init: unknown,
  most: IsolationLevel | null,
): { readonly holds: IsolationLevel | null; readonly isUnproven?: true } {
  const units = atomicStepsOf(transactions, init);
  if (most === null) return { holds: null };
  if (units === 'ambiguous') return { holds: most, isUnproven: true };
  for (const holds of ISOLATION_LEVELS.slice(ISOLATION_LEVELS.indexOf(most))) {
    // Read committed and read uncommitted only forbid cycles among the known dependencies. So they
    // need no search for a serial order.
    if (holds === 'read-committed' || holds === 'read-uncommitted') return { holds };
    if (units === 'impossible') continue;
    if (holds === 'serializable') for (const unit of units) unit.sessionPredecessor = null;
    const parts = holds === 'snapshot-isolation' ? splitIntoSnapshotsAndCommits(units) : units;
    const found = new SerialOrderSearch(parts, false).run(searchStepBudgetFor(parts.length));
    if (found !== false) return found ? { holds } : { holds, isUnproven: true };
  }
  return { holds: null };
}

function firstBadOf(
  history: RecordedHistory,
  operations: readonly RecordedOperation[],
  isGraphComplete: boolean,
): number | null {
  const { events, isUntimed } = history;
  if (isUntimed || operations.length > MAX_OPERATIONS_TO_LOCATE) return null;
  const firstBad = binarySearchFirst(0, events.length - 1, (until) => {
    const known = operationsUntil(operations, until).map(transactionOf);
    return hasAnomaly(known, analysisOf(history, known));
  });
  if (isGraphComplete) return firstBad;
  // `firstBad` is the first violation that the dependency graph shows. But this graph is incomplete
  // and may miss an earlier violation, so run the full search on the events before `firstBad`.
  const before = { ...history, events: events.slice(0, firstBad) };
  const options = { maxSteps: MAX_STEPS_TO_LOCATE, explained: false };
  return judgeLinearizable(before, options).firstBad ?? firstBad;
}

/**
 * Converts an anomaly to a `ViolationWitness`, the counterexample that is shown to the user. Returns null if
 * the anomaly has no dependency cycle and involves too many transactions to show.
 */
export function witnessOf({ operations, edges }: IsolationAnomaly): ViolationWitness | null {
  if (edges.length === 0 && operations.length > MAX_TRANSACTIONS_TO_SHOW) return null;
  return {
    operations: operations.toSorted((a, b) => a - b),
    edges,
    blame: operations.at(-1)!,
    fine: [],
  };
}
