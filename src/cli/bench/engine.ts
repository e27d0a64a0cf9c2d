/** P1, P3, P5, P10, P12, P14: the whole engine, once it is as fast as it gets. */
import { MODES, ANYTHING, createSimulation, trySeed } from '../../engine/index.ts';
import type { Run } from '../../engine/index.ts';
import { holdOurs } from './queue.ts';
import { interleaved, measured, warmUp } from './rows.ts';
import type { Row } from './rows.ts';
import { freshRun, runToEnd, saturated } from './saturated.ts';
import { runUnwatched } from './unwatched.ts';

const ROUNDS = 5;
const HOLDS = 400_000;

/** Messages in flight half-way: about the number of events that wait in the queue. */
function pendingIn(run: Run): number {
  const simulation = createSimulation(run);
  simulation.runUntil(simulation.scenario.duration / 2);
  return simulation.flights(0).length;
}

export function eventCost(): Row {
  const run = freshRun(saturated(), 'cp');
  const pending = pendingIn(run);
  const { events, messages } = runToEnd(run);
  const contestants = [() => void runToEnd(run), holdOurs(pending, HOLDS)];
  const warmUps = warmUp(contestants);
  const [engine, queue] = interleaved(contestants, ROUNDS);
  const nsAnEvent = (engine! * 1e6) / events;
  const nsAHold = (queue! * 1e6) / HOLDS;
  return measured('P1', nsAnEvent / nsAHold, {
    nsAnEvent: Math.round(nsAnEvent),
    nsAHold: Math.round(nsAHold),
    pending,
    eventsPerSecond: Math.round(1e9 / nsAnEvent),
    messagesPerSecond: Math.round((messages.delivered * 1000) / engine!),
    warmUps,
  });
}

export function simulatedRate(): Row {
  const runs = MODES.map((mode) => freshRun('mumbai-island-cut', mode));
  const contestants = runs.map((run) => () => void runToEnd(run));
  const warmUps = warmUp(contestants);
  const times = interleaved(contestants, ROUNDS);
  const rates = times.map((wallMs) => Math.round(60_000 / wallMs));
  // The slowest rule counts.
  return measured('P3', Math.min(...rates), {
    cp: rates[0]!,
    ap: rates[1]!,
    tunable: rates[2]!,
    warmUps,
  });
}

export function observationCost(): Row {
  const run = freshRun(saturated(), 'cp');
  const contestants = [() => void runToEnd(run), () => void runUnwatched(run)];
  const warmUps = warmUp(contestants);
  const [watched, unwatched] = interleaved(contestants, ROUNDS);
  return measured('P5', watched! / unwatched!, {
    watchedMs: Math.round(watched!),
    unwatchedMs: Math.round(unwatched!),
    warmUps,
  });
}

/**
 * A message of etcd's RawNode under the same load, in holds of our queue. Not measured here, since that takes
 * Go: the README says how it was.
 */
const ETCD_HOLDS = 40;

/** Messages that one replica delivered to another: etcd's library has no clients, and no others. */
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

export function besideEtcd(): Row {
  const run = freshRun(saturated(), 'cp');
  const messages = betweenReplicas(run);
  const contestants = [
    () => void runToEnd(run),
    () => void runUnwatched(run),
    holdOurs(pendingIn(run), HOLDS),
  ];
  const warmUps = warmUp(contestants);
  const [watched, unwatched, queue] = interleaved(contestants, ROUNDS);
  const etcd = (messages * ETCD_HOLDS * queue!) / HOLDS;
  return measured('P14', etcd / watched!, {
    unwatched: Number((etcd / unwatched!).toPrecision(2)),
    messagesPerSecond: Math.round((messages * 1000) / watched!),
    etcdHoldsAssumed: ETCD_HOLDS,
    warmUps,
  });
}

const MANY = 31;
const FEW = 5;

/** What a message costs where many replicas speak, of what it costs among few. */
export function crowdedCost(): Row {
  const runs = [MANY, FEW].map((replicas) => freshRun(saturated(replicas, 'hub'), 'cp'));
  const messages = runs.map((run) => runToEnd(run).messages.delivered);
  const times = interleaved(
    runs.map((run) => () => void runToEnd(run)),
    ROUNDS,
  );
  const [many, few] = times.map((ms, index) => (ms * 1e6) / messages[index]!);
  return measured('P12', many! / few!, {
    nsAMessageAmong31: Math.round(many!),
    nsAMessageAmong5: Math.round(few!),
  });
}

const SEEDS = 40;

/** Whole runs of the swarm, drawn, simulated and judged, on one core. */
export function swarmRate(): Row {
  let from = 0;
  let broken = 0;
  const some = (): void => {
    // Other seeds each round: no run is met twice.
    for (let seed = from; seed < from + SEEDS; seed++) if (trySeed(seed, ANYTHING)) broken++;
    from += SEEDS;
  };
  const [wallMs] = interleaved([some], ROUNDS);
  return measured('P10', (SEEDS * 1000) / wallMs!, { runs: from, broken });
}
