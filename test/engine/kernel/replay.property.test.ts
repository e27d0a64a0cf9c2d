import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RecordedRandomDraw } from '../../../src/engine/kernel/random.ts';
import type { Kernel } from '../../../src/engine/kernel/kernel.ts';
import type { ResolvedIntervention } from '../../../src/engine/kernel/spec.ts';
import { crash, cut, heal, restart, runKernel, startKernel } from './harness.ts';
import type {
  ReplicaScript,
  ScriptedClients,
  ScriptedMessage,
  KernelSetup,
  LoggingObserver,
} from './harness.ts';
import { forAll } from '../../for-all.ts';

const END = 60_000;

const chatter: ReplicaScript = (state, input, out) => {
  switch (input.kind) {
    case 'started':
      out.setTimer('gossip', 500, 2500);
      break;
    case 'timeout': {
      if (input.timer.startsWith('answer/')) {
        const id = Number(input.timer.slice('answer/'.length));
        out.respond(id, { outcome: 'ok', answeredBy: [state.self] });
      }
      if (input.timer !== 'gossip') break;
      out.persist({ kind: state.steps % 10 === 0 ? 'snapshot' : 'r' }, state.steps % 3 > 0);
      const message: ScriptedMessage = { kind: 'ping', messageClass: 'beat' };
      for (let to = 0; to < 3; to++) if (to !== state.self) out.send(to, message);
      out.setTimer('gossip', 500, 2500);
      out.setTimer(`idle/${state.steps}`, 100, 5000);
      break;
    }
    case 'deliver':
      if ((input.message as ScriptedMessage).kind === 'ping')
        out.send(input.from, { kind: 'pong' });
      out.cancelTimer(`idle/${state.steps - 1}`);
      break;
    case 'invoke':
      out.persist({ kind: 'r' });
      out.persistMeanwhile({ kind: 'word' });
      out.setTimer(`answer/${input.request.id}`, 1000, 20_000);
      break;
    case 'returned':
      break;
    case 'synced':
      out.send((state.self + 1) % 3, { kind: 'pong' });
      break;
    case 'configure':
    case 'transfer':
    case 'takeover':
  }
};

const when = fc.integer({ min: 1, max: END - 1 });
const intervention: fc.Arbitrary<ResolvedIntervention> = fc.oneof(
  fc.tuple(when, fc.nat(2), fc.nat(1000)).map(([at, fibre, where]) => cut(at, fibre, where)),
  fc.tuple(when, fc.nat(2)).map(([at, fibre]) => heal(at, fibre)),
  fc.tuple(when, fc.nat(2)).map(([at, host]) => crash(at, host)),
  fc.tuple(when, fc.nat(2)).map(([at, host]) => restart(at, host)),
  fc.tuple(when, fc.nat(2), fc.nat(1000)).map(([at, slot, id]): ResolvedIntervention => {
    return { kind: 'invoke', at, client: id % 2, request: { slot, id: id + 1 } };
  }),
);

const setupOf = (seed: number, interventions: readonly ResolvedIntervention[]): KernelSetup => ({
  seed,
  sites: 3,
  fibres: [
    [0, 1, { kind: 'uniform', min: 500, max: 1500 }, 0.05],
    [1, 2, { kind: 'exponential', mean: 700, min: 100 }, 0.05],
    [0, 2, { kind: 'pareto', scale: 1500, alpha: 2 }],
  ],
  detectionDelay: 5000,
  inStreams: seed % 2 === 0,
  acts: [chatter, chatter, chatter],
  disk: { kind: 'uniform', min: 100, max: 900 },
  clientSites: [0, 2],
  interventions,
});

const cases = fc.record({
  seed: fc.integer(),
  interventions: fc.array(intervention, { maxLength: 25 }),
});

function finish(kernel: Kernel): unknown {
  kernel.runUntil(END);
  const { events, messages, cuts, replicas } = kernel;
  const journals = replicas.map(({ journal, synced, state }) => [journal, synced, state]);
  const flights = kernel.flights(1000).map(({ id, status, dueAt }) => [id, status, dueAt]);
  return [kernel.traceHash(), kernel.prefixHash(), events, messages, cuts, journals, flights];
}

test('a simulation cloned at any time ends in the same state as an uninterrupted run', async () => {
  await forAll(80, cases, fc.array(when, { maxLength: 4 }), ({ seed, interventions }, stops) => {
    const straight = startKernel(setupOf(seed, interventions));
    const expected = [finish(straight.kernel), straight.watcher.lines, straight.clients.lines];
    let { kernel } = startKernel(setupOf(seed, interventions));
    for (const stop of stops.toSorted((a, b) => a - b)) {
      kernel.runUntil(stop);
      const left = kernel;
      kernel = kernel.clone();
      expect(finish(left)).toEqual(expected[0]);
    }
    expect(finish(kernel)).toEqual(expected[0]);
    expect(logsOf(kernel)).toEqual(expected.slice(1));
  });
});

function logsOf(kernel: Kernel): unknown[] {
  return [
    (kernel.observers[0] as LoggingObserver).lines,
    (kernel.clients as ScriptedClients).lines,
  ];
}

test('the trace hash is the same whether a run is simulated at once or in several increments', async () => {
  await forAll(60, cases, fc.array(when, { maxLength: 30 }), ({ seed, interventions }, stops) => {
    const sliced = startKernel(setupOf(seed, interventions)).kernel;
    const hashes = stops
      .toSorted((a, b) => a - b)
      .map((stop): [number, string] => {
        sliced.nextAt();
        sliced.runUntil(stop);
        return [stop, sliced.traceHash()];
      });
    for (const [stop, hash] of hashes.slice(-3)) {
      const straight = startKernel(setupOf(seed, interventions)).kernel;
      straight.runUntil(stop);
      expect(straight.traceHash()).toBe(hash);
    }
  });
});

test('an intervention added mid-run has the same effect as one scheduled at the start', async () => {
  await forAll(60, cases, intervention, fc.nat(END), ({ seed, interventions }, added, lead) => {
    const known = startKernel(setupOf(seed, [...interventions, added])).kernel;
    const { kernel } = startKernel(setupOf(seed, interventions));
    kernel.runUntil(Math.max(0, added.at - 1 - (lead % added.at)));
    kernel.intervene(added);
    expect(finish(kernel)).toEqual(finish(known));
  });
});

test('an intervention in a cloned simulation changes its trace from that time on and leaves the original unaffected', () => {
  const { kernel } = runKernel(30_000, setupOf(3, []));
  const fork = kernel.clone();
  const hash = kernel.traceHash();
  fork.intervene(cut(30_001, 0));
  expect(fork.traceHash()).toBe(hash);
  expect(kernel.cuts).toEqual([-1, -1, -1]);
  fork.runUntil(30_001);
  kernel.runUntil(30_001);
  expect(fork.cuts).toEqual([500, -1, -1]);
  expect(kernel.cuts).toEqual([-1, -1, -1]);
  expect(fork.traceHash()).not.toBe(kernel.traceHash());
});

test('the trace hash has 16 hex digits and differs by seed', () => {
  const hashes = Array.from({ length: 50 }, (_, seed) => {
    const { kernel } = runKernel(END, setupOf(seed, []));
    expect(kernel.traceHash()).toMatch(/^[0-9a-f]{16}$/);
    expect(Number.parseInt(kernel.traceHash().slice(0, 8), 16)).toBe(kernel.prefixHash());
    return kernel.traceHash();
  });
  expect(new Set(hashes).size).toBe(50);
});

function recordDraws(stage: KernelSetup): Map<string, number> {
  const draws = new Map<string, number>();
  const recorder = ({ purpose, key, value }: RecordedRandomDraw): void => {
    const name = `${purpose} ${key.join(' ')}`;
    expect(draws.get(name) ?? value).toBe(value);
    draws.set(name, value);
  };
  startKernel({ ...stage, recorder }).kernel.runUntil(END);
  return draws;
}

test('with the same seed, each keyed random draw has the same value even if the traffic and faults differ', () => {
  const quiet: ReplicaScript = (state, input, out) => {
    // A variant of the `chatter` script that answers each ping twice.
    if (input.kind === 'deliver' && (input.message as ScriptedMessage).kind === 'ping') {
      out.send(input.from, { kind: 'pong' });
      out.send(input.from, { kind: 'pong' });
    } else chatter(state, input, out);
  };
  const first = recordDraws(setupOf(11, []));
  const second = recordDraws({
    ...setupOf(11, [cut(20_000, 0), crash(25_000, 2), restart(30_000, 2)]),
    acts: [chatter, quiet, chatter],
  });
  const shared = [...first.keys()].filter((key) => second.has(key));
  expect(shared.length).toBeGreaterThan(200);
  expect(shared.filter((key) => first.get(key) !== second.get(key))).toEqual([]);
  expect(second.size).toBeGreaterThan(shared.length);
  const other = recordDraws(setupOf(12, []));
  const common = [...first.keys()].filter((key) => other.has(key));
  expect(common.length).toBeGreaterThan(200);
  expect(common.filter((key) => first.get(key) === other.get(key)).length).toBeLessThan(3);
});

test('every message gets its own random latency draw, even when messages flood the network', () => {
  const keys: string[] = [];
  const recorder = ({ purpose, key }: RecordedRandomDraw): void => {
    if (purpose === 'latency') keys.push(key.join(' '));
  };
  /** Floods the network for four hops: on each message, a replica sends three more to every peer. */
  const flood: ReplicaScript = (state, input, out) => {
    const hops = input.kind === 'deliver' ? Number(input.message.kind) : 0;
    if (input.kind === 'started' ? state.self > 0 : hops === 4) return;
    for (const messageClass of ['copy', 'copy', 'vote'] as const) {
      const message: ScriptedMessage = { kind: String(hops + 1), messageClass };
      for (let to = 0; to < 3; to++) if (to !== state.self) out.send(to, message);
    }
  };
  const fibres = setupOf(4, []).fibres!.map(([a, b, latency]) => [a, b, latency] as const);
  const { kernel } = runKernel(END, {
    ...setupOf(4, []),
    fibres,
    acts: [flood, flood, flood],
    recorder,
  });
  // Each message causes six more, so the four hops send 6 + 36 + 216 + 1296 = 1554 messages.
  expect(kernel.messages.sent).toBe(1554);
  expect(new Set(keys).size).toBe(keys.length);
});
