import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  findContradictionInEdges,
  findContradictionInOperations,
  explainViolation,
} from '../../../src/engine/checker/contradiction.ts';
import { toOperationRecords } from '../../../src/engine/checker/imported.ts';
import { orderingCycleOf } from '../../../src/engine/checker/search/cycle.ts';
import type { HistoryEvent } from '../../../src/engine/history/history.ts';
import { historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { INITIAL_VERSION_ID } from '../../../src/engine/internal.ts';
import type {
  OrderingEdge,
  OrderCycle,
  Mode,
  OperationRecord,
  RecordedOperation,
  Simulation,
} from '../../../src/engine/internal.ts';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import { simulated } from '../runs.ts';
import { historyFrom, linearizable } from './oracle.ts';
import { historyOf } from '../history/history-records.ts';
import { litmus } from './litmus.ts';
import { forAll } from '../../for-all.ts';

/**
 * Converts events to recorded operations. Returns null if a read saw a value that was never written, since no cycle can
 * explain that.
 */
function recordedBy(events: readonly HistoryEvent[]): RecordedOperation[] | null {
  const told = events
    .filter(({ type }) => type === 'invoke')
    .flatMap((call): RecordedOperation[] => {
      const { process, operation: id, key } = call;
      const end = events.find((event) => event.operation === id && event.type !== 'invoke');
      // Drop failed operations. Keep an unfinished write only if another operation saw its value.
      const seen = events.some(
        ({ type, version, seen: saw, operation }) =>
          type === 'ok' && operation !== id && (version === id || saw === id),
      );
      const isOk = end?.type === 'ok';
      if (end?.type === 'fail' || (!isOk && !seen)) return [];
      const { f } = isOk ? end : call;
      const answered = { read: end?.version, write: id, update: [end?.seen, id], cas: null }[f];
      return [
        {
          index: 0,
          process,
          f,
          key,
          asked: f === 'read' ? null : id,
          answered: isOk ? answered : null,
          type: isOk ? 'ok' : 'info',
          call: call.index,
          end: isOk ? end.index : Infinity,
        },
      ];
    });
  const written = new Set([INITIAL_VERSION_ID, ...told.map(({ asked }) => asked)]);
  const real = told.every(({ type, f, asked, answered }) => {
    if (type !== 'ok' || f === 'write') return true;
    const saw = f === 'update' ? (answered as number[])[0] : answered;
    return saw !== asked && written.has(saw);
  });
  return real ? told.map((one, index) => ({ ...one, index })) : null;
}

test('an ordering cycle is found if and only if the history is not linearizable', async () => {
  const kinds = ['read', 'read', 'write', 'update', 'update'] as const;
  let broken = 0;
  let whole = 0;
  const numbers = fc.array(fc.nat(1_000_000), { minLength: 20, maxLength: 110, size: 'max' });
  await forAll(3000, numbers, (ns) => {
    const events = historyFrom(ns, { lies: 8, kinds });
    const told = recordedBy(events);
    if (!told) return;
    const circle = orderingCycleOf('update-register', INITIAL_VERSION_ID, told, 0);
    expect(circle.length === 0).toBe(linearizable(events));
    if (circle.length > 0) broken++;
    else whole++;
  });
  expect(Math.min(broken, whole)).toBeGreaterThan(100);
});

function isTrue(
  { from, to, why, reader, replaced }: OrderingEdge,
  all: readonly OperationRecord[],
) {
  const a = all[from]!;
  const b = all[to]!;
  const wrote = b.op.f !== 'read' && b.outcome !== 'declined';
  switch (why) {
    case 'real-time':
      return a.finishedIndex < b.invokedIndex;
    case 'reads-from':
    case 'update':
      return b.seen?.id === a.id && (why === 'update') === wrote;
    case 'overwrite':
      if (reader !== undefined) return all[reader]!.seen?.id === b.id;
      return (
        wrote && a.seen?.id === (replaced === undefined ? INITIAL_VERSION_ID : all[replaced]!.id)
      );
    case 'session':
      return false;
  }
}

function expectTrue({ after, before }: OrderCycle, all: readonly OperationRecord[]): void {
  for (const step of [...after, ...before]) expect([step, isTrue(step, all)]).toEqual([step, true]);
  expect(after.map(({ from, to }) => [from, to])).toEqual([[1, 0]]);
  const way = [0, ...before.map(({ to }) => to)];
  expect(before.map(({ from }) => from)).toEqual(way.slice(0, -1));
  expect(way.at(-1)).toBe(1);
}

test('for random histories, every statement in the explanation of a violation is true', async () => {
  const told = { fork: 0, stale: 0, backwards: 0, order: 0 };
  const numbers = fc.array(fc.nat(1_000_000), { minLength: 40, maxLength: 200, size: 'max' });
  await forAll(500, numbers, (ns) => {
    const history = historyOf(ns);
    const recordOf = history.operation.bind(history);
    const checker = new LinearizabilityChecker();
    for (const event of historyEventsOf(history.records)) {
      const violation = checker.push(event);
      if (!violation) continue;
      const { operations, contradiction } = explainViolation(violation, recordOf);
      if (!contradiction) {
        expect(operations).toEqual(violation.operations);
        continue;
      }
      expect(violation.kind).not.toBe('thin-air');
      told[violation.kind as keyof typeof told]++;
      const all = operations.map((id) => recordOf(id)!);
      expectTrue(contradiction, all);
    }
  });
  expect(Math.min(...Object.values(told))).toBeGreaterThan(5);
});

test('in a reported violation, each reads-from edge links an operation to a version that it actually saw', () => {
  let edges = 0;
  for (let seed = 1; seed <= 60; seed++) {
    const ns = Array.from(
      { length: 200 },
      (_, at) => (seed * 7919 * (at + 1) * (at + 3)) % 1_000_003,
    );
    const events = historyEventsOf(historyOf(ns).records).filter(() => true);
    const checker = new LinearizabilityChecker();
    const found = events.flatMap((event) => checker.push(event)?.edges ?? []);
    for (const { from, to, why } of found) {
      if (why !== 'reads-from') continue;
      edges++;
      const told = events.filter((event) => event.operation === to);
      expect(told.flatMap(({ version, seen }) => [version, seen])).toContain(from);
    }
  }
  expect(edges).toBeGreaterThan(100);
});

test('a violation is explained even when the explanation needs operations that the checker did not list', () => {
  const ns = Array.from({ length: 700 }, (_, at) => (475_140 * (at + 1) * (at + 3)) % 1_000_003);
  const history = historyOf(ns, 7);
  const recordOf = history.operation.bind(history);
  const checker = new LinearizabilityChecker();
  const found = historyEventsOf(history.records)
    .flatMap((event) => checker.push(event) ?? [])
    .filter(({ kind }) => kind !== 'thin-air');
  const alone = found.filter(({ operations, blame }) =>
    findContradictionInOperations(
      operations.flatMap((id) => recordOf(id) ?? []),
      blame,
    ),
  );
  expect(alone.length).toBeLessThan(found.length);
  for (const each of found) expect(explainViolation(each, recordOf).contradiction).not.toBeNull();
});

test('the explanation of a linearizability violation begins with the operation that revealed it', () => {
  const explained = (records: readonly OperationRecord[]) => {
    const checker = new LinearizabilityChecker();
    const [violation] = historyEventsOf(records).flatMap((event) => checker.push(event) ?? []);
    const all = new Map(records.map((record) => [record.id, record]));
    return { violation: violation!, ...explainViolation(violation!, (id) => all.get(id)) };
  };
  const updates = (count: number) =>
    Array.from({ length: count }, (_, at) => `A u x ${at} ${at + 1}`).join('\n');
  const after = (count: number, last: string) =>
    explained(toOperationRecords(litmus(`${updates(count)}\n${last}`))!.records);
  const stale = after(1, 'B r x 0');
  expect(stale.contradiction).not.toBeNull();
  expect(stale.operations[0]).toBe(stale.violation.blame);
  const nobody = after(2, 'B r x 77');
  expect([nobody.operations, nobody.contradiction]).toEqual([nobody.violation.operations, null]);
  // Make the second update a payment that was declined because it read a stale balance.
  const { records } = toOperationRecords(litmus('A u x 0 1\nB u x 0 2'))!;
  const declined = records.map((record, at) =>
    at === 1 ? { ...record, outcome: 'declined' as const } : record,
  );
  expect(explained(declined).contradiction).not.toBeNull();
});

test('if there are several ordering cycles, `contradictionOf` picks the one that contains the given operation', () => {
  const step = (from: number, to: number, why: OrderingEdge['why']): OrderingEdge => ({
    from,
    to,
    why,
  });
  const past = step(0, 1, 'real-time');
  const old = step(1, 2, 'overwrite');
  const seen = step(2, 0, 'reads-from');
  const other = [step(3, 4, 'real-time'), step(4, 3, 'overwrite')];
  const edges = [past, old, seen, ...other];
  expect(findContradictionInEdges(edges, 4)).toEqual({ before: [other[1]], after: [other[0]] });
  expect(findContradictionInEdges(edges, 2)).toEqual({ before: [seen, past], after: [old] });
  // Operation 9 is in no cycle, so `findContradictionInEdges` returns the first cycle in `edges`.
  expect(findContradictionInEdges(edges, 9)).toEqual({ before: [old, seen], after: [past] });
  expect(findContradictionInEdges([past, old], 0)).toBeNull();
  // Operation 7 points into a cycle but is not part of it, so the result is the same as for an unrelated operation.
  expect(findContradictionInEdges([...edges, step(7, 0, 'session')], 7)).toEqual(
    findContradictionInEdges(edges, 9),
  );
  // If a cycle has two `overwrite` edges in a row, the explanation starts at the first of them.
  const older = step(2, 0, 'overwrite');
  expect(findContradictionInEdges([older, past, old], 9)).toEqual({
    before: [old, older],
    after: [past],
  });
});

test.each<[string, Mode]>([
  ['mumbai-island-cut', 'ap'],
  ['mumbai-island-cut', 'tunable'],
  ['india-dc-cut', 'ap'],
])(
  'the explanation of every violation agrees with the recorded operations (scenario %s, mode %s)',
  (scenario, mode) => {
    const simulation: Simulation = simulated({ scenario, mode, seed: 3 }, 20_000_000);
    const { violations } = simulation.measures();
    expect(violations.length).toBeGreaterThan(5);
    for (const violation of violations) {
      const { operations, contradiction } = explainViolation(violation, (id) =>
        simulation.operation(id),
      );
      const all = operations.map((id) => simulation.operation(id)!);
      expectTrue(contradiction!, all);
      for (const one of all) expect(one.invokedIndex).toBeLessThanOrEqual(violation.at);
    }
  },
);
