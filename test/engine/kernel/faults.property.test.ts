// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ResolvedIntervention } from '../../../src/engine/kernel/spec.ts';
import {
  FLAPPING_FIBRE_SLOT_MICROS,
  STORM_DELAY_FACTOR,
} from '../../../src/engine/network/conditions.ts';
import { crash, cut, idle, restart, runKernel, sender } from './harness.ts';
import type { ReplicaScript, KernelSetup } from './harness.ts';
import { forAll } from '../../for-all.ts';

type PairKind = 'block' | 'unblock' | 'hold' | 'release';
const pair = (kind: PairKind, at: number, from = 0, to = 1): ResolvedIntervention => ({
  kind,
  at,
  pairs: [[from, to]],
});
const pause = (at: number, host = 1): ResolvedIntervention => ({ kind: 'pause', at, host });
const resume = (at: number, host = 1): ResolvedIntervention => ({ kind: 'resume', at, host });
const set = (
  at: number,
  what: 'loss' | 'extra' | 'disk',
  value: number,
  index = 0,
): ResolvedIntervention => ({ kind: 'set', at, what, index, value });
const storm = (at: number, duration: number): ResolvedIntervention => ({
  kind: 'storm',
  at,
  fibres: [0],
  duration,
});

/** Two hosts on a 100 µs link; host 0 sends to host 1 at each of `instants`. */
function two(
  instants: readonly number[],
  interventions: readonly ResolvedIntervention[],
): KernelSetup {
  return {
    sites: 2,
    fibres: [[0, 1, 100]],
    acts: [sender(1, ...instants), idle],
    clientSites: [1],
    interventions,
  };
}

function eventLines(stage: KernelSetup, until = 10_000): string[] {
  return runKernel(until, stage).watcher.lines.filter((line) => !/started|send/.test(line));
}

test('a `block` fault drops messages on arrival, in one direction only, until it is lifted', () => {
  const lines = eventLines({
    ...two([10, 50, 300], [pair('block', 120), pair('unblock', 200)]),
    acts: [sender(1, 10, 50, 300), sender(0, 50)],
  });
  // The message sent at 10 µs arrives before the block starts; the one sent at 50 µs is dropped.
  expect(lines).toEqual([
    '110 1 gets m10 from 0',
    '110 1 steps deliver',
    '150 m50 dies of block on -1 at -1',
    '150 0 gets m50 from 1',
    '150 0 steps deliver',
    '400 1 gets m300 from 0',
    '400 1 steps deliver',
  ]);
});

test('a `hold` fault delays messages without losing any, and releases them in arrival order', () => {
  const jitter: KernelSetup = {
    ...two([10, 20, 30, 400], [pair('hold', 5), pair('release', 300)]),
    fibres: [[0, 1, { kind: 'uniform', min: 50, max: 150 }]],
  };
  const free = eventLines({ ...jitter, interventions: [] });
  const order = free.map((line) => / gets (m\d+)/.exec(line)?.[1]).filter(Boolean);
  const held = eventLines(jitter);
  expect(held.map((line) => / gets (m\d+)/.exec(line)?.[1]).filter(Boolean)).toEqual(order);
  expect(held.filter((line) => line.startsWith('300 1 gets'))).toHaveLength(3);
});

test('a held message is dropped on release if traffic from its sender to its receiver has since been blocked', () => {
  const lines = eventLines(two([10], [pair('hold', 5), pair('block', 200), pair('release', 300)]));
  expect(lines).toEqual(['300 m10 dies of block on -1 at -1']);
});

test('a paused host defers messages and timers, and handles them in order on resume', () => {
  const patient: ReplicaScript = (_state, input, out) => {
    if (input.kind === 'started') out.setTimer('later', 150, 150);
  };
  const stage = { ...two([10, 80], [pause(100), resume(500)]), acts: [sender(1, 10, 80), patient] };
  expect(eventLines(stage)).toEqual([
    '500 1 gets m10 from 0',
    '500 1 steps deliver',
    '500 1 steps timeout later',
    '500 1 gets m80 from 0',
    '500 1 steps deliver',
  ]);
  const { kernel } = runKernel(300, stage);
  expect(kernel.replicas[1]).toMatchObject({ up: true, paused: true });
  expect(kernel.replicas[1]!.state).toMatchObject({ steps: 1 });
  expect(kernel.host(1).waiting).toBe(2);
  expect(kernel.flights(0).map(({ status }) => status)).toEqual(['waiting', 'waiting']);
});

test('on resume, a queued message can reset or cancel a timer that expired during the pause', () => {
  const patient: ReplicaScript = (_state, input, out) => {
    if (input.kind === 'started') {
      out.setTimer('set anew', 150, 150);
      out.setTimer('cancelled', 160, 160);
    } else if (input.kind === 'deliver') {
      out.setTimer('set anew', 70, 70);
      out.cancelTimer('cancelled');
    }
  };
  const stage = { ...two([10], [pause(100), resume(500)]), acts: [sender(1, 10), patient] };
  expect(eventLines(stage)).toEqual([
    '500 1 gets m10 from 0',
    '500 1 steps deliver',
    '570 1 steps timeout set anew',
  ]);
});

test('a request to a paused host waits, and fails if the host then crashes', () => {
  const ask: ResolvedIntervention = {
    kind: 'invoke',
    at: 200,
    client: 0,
    request: { slot: 1, id: 7 },
  };
  const { kernel, clients, watcher } = runKernel(499, two([], [pause(100), ask, crash(500, 1)]));
  expect(clients.lines).toEqual(['200 0 acts']);
  kernel.runUntil(1000);
  expect(watcher.lines).toContain('500 request dies of down on -1 at -1');
  expect(clients.lines.at(-1)).toBe('510 0 hears failed replica-down to 7');
});

test('a crash ends a pause, and the host that restarts is not paused', () => {
  const lines = eventLines(two([10, 900], [pause(100), crash(300, 1), restart(500, 1)]));
  expect(lines).toEqual([
    '300 1 crashes and loses 0',
    '300 m10 dies of down on -1 at -1',
    '500 1 restarts',
    '1000 1 gets m900 from 0',
    '1000 1 steps deliver',
  ]);
});

test('a paused host’s disk keeps syncing, but messages that waited for the sync are sent only on resume', () => {
  const writer: ReplicaScript = (_state, input, out) => {
    if (input.kind !== 'timeout') return;
    out.persist({ kind: 'record' });
    out.send(1, { kind: 'written' });
  };
  const started: ReplicaScript = (state, input, out) => {
    if (input.kind === 'started') out.setTimer('write', 10, 10);
    else writer(state, input, out);
  };
  const stage: KernelSetup = {
    sites: 2,
    fibres: [[0, 1, 100]],
    acts: [started, idle],
    disk: { kind: 'constant', micros: 50 },
    interventions: [pause(20, 0), resume(400, 0)],
  };
  const { kernel, watcher } = runKernel(399, stage);
  expect(kernel.replicas[0]).toMatchObject({ synced: 1, paused: true });
  kernel.runUntil(1000);
  expect(watcher.lines).toContain('500 1 gets written from 0');
});

test('clock skew affects the wall clock (`now`) but never the monotonic clock (`steady`)', () => {
  const seen: [number, number | undefined][] = [];
  const clock: ReplicaScript = (_state, input) => void seen.push([input.now, input.steady]);
  const stage = two([10, 300], [{ kind: 'skew', at: 200, host: 1, offset: -5000 }]);
  runKernel(1000, { ...stage, acts: [sender(1, 10, 300), clock] });
  expect(seen).toEqual([
    [0, 0],
    [110, 110],
    [400 - 5000, 400],
  ]);
});

test('a slow disk delays only the syncs that start while it is slow', () => {
  const writer: ReplicaScript = (_state, input, out) => {
    if (input.kind === 'started') for (const at of [10, 500, 900]) out.setTimer(`w/${at}`, at, at);
    if (input.kind !== 'timeout') return;
    out.persist({ kind: 'record' });
    out.send(1, { kind: `r${input.timer.slice(2)}` });
  };
  const lines = eventLines({
    ...two([], [set(100, 'disk', 450, 0), set(800, 'disk', 0, 0)]),
    acts: [writer, idle],
  });
  // The slow sync runs from 500 to 950 µs. The write at 900 µs waits for it, then syncs instantly. Both writes'
  // messages therefore leave at 950 µs and take 100 µs.
  expect(lines.filter((line) => line.includes('gets'))).toEqual([
    '110 1 gets r10 from 0',
    '1050 1 gets r500 from 0',
    '1050 1 gets r900 from 0',
  ]);
});

test('changing a link’s loss rate or extra latency affects only messages that enter the link afterwards', () => {
  const lines = eventLines(
    two(
      [10, 100, 300, 500],
      [set(100, 'extra', 40), set(200, 'extra', 0), set(300, 'loss', 1), set(500, 'loss', 0)],
    ),
  );
  const ends = lines.filter((line) => !line.includes('steps'));
  expect(ends.filter((line) => line.includes('gets'))).toEqual([
    '110 1 gets m10 from 0',
    '240 1 gets m100 from 0',
    '600 1 gets m500 from 0',
  ]);
  expect(ends.filter((line) => line.includes('m300'))[0]).toMatch(/m300 dies of loss on 0/);
});

test('an in-flight message keeps its route and is delayed if a link ahead of it slows down', () => {
  const stage: KernelSetup = {
    sites: 3,
    fibres: [
      [0, 1, 100],
      [1, 2, 100],
    ],
    acts: [sender(2, 10, 200), idle, idle],
    interventions: [set(50, 'extra', 70, 1)],
  };
  expect(eventLines(stage).filter((line) => line.includes('gets'))).toEqual([
    '280 2 gets m10 from 0',
    '470 2 gets m200 from 0',
  ]);
});

test('a `storm` fault makes a link slow and intermittently down until it expires', () => {
  const instants = Array.from({ length: 400 }, (_, i) => 1000 + i * 5000);
  const stormy = two(instants, [storm(1_000_000, 1_000_000)]);
  const { kernel, watcher } = runKernel(900_000, stormy);
  expect(kernel.fibre(0).stormUntil).toBeNull();
  kernel.runUntil(1_500_000);
  expect(kernel.fibre(0).stormUntil).toBe(2_000_000);
  kernel.runUntil(3_000_000);
  expect(kernel.fibre(0).stormUntil).toBeNull();
  const died = new Map<number, string[]>();
  for (const { sentAt, dueAt, death } of watcher.flights) {
    const isStormy = sentAt >= 1_000_000 && sentAt < 2_000_000;
    expect(dueAt - sentAt).toBe(isStormy ? 100 * STORM_DELAY_FACTOR : 100);
    if (!isStormy) expect(death).toBeNull();
    const window = Math.floor(sentAt / FLAPPING_FIBRE_SLOT_MICROS);
    if (isStormy) died.set(window, [...(died.get(window) ?? []), death ? 'died' : 'lived']);
  }
  // The link flaps: in each time window it loses either all messages or only a few.
  const shares = [...died.values()].map(
    (fates) => fates.filter((fate) => fate === 'died').length / fates.length,
  );
  expect(shares.every((share) => share === 1 || share < 0.3)).toBe(true);
});

test('under random faults, every sent message is delivered, dropped or waiting', async () => {
  const instants = Array.from({ length: 30 }, (_, i) => 10 + i * 37);
  const at = fc.integer({ min: 1, max: 1500 });
  const act: fc.Arbitrary<ResolvedIntervention> = fc.oneof(
    fc
      .tuple(fc.constantFrom('block', 'unblock', 'hold', 'release'), at)
      .map(([kind, when]): ResolvedIntervention => ({ kind, at: when, pairs: [[0, 1]] })),
    fc
      .tuple(fc.constantFrom('pause', 'resume', 'crash', 'restart'), at)
      .map(([kind, when]): ResolvedIntervention => ({ kind, at: when, host: 1 })),
    fc.tuple(at, fc.nat(300)).map(([when, extra]) => set(when, 'extra', extra)),
    fc.tuple(at, fc.nat(10)).map(([when, tenths]) => set(when, 'loss', tenths / 10)),
    fc.tuple(at, fc.integer({ min: 1, max: 800 })).map(([when, span]) => storm(when, span)),
    at.map((when) => cut(when, 0)),
    fc.record({ kind: fc.constant('heal'), at, fibres: fc.constant([0]) }),
  );
  await forAll(
    300,
    fc.array(act, { maxLength: 14 }),
    fc.integer({ min: 1, max: 3000 }),
    (interventions, when) => {
      const { kernel, watcher } = runKernel(when, two(instants, interventions));
      const fork = kernel.clone();
      kernel.runUntil(20_000);
      fork.runUntil(20_000);
      expect(fork.traceHash()).toBe(kernel.traceHash());
      const { sent, delivered, lost } = kernel.messages;
      const waiting = kernel.flights(0);
      expect(sent).toBe(delivered + lost + waiting.length);
      const isHeld = kernel.pairs('hold').length > 0 || kernel.replicas[1]!.paused;
      expect(waiting.every(({ status }) => status === 'waiting')).toBe(true);
      if (!isHeld) expect(waiting).toEqual([]);
      expect(new Set(watcher.flights.map(({ id }) => id)).size).toBe(sent);
    },
  );
});

test('after a pause, messages already in service or queued are handled before newer ones', () => {
  const stage = {
    ...two([10, 20, 30, 60], [pause(150), resume(1000)]),
    serviceMicros: 100,
  };
  const { kernel, watcher } = runKernel(500, stage);
  const fork = kernel.clone();
  kernel.runUntil(5000);
  fork.runUntil(5000);
  expect(fork.traceHash()).toBe(kernel.traceHash());
  const taken = watcher.lines.filter((line) => line.includes(' gets '));
  expect(taken.map((line) => / gets (m\d+)/.exec(line)?.[1])).toEqual(['m10', 'm20', 'm30', 'm60']);
});
