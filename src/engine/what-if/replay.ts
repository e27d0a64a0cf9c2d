/** Replays variants of the user's run up to the playhead, and goes on from there when the playhead has moved. */
import { NoTrace } from '../kernel/no-trace.ts';
import type { Micros } from '../model.ts';
import { createSimulation } from '../run/create.ts';
import { isSameRun } from '../scenario/same.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { earliestStartOf } from '../scenario/meaning.ts';
import type { RunObserver } from '../kernel/ports.ts';

/** What a task of replays yields: the share of its work that is done, and any row that it has just measured. */
export interface ReplayUpdate<Row> {
  readonly progress: number;
  readonly measured?: readonly [index: number, row: Row];
}

/** What a task notes of a replay while it runs. `simulation` returns the one that it watches. */
export interface ReplayWatch<Seen> {
  /** Set if what it measures comes from the observers of the event log. */
  readonly needsChronicle?: true;
  create(simulation: () => Simulation): Seen & {
    readonly observer: RunObserver;
    /** Called at every multiple of `REPLAY_STEP`. */
    sample?(): void;
  };
  countSoFar(simulation: Simulation): unknown;
}

export interface Replay<Seen> {
  readonly simulation: Simulation;
  readonly watch: ReplayWatch<Seen>;
  readonly seen: ReturnType<ReplayWatch<Seen>['create']>;
}

/** Every cell of the grid of R and W. */
const MOST_KEPT = 25;
/** Bounds the memory of the simulations that are kept. Past it, a run is replayed from its start. */
const MOST_KEPT_OPERATIONS = 600_000;

/** A replay yields after each step of this length, so that its worker can answer for a frame. */
export const REPLAY_STEP: Micros = 100_000;
/** Outcomes are counted incrementally. Counted only at the end, those of a long run would hold up the frames. */
const OPERATIONS_BETWEEN_COUNTS = 2500;

/** The interventions that `simulation` needs to become `run`. Null if it differs otherwise, or has passed one of them. */
export function interventionsToAdd(simulation: Simulation, run: Run): Intervention[] | null {
  const { length } = simulation.run.interventions;
  const isSame = isSameRun(simulation.run, {
    ...run,
    interventions: run.interventions.slice(0, length),
  });
  const canAdd = isSame && earliestStartOf(run.interventions, length) > simulation.now;
  return canAdd ? run.interventions.slice(length) : null;
}

function started<Seen>(run: Run, watch: ReplayWatch<Seen>): Replay<Seen> {
  const seen = watch.create(() => simulation);
  const simulation: Simulation = createSimulation(run, {
    chronicle: watch.needsChronicle ?? false,
    trace: new NoTrace(),
    observers: () => [seen.observer],
  });
  return { simulation, watch, seen };
}

export class Replayer {
  /** The most recently used first. */
  private retained: Replay<unknown>[] = [];

  /** Yields the share of the run that is done. Without `isRetained`, the simulation is not kept to go on from. */
  *replay<Seen>(
    run: Run,
    until: Micros,
    watch: ReplayWatch<Seen>,
    isRetained = true,
  ): Generator<number, Replay<Seen>, undefined> {
    const replay = isRetained ? this.resumed(run, until, watch) : started(run, watch);
    const { simulation, seen } = replay;
    let counted = simulation.operations.length;
    while (simulation.now < until) {
      const next = REPLAY_STEP * (1 + Math.floor(simulation.now / REPLAY_STEP));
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

  private resumed<Seen>(run: Run, until: Micros, watch: ReplayWatch<Seen>): Replay<Seen> {
    const replay =
      this.retained.find(
        (one): one is Replay<Seen> =>
          one.watch === watch &&
          one.simulation.now <= until &&
          interventionsToAdd(one.simulation, run) !== null,
      ) ?? started(run, watch);
    for (const one of interventionsToAdd(replay.simulation, run)!) replay.simulation.replay(one);
    let operations = 0;
    const others = this.retained
      .filter((one) => one !== replay)
      .filter(
        ({ simulation }) => (operations += simulation.operations.length) <= MOST_KEPT_OPERATIONS,
      );
    this.retained = [replay, ...others].slice(0, MOST_KEPT);
    return replay;
  }
}

/** Runs a replay within a task, which yields `update(share)` wherever the replay pauses. */
export function* during<Result, Update>(
  replay: Generator<number, Result, undefined>,
  update: (share: number) => Update,
): Generator<Update, Result, undefined> {
  for (;;) {
    const step = replay.next();
    if (step.done) return step.value;
    yield update(step.value);
  }
}
