/**
 * Builds the counterexample (`ViolationWitness`) for a history that is not linearizable. A counterexample
 * names a minimal set of operations and blames one of them. It also lists the results that would
 * have been valid for the blamed operation.
 *
 * Building it takes many linearizability checks of modified histories. The code is a generator that
 * yields each of those histories to its caller. The caller can thus run the checks a little at a
 * time, and within its own budget.
 */

import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import type { ViolationWitness } from '../judgement.ts';
import { orderingCycleOf } from './cycle.ts';
import {
  accessesOf,
  isSameRecordedValue,
  valueWritesOf,
  visibleWrites,
  findSourceWrites,
} from './sources.ts';
import { HistorySubset, shrinkToMinimal } from './witness.ts';

type Operations = readonly RecordedOperation[];

/**
 * A generator that asks its caller for linearizability checks. Each value that it yields is a list
 * of operations. The caller passes the answer to `next`: true if the list is linearizable.
 */
export type LinearizabilityQueries<Result> = Generator<Operations, Result, boolean>;

/**
 * Finds a minimal non-linearizable subset of the operations in `known`. The last event in `known`
 * must be the first event that breaks linearizability.
 */
export function* findWitness(
  model: RecordedModel,
  init: unknown,
  known: Operations,
): LinearizabilityQueries<ViolationWitness | null> {
  const sources = findSourceWrites(model, known);
  if (!sources) return null;
  const whole = new HistorySubset(
    model,
    known,
    sources,
    known.map((_, at) => at),
  );
  const part = yield* shrinkToMinimal(whole);
  const members = part.operationIndexes.map((at) => known[at]!);
  const blamed = operationToBlame(members);
  const fine: unknown[] = [];
  for (const answered of candidateResults(model, init, known, blamed)) {
    if (isSameRecordedValue(answered, blamed.answered)) continue;
    const other = { ...blamed, answered };
    if (yield known.map((operation) => (operation === blamed ? other : operation)))
      fine.push(answered);
  }
  return {
    operations: members.map(({ index }) => index),
    edges: orderingCycleOf(model, init, part.operations, blamed.index),
    blame: blamed.index,
    fine,
  };
}

const RETURNS_VALUE: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'txn', 'update']);

function operationToBlame(members: Operations): RecordedOperation {
  const answeredOperations = members.filter(({ f, type }) => type === 'ok' && RETURNS_VALUE.has(f));
  const done = members.filter(({ end }) => end !== Infinity);
  return (answeredOperations.length > 0 ? answeredOperations : done).reduce((last, operation) =>
    operation.end > last.end ? operation : last,
  );
}

/** Lists other results that `operation` might have returned. The caller checks which of them would have been valid. */
function candidateResults(
  model: RecordedModel,
  init: unknown,
  known: Operations,
  operation: RecordedOperation,
): readonly unknown[] {
  const { f, end } = operation;
  if (f === 'dequeue') {
    const first = init as readonly unknown[];
    return distinct([null, ...first, ...known.map(({ asked }) => asked)]);
  }
  if (f === 'get') {
    const before = known.filter((other) => other.call < end);
    const got = before.filter((other) => other.f === 'get' && other.type === 'ok');
    const put = before.filter((other) => other.f === 'put');
    const append = before.filter((other) => other.f === 'append');
    return distinct([
      init,
      ...put.map(({ asked }) => asked),
      ...got.map(({ answered }) => answered),
      // The `get` may have missed an append, so also try its result followed by each appended string.
      ...append.map(({ asked }) => `${operation.answered as string}${asked as string}`),
    ]);
  }
  if ((f !== 'read' && f !== 'update') || (model === 'bank' && init === null)) return [];
  const accesses = known.map((other) => accessesOf(model, other) ?? []);
  const values = visibleWrites(valueWritesOf(known, accesses), operation)
    .filter(({ at }) => known[at] !== operation)
    .map(({ value }) => value);
  const seen = distinct([init, ...values]);
  return f === 'read' ? seen : seen.map((value) => [value, operation.asked]);
}

function distinct(values: readonly unknown[]): readonly unknown[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];
}
