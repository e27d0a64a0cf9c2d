import { expect, test } from 'vitest';
import type { Simulation } from '../../../src/library.ts';
import { EngineClient } from '../../../src/worker/client/client.ts';
import { NOOP_ENGINE_LISTENER } from '../../../src/worker/client/listener.ts';
import { Keyframes } from '../../../src/worker/run/keyframes.ts';
import type { OpenWorkerChannel } from '../../../src/worker/client/channel.ts';
import { NUMBERS_PER_RECORD } from '../../../src/worker/shared/packed.ts';
import { SummaryReceiver, SummarySender } from '../../../src/worker/shared/summary-delta.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, ms, runOf, simulated } from '../../engine/runs.ts';
import { checkpointAt, hostOf } from '../../playground/opening/opening-run.ts';

const crowd = (size: number) => [{ path: 'crowd.size', value: size }];
const RUN = runOf({
  mode: 'cp',
  settings: crowd(20),
  interventions: [{ kind: 'cut', at: ms(2000), fibres: ISLAND }],
});

const sliceAt = (time: number, run = RUN) => summarizeRun(simulated(run, time));

test('operation records received from the worker keep their values, and share one copy of each repeated sub-object', () => {
  const sender = new SummarySender();
  const receiver = new SummaryReceiver();
  receiver.unpack(structuredClone(sender.pack(sliceAt(ms(3000)), RUN)));
  const summary = sliceAt(ms(4000));
  const arrived = receiver.unpack(structuredClone(sender.pack(summary, RUN))).operations;
  expect(JSON.stringify(arrived)).toBe(JSON.stringify(summary.operations));
  const reads = arrived.map(({ op }) => op).filter(({ f }) => f === 'read');
  expect(reads.length).toBeGreaterThan(50);
  expect(new Set(reads).size).toBe(new Set(reads.map(({ key }) => key)).size);
});

test('violations and lost writes are transferred from the worker to the main thread unchanged', () => {
  const summary = sliceAt(ms(6000), { ...RUN, mode: 'ap', interventions: [] });
  const arrived = new SummaryReceiver().unpack(structuredClone(new SummarySender().pack(summary)));
  expect(Math.min(summary.violations.length, summary.lostWrites.length)).toBeGreaterThan(0);
  expect(arrived.violations).toEqual(summary.violations);
  expect(arrived.lostWrites).toEqual(summary.lostWrites);
});

test('after re-simulating the same run, only new operation records are sent to the main thread', () => {
  const sender = new SummarySender();
  const receiver = new SummaryReceiver();
  const early = sliceAt(ms(3000));
  receiver.unpack(sender.pack(early, RUN));
  const later = sliceAt(ms(3500));
  const news = sender.pack(later, RUN);
  const ended = early.operations.filter(({ outcome }) => outcome !== null).length;
  expect(news.operations.changed.numbers.length / NUMBERS_PER_RECORD).toBeLessThanOrEqual(
    later.operations.length - ended,
  );
  expect(receiver.unpack(news)).toEqual(later);
  const whole = { ...RUN, interventions: [] };
  const other = sliceAt(ms(3500), whole);
  expect(receiver.unpack(sender.pack(other, whole))).toEqual(other);
});

test('the displayed simulation and the look-ahead simulation share one copy of the operation records', () => {
  let now = 0;
  const host = hostOf(runOf({ mode: 'cp', settings: crowd(200) }), () => now);
  const END = ms(16_000);
  for (let time = 0; time < END; time += ms(200)) {
    host.simulateTowards(time + ms(400), Infinity);
    host.frame(time, Infinity);
  }
  now += 1000;
  expect(host.frame(END, Infinity).summary?.operations[2000]).toBe(
    host.lookaheadSimulation.operations.at(2000),
  );
});

test('the longer the history, the fewer simulation snapshots (keyframes) are kept for seeking', () => {
  const keptAt = (length: number): number => {
    const at = (now: number) => {
      const copy = { now, events: now * 20_000, operations: { length }, clone: () => copy };
      return copy as unknown as Simulation;
    };
    const keyframes = new Keyframes(at(0));
    for (let now = 1; now < 100; now++) keyframes.saveIfDue(at(now), now, 0, () => 0);
    return keyframes.times.length;
  };
  expect([0, 90_000, 200_000, 300_000, 900_000].map(keptAt)).toEqual([56, 48, 26, 6, 6]);
});

test('the time allowed for the worker to reply grows with the size of the history', () => {
  const hearers: Parameters<OpenWorkerChannel>[0][] = [];
  const openChannel: OpenWorkerChannel = (hear) => {
    hearers.push(hear);
    return { post: () => undefined, close: () => undefined };
  };
  const client = new EngineClient(openChannel, NOOP_ENGINE_LISTENER);
  client.load(checkpointAt(RUN));
  hearers[0]?.({
    type: 'reached',
    runId: 1,
    time: 0,
    cost: { replayMs: 0, operationCount: 100_000, simulatedUntil: 0 },
  });
  client.tick(10_000);
  expect(hearers).toHaveLength(1);
  client.tick(10_000);
  expect(hearers).toHaveLength(2);
});
