/**
 * Replays variants of the user's run up to the current playback time. Recent simulations are
 * cached, so that when playback advances they continue from where they stopped instead of starting
 * again. A replay is a generator that yields regularly, so it does not block its worker.
 */
import { NoopTrace } from '../kernel/no-trace.ts';
import type { Micros } from '../model.ts';
import { createSimulation } from '../run/create.ts';
import { isSameRun } from '../scenario/same.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { earliestEffectTimeFrom } from '../scenario/meaning.ts';
import type { RunObserver } from '../kernel/ports.ts';

/**
 * A progress report from a task that runs replays: the fraction of its work that is done, and any
 * table row that it has just measured.
 */
export interface ReplayUpdate<Row> {
  readonly progress: number;
  readonly measured?: readonly [index: number, row: Row];
}

/**
 * Defines what a task records while a replay runs. The `simulation` argument of `create` returns
 * the simulation that is being watched.
 */
export interface ReplayWatcher<Seen> {
  /** True if the measurements need the observers that feed the event log. */
  readonly needsChronicle?: true;
  create(simulation: () => Simulation): Seen & {
    readonly observer: RunObserver;
    /** Called at every multiple of `REPLAY_STEP_MICROS`. */
    sample?(): void;
  };
  countSoFar(simulation: Simulation): unknown;
}

export interface WatchedReplay<Seen> {
  readonly simulation: Simulation;
  readonly watch: ReplayWatcher<Seen>;
  readonly seen: ReturnType<ReplayWatcher<Seen>['create']>;
}

/**
 * The maximum number of cached simulations. It is enough for every cell in the grid of read and
 * write quorum sizes.
 */
const MAX_CACHED_REPLAYS = 25;
/**
 * The maximum total number of operations in the cached simulations, which bounds their memory. A
 * run that does not fit is replayed from its start.
 */
const MAX_CACHED_OPERATIONS = 600_000;

/**
 * A replay yields after each step of this much simulated time, so that its worker can keep sending
 * animation frames to the UI.
 */
export const REPLAY_STEP_MICROS: Micros = 100_000;
/**
 * How many new operations a replay simulates before it updates the counts of outcomes. The counts
 * are updated in steps, because counting a long run all at once would delay the worker's frames.
 */
const OPERATIONS_BETWEEN_COUNTS = 2500;

/**
 * Returns the interventions that must be added to `simulation` to turn it into a simulation of
 * `run`. Returns null if adding interventions is not enough, or if the simulation has already
 * passed the time at which a new intervention starts.
 */
export function interventionsToAdd(simulation: Simulation, run: Run): Intervention[] | null {
  const { length } = simulation.run.interventions;
  const isSame = isSameRun(simulation.run, {
    ...run,
    interventions: run.interventions.slice(0, length),
  });
  const canAdd = isSame && earliestEffectTimeFrom(run.interventions, length) > simulation.now;
  return canAdd ? run.interventions.slice(length) : null;
}

function startReplay<Seen>(run: Run, watch: ReplayWatcher<Seen>): WatchedReplay<Seen> {
  const seen = watch.create(() => simulation);
  const simulation: Simulation = createSimulation(run, {
    chronicle: watch.needsChronicle ?? false,
    trace: new NoopTrace(),
    observers: () => [seen.observer],
  });
  return { simulation, watch, seen };
}

/**
 * Replays runs, and caches recent simulations so that a later replay of the same run can continue
 * from them.
 */
export class Replayer {
  /** The cached replays, the most recently used first. */
  private retained: WatchedReplay<unknown>[] = [];

  /**
   * Replays `run` up to `until`, and yields the fraction that is done. If `isRetained` is false,
   * the simulation is not cached for later calls.
   */
  *replay<Seen>(
    run: Run,
    until: Micros,
    watch: ReplayWatcher<Seen>,
    isRetained = true,
  ): Generator<number, WatchedReplay<Seen>, undefined> {
    const replay = isRetained ? this.resumed(run, until, watch) : startReplay(run, watch);
    const { simulation, seen } = replay;
    let counted = simulation.operations.length;
    while (simulation.now < until) {
      const next = REPLAY_STEP_MICROS * (1 + Math.floor(simulation.now / REPLAY_STEP_MICROS));
      simulation.runUntil(Math.min(until, next));
      if (simulation.now === next) seen.sample?.();
      if (simulation.operations.length - counted > OPERATIONS_BETWEEN_COUNTS) {
        counted = simulation.operations.length;
        watch.countSoFar(simulation);
      }
      if (simulation.now < until) yield simulation.now / until;
    }
    return replay;
  }

  private resumed<Seen>(run: Run, until: Micros, watch: ReplayWatcher<Seen>): WatchedReplay<Seen> {
    const replay =
      this.retained.find(
        (candidate): candidate is WatchedReplay<Seen> =>
          candidate.watch === watch &&
          candidate.simulation.now <= until &&
          interventionsToAdd(candidate.simulation, run) !== null,
      ) ?? startReplay(run, watch);
    for (const intervention of interventionsToAdd(replay.simulation, run)!)
      replay.simulation.replay(intervention);
    let operations = 0;
    const others = this.retained
      .filter((other) => other !== replay)
      .filter(
        ({ simulation }) => (operations += simulation.operations.length) <= MAX_CACHED_OPERATIONS,
      );
    this.retained = [replay, ...others].slice(0, MAX_CACHED_REPLAYS);
    return replay;
  }
}

/**
 * Runs a replay inside another generator. Each time the replay pauses, this yields `update(share)`,
 * where `share` is the fraction that is done.
 */
export function* runWithProgress<Result, Update>(
  replay: Generator<number, Result, undefined>,
  update: (share: number) => Update,
): Generator<Update, Result, undefined> {
  for (;;) {
    const step = replay.next();
    if (step.done) return step.value;
    yield update(step.value);
  }
}
