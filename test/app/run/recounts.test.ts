import { expect, test } from 'vitest';
import type { Mode } from '../../../src/engine/internal.ts';
import { userOperations, countOperationOutcomes } from '../../../src/app/run/recounts.ts';
import { operationsWithReplies } from '../../../src/ui/wording/evidence.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { SummaryReceiver, SummarySender } from '../../../src/worker/shared/summary-delta.ts';
import type { RunSummary } from '../../../src/engine/summary/types.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { ISLAND, check, ms, pay, runOf } from '../../engine/runs.ts';

/** A run with 40 clients on 3 wallets. `at` returns the summary that the UI would receive at a time. */
function watched(mode: Mode) {
  const settings = [
    { path: 'crowd.size', value: 40 },
    { path: 'crowd.keys', value: 3 },
  ];
  const run = runOf({ mode, settings, interventions: [pay(ms(1200), 'asha', 10)] });
  let wallMs = 0;
  const host = new RunHost(
    { run, playhead: 0, playedUntil: 0, branches: [], undone: [] },
    { ...fullEngine, wallMs: () => wallMs },
  );
  const sender = new SummarySender();
  const receiver = new SummaryReceiver();
  const at = (time: number): RunSummary => {
    wallMs += 1000;
    const { summary } = host.frame(time, Infinity);
    return receiver.unpack(structuredClone(sender.pack(summary!, host.checkpoint.run)));
  };
  return { host, at };
}

test.each(['cp', 'ap', 'tunable'] as const)(
  'in mode %s, incremental operation counts match a full recount across seeks, faults and undo',
  (mode) => {
    const { host, at } = watched(mode);
    const look = (...times: number[]): void => {
      for (const summary of times.map((time) => at(ms(time)))) {
        const { operations } = summary;
        expect(countOperationOutcomes(operations)).toEqual({
          closed: operations.filter(({ outcome }) => outcome !== null).length,
          answered: operationsWithReplies(operations).length,
          unknown: operations.filter(({ outcome }) => outcome === 'unknown').length,
        });
        expect(userOperations(operations)).toEqual(operations.filter(({ byHand }) => byHand));
      }
    };
    look(1050, 1210, 1250, 1600, 2000, 1990, 1500, 2500);
    host.intervene(ms(2500), { kind: 'cut', fibres: ISLAND });
    look(2510, 2800, 3400, 4000, 3995, 3000);
    const { at: _, ...checking } = check(0, 'asha');
    host.intervene(ms(3000), checking, { kind: 'heal', fibres: ISLAND });
    look(3010, 3400, 4200);
    host.undo(ms(4200));
    look(4200, 5000);
  },
);

test('updating the incremental operation counts inspects only the operations that are new or were still open', () => {
  const { at } = watched('ap');
  const before = at(ms(20_000));
  const summary = at(ms(20_100));
  countOperationOutcomes(before.operations);
  const read = new Set<string | symbol>();
  const operations = new Proxy(summary.operations, {
    get: (all, place) => {
      read.add(place);
      return Reflect.get(all, place) as unknown;
    },
  });
  const open = before.operations.filter(({ outcome }) => outcome === null).length;
  const news = summary.operations.length - before.operations.length;
  countOperationOutcomes(operations);
  expect(before.operations.length).toBeGreaterThan(500);
  expect(read.size).toBeLessThan(news + open + 10);
});
