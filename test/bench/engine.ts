/** Benchmarks of the whole engine after JIT warm-up: P1, P3, P5, P10, P12 and P14 in this folder's README. */
import { MODES, DEFAULT_PROFILE, createSimulation } from '../../src/engine/internal.ts';
import type { Run } from '../../src/engine/internal.ts';
import { trySeed } from '../../src/engine/swarm/swarm.ts';
import { NO_BASELINE, bothEngines } from './baseline.ts';
import type { Engine } from './baseline.ts';
import { holdOurs } from './queue.ts';
import { guardedRow, interleaved, measuredRow, notMeasured, warmUp } from './rows.ts';
import type { BenchRow, RowName } from './rows.ts';
import { freshRun, runToEnd, saturated } from './saturated.ts';

const ROUNDS = 5;
/** Rounds per regression benchmark: enough to detect a 10% slowdown despite machine noise. */
const GUARD_ROUNDS = 15;
const HOLDS = 400_000;

function pendingIn(run: Run): number {
  const simulation = createSimulation(run);
  simulation.runUntil(simulation.scenario.duration / 2);
  return simulation.flights(0).length;
}

type Guard = (engines: readonly Engine[]) => BenchRow;

/** Defines a benchmark that checks for a slowdown since the last release. `engines` is [current, released]. */
const guard =
  (name: RowName, measure: Guard) =>
  async (root: string): Promise<BenchRow> => {
    const engines = await bothEngines(root);
    return engines ? measure(engines) : notMeasured(name, NO_BASELINE);
  };

/** Returns the median time of each function after warm-up, and the number of warm-up rounds. */
function race(contestants: readonly (() => void)[]): { ms: readonly number[]; warmUps: number } {
  const warmUps = warmUp(contestants);
  return { ms: interleaved(contestants, GUARD_ROUNDS), warmUps };
}

function raftOf(engine: Engine, how: 'runToEnd' | 'runUnwatched'): () => void {
  const run = engine.freshRun(engine.saturated(), 'cp');
  return () => void engine[how](run);
}

export const eventCost = guard('P1', (engines) => {
  const run = freshRun(saturated(), 'cp');
  const pending = pendingIn(run);
  const ends = engines.map((one) => one.runToEnd(one.freshRun(one.saturated(), 'cp')));
  const contestants = engines.map((engine) => raftOf(engine, 'runToEnd'));
  const { ms, warmUps } = race([...contestants, holdOurs(pending, HOLDS)]);
  const [nsAnEvent, baselineNs] = ends.map(({ events }, index) => (ms[index]! * 1e6) / events);
  const nsAHold = (ms[2]! * 1e6) / HOLDS;
  return guardedRow('P1', nsAnEvent! / nsAHold, baselineNs! / nsAHold, {
    nsAnEvent: Math.round(nsAnEvent!),
    nsAHold: Math.round(nsAHold),
    pending,
    eventsPerSecond: Math.round(1e9 / nsAnEvent!),
    messagesPerSecond: Math.round((ends[0]!.messages.delivered * 1000) / ms[0]!),
    warmUps,
  });
});

export const simulatedRate = guard('P3', (engines) => {
  const contestants = MODES.flatMap((mode) =>
    engines.map((one) => () => void one.runToEnd(one.freshRun('mumbai-island-cut', mode))),
  );
  const { ms, warmUps } = race(contestants);
  const rates = ms.map((wallMs) => Math.round(60_000 / wallMs));
  const [current, baseline] = [0, 1].map((engine) =>
    rates.filter((_, index) => index % 2 === engine),
  );
  // The result is the speed of the slowest consistency mode.
  return guardedRow('P3', Math.min(...current!), Math.min(...baseline!), {
    ...Object.fromEntries(MODES.map((mode, index) => [mode, current![index]!])),
    ...Object.fromEntries(MODES.map((mode, index) => [`${mode}Baseline`, baseline![index]!])),
    warmUps,
  });
});

const watchedAndNot = (engines: readonly Engine[]): (() => void)[] =>
  engines.flatMap((engine) => [raftOf(engine, 'runToEnd'), raftOf(engine, 'runUnwatched')]);

export const observationCost = guard('P5', (engines) => {
  const { ms, warmUps } = race(watchedAndNot(engines));
  const [watched, unwatched, watchedBaseline, unwatchedBaseline] = ms;
  return guardedRow('P5', watched! / unwatched!, watchedBaseline! / unwatchedBaseline!, {
    watchedMs: Math.round(watched!),
    unwatchedMs: Math.round(unwatched!),
    warmUps,
  });
});

/**
 * The CPU cost of one message in etcd's Raft library, for comparison (benchmark P14 in the README). The unit is one
 * "hold": a pop plus a push on our event queue.
 */
const ETCD_HOLDS = 40;

/** Counts only messages between replicas, for a fair comparison with etcd's Raft, which has no clients. */
function betweenReplicas(run: Run): number {
  let count = 0;
  const counter = {
    clone: () => counter,
    delivered: ({ from, to }: { from: number; to: number }) => {
      if (from >= 0 && to >= 0) count++;
    },
  };
  const simulation = createSimulation(run, { measured: false, observers: () => [counter] });
  simulation.runUntil(simulation.scenario.duration);
  return count;
}

export const besideEtcd = guard('P14', (engines) => {
  const run = freshRun(saturated(), 'cp');
  const messages = betweenReplicas(run);
  const { ms, warmUps } = race([
    holdOurs(pendingIn(run), HOLDS),
    ...watchedAndNot(engines).slice(0, 3),
  ]);
  const [queue, watched, unwatched, watchedBaseline] = ms;
  const etcd = (messages * ETCD_HOLDS * queue!) / HOLDS;
  return guardedRow('P14', etcd / watched!, etcd / watchedBaseline!, {
    unwatched: Number((etcd / unwatched!).toPrecision(2)),
    messagesPerSecond: Math.round((messages * 1000) / watched!),
    etcdHoldsAssumed: ETCD_HOLDS,
    warmUps,
  });
});

const MANY = 31;
const FEW = 5;

/** Measures scalability: the simulator's time per message with 31 replicas, divided by that with 5. */
export function crowdedCost(): BenchRow {
  const runs = [MANY, FEW].map((replicas) => freshRun(saturated(replicas, 'hub'), 'cp'));
  const messages = runs.map((run) => runToEnd(run).messages.delivered);
  const times = interleaved(
    runs.map((run) => () => void runToEnd(run)),
    ROUNDS,
  );
  const [many, few] = times.map((ms, index) => (ms * 1e6) / messages[index]!);
  return measuredRow('P12', many! / few!, {
    nsAMessageAmong31: Math.round(many!),
    nsAMessageAmong5: Math.round(few!),
  });
}

const SEEDS = 40;

export function swarmRate(): BenchRow {
  let from = 0;
  let broken = 0;
  const runSeeds = (): void => {
    for (let seed = from; seed < from + SEEDS; seed++) if (trySeed(seed, DEFAULT_PROFILE)) broken++;
    from += SEEDS;
  };
  const [wallMs] = interleaved([runSeeds], ROUNDS);
  return measuredRow('P10', (SEEDS * 1000) / wallMs!, { runs: from, broken });
}
