import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSimulation, OPERATION_FLAG } from '../../../src/engine/internal.ts';
import type {
  FoundViolation,
  Intervention,
  LostWrite,
  OperationRecord,
  Reply,
  Simulation,
} from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { initialSummary } from '../../../src/engine/summary/initial.ts';
import {
  NUMBERS_PER_RECORD,
  RecordPacker,
  RecordUnpacker,
} from '../../../src/worker/shared/packed.ts';
import { SummaryReceiver, SummarySender } from '../../../src/worker/shared/summary-delta.ts';
import type { SummaryDelta } from '../../../src/worker/shared/summary-delta.ts';
import type { RunSummary } from '../../../src/engine/summary/types.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, ms, runOf } from '../../engine/runs.ts';

function record(id: number, finishedAt: number): OperationRecord {
  return {
    id,
    client: 0,
    process: 0,
    service: 'main',
    op: { f: 'read', key: 'wallet' },
    invokedIndex: id,
    invokedAt: id,
    deadline: id + 1000,
    place: 0,
    byHand: false,
    replica: 0,
    outcome: finishedAt < 0 ? null : 'ok',
    finishedIndex: finishedAt < 0 ? -1 : id + 1,
    finishedAt,
    ...(finishedAt >= 0 && { reply: { outcome: 'ok', answeredBy: [] } }),
  };
}

const violationOf = (blame: number, lag: number): FoundViolation => ({
  model: 'linearizability',
  kind: 'stale',
  basis: 'values',
  key: 'wallet',
  time: blame,
  operations: [blame],
  versions: [],
  edges: [],
  blame,
  at: blame,
  cause: { kind: 'lag', lag },
});

const lossOf = (version: number, at: number): LostWrite => ({
  version,
  key: 'wallet',
  data: 100,
  replacedBy: version + 1,
  at,
  cause: 'concurrent-lww',
});

const itemsSent = ({ operations, findings }: SummaryDelta): number =>
  (JSON.parse(findings) as { changed: unknown[] }[]).reduce(
    (n, list) => n + list.changed.length,
    operations.changed.numbers.length / NUMBERS_PER_RECORD,
  );

const step = fc.record({
  list: fc.constantFrom('operations', 'violations', 'lostWrites', 'marks'),
  what: fc.oneof(
    fc.constant('grow' as const),
    fc.record({ replace: fc.nat() }),
    fc.record({ backTo: fc.nat() }),
  ),
});
type What = { replace: number } | { backTo: number } | 'grow';

function stepped<T>(list: readonly T[], what: What, make: (at: number) => T): readonly T[] {
  if (what === 'grow') return [...list, make(list.length)];
  if ('backTo' in what) return list.slice(0, what.backTo % (list.length + 1));
  const chosen = what.replace % Math.max(1, list.length);
  return list.map((item, at) => (at === chosen ? make(at) : item));
}

function after(
  summary: RunSummary,
  { list, what }: { list: string; what: What },
  clock: number,
): RunSummary {
  const { operations, violations, lostWrites, meters } = summary;
  switch (list) {
    case 'operations':
      return { ...summary, operations: stepped(operations, what, (at) => record(at, clock)) };
    case 'violations':
      return { ...summary, violations: stepped(violations, what, (at) => violationOf(at, clock)) };
    case 'lostWrites':
      return { ...summary, lostWrites: stepped(lostWrites, what, (at) => lossOf(at, clock)) };
    default: {
      const marks = new Uint8Array(stepped([...meters.marks], what, () => clock % 32));
      return { ...summary, meters: { ...meters, marks } };
    }
  }
}

test('the main thread rebuilds the run summary exactly from the worker’s deltas, after any sequence of changes', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const sender = new SummarySender();
      const receiver = new SummaryReceiver();
      let summary = initialSummary(mumbai);
      let sent = 0;
      for (const [clock, each] of steps.entries()) {
        summary = after({ ...summary, time: clock }, each, clock);
        const delta = structuredClone(sender.pack(summary));
        sent += itemsSent(delta);
        expect(receiver.unpack(delta)).toEqual(summary);
      }
      // Each step changes at most one item, so at most one item per step is sent.
      expect(sent).toBeLessThanOrEqual(steps.length);
    }),
  );
});

const CROWD = runOf({
  mode: 'ap',
  settings: [{ path: 'crowd.size', value: 60 }],
  interventions: [
    { kind: 'cut', at: ms(1000), fibres: ISLAND },
    { kind: 'crash', at: ms(2500), host: 'andheri' },
    { kind: 'restart', at: ms(4500), host: 'andheri' },
    { kind: 'heal', at: ms(6000), fibres: ISLAND },
  ],
});

test('the main thread rebuilds the full run summary from the deltas that the worker sends', () => {
  const sender = new SummarySender();
  const receiver = new SummaryReceiver();
  let sent = 0;
  const show = (simulation: Simulation, at: number): RunSummary => {
    simulation.runUntil(at);
    const summary = summarizeRun(simulation);
    const delta = structuredClone(sender.pack(summary));
    sent += itemsSent(delta);
    const unpacked = receiver.unpack(delta);
    expect(unpacked).toEqual(structuredClone(summary));
    return unpacked;
  };

  const simulation = createSimulation(CROWD);
  let early: Simulation | null = null;
  for (let at = 0; at <= ms(9000); at += ms(200)) {
    show(simulation, at);
    if (at === ms(4000)) early = simulation.clone();
  }
  const end = show(simulation, ms(9000));
  const { operations, violations, lostWrites, meters } = end;
  for (const list of [violations, lostWrites]) expect(list.length).toBeGreaterThan(50);
  expect(meters.marks.length).toBe(operations.length);
  expect(meters.marks.some((mark) => (mark & OPERATION_FLAG.stale) !== 0)).toBe(true);
  // Each operation is sent twice (invoked, completed), and each violation or lost write at most twice.
  expect(sent).toBeLessThanOrEqual(
    2 * operations.length + 2 * (violations.length + lostWrites.length),
  );
  sent = 0;
  const again = show(simulation, ms(9000));
  expect(sent).toBe(0);
  for (const list of ['operations', 'violations', 'lostWrites'] as const) {
    expect(again[list]).toBe(end[list]);
  }

  const intervention: Intervention = { kind: 'heal', at: ms(4000) + 1, fibres: ISLAND };
  expect(early!.intervene(intervention)).toBeNull();
  for (let at = ms(4000); at <= ms(7000); at += ms(200)) show(early!, at);
  show(simulation, ms(9000));
});

test('operation records with every kind of reply are unchanged after being packed for the main thread and unpacked', () => {
  const answeredBy = [1, 2];
  const replies: readonly Reply[] = [
    { outcome: 'ok', answeredBy },
    { outcome: 'ok', seen: { id: 0, data: null }, answeredBy, age: 7 },
    { outcome: 'ok', data: -3, answeredBy, seen: { id: 2 ** 44 + 1, data: 0 } },
    { outcome: 'failed', why: 'no-quorum', answeredBy, gathered: { have: 1, of: 3, need: 2 } },
    { outcome: 'ok', data: 1, is: ['a'], answeredBy },
    { outcome: 'ok', seen: { id: 1, data: 1, is: ['a'] }, answeredBy },
    { outcome: 'ok', seen: { id: 1, data: 1, mark: 9 }, answeredBy },
  ];
  const items = replies.map((reply, at): [number, OperationRecord] => {
    const { outcome, why, seen, data } = reply;
    return [at, { ...record(at, 5), byHand: at === 1, outcome, reply, why, seen, data }];
  });
  const packed = structuredClone(new RecordPacker().pack(items));
  expect(packed.unsharedParts).toHaveLength(3);
  expect(new RecordUnpacker().unpack(packed)).toStrictEqual(items);
});

test('operation records survive packing and unpacking even when the packer’s cache of repeated parts is full', () => {
  const items = Array.from({ length: 21_000 }, (_, at): [number, OperationRecord] => [
    at,
    { ...record(at, -1), op: { f: 'read', key: `wallet-${at}` } },
  ]);
  const packed = new RecordPacker().pack(items);
  expect(packed.templates).toHaveLength(20_000);
  const arrived = new RecordUnpacker().unpack(packed);
  expect(arrived.every(([at, { op }], i) => at === i && op.key === `wallet-${i}`)).toBe(true);
  expect(arrived).toHaveLength(items.length);
});
