/** Fills a comparison table by replaying variants of the user's run. Each variant gives one row. */
import type { Micros } from '../model.ts';
import type { Run } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { runWithProgress } from './replay.ts';
import type { WatchedReplay, ReplayUpdate, ReplayWatcher, Replayer } from './replay.ts';

export function* replayRunsIntoRows<Seen, Row>(
  replayer: Replayer,
  { runs, until }: { readonly runs: readonly Run[]; readonly until: Micros },
  watch: ReplayWatcher<Seen>,
  rowOf: (replay: WatchedReplay<Seen>) => Row,
): Generator<ReplayUpdate<Row>> {
  for (const [index, run] of runs.entries()) {
    const replay = yield* runWithProgress(replayer.replay(run, until, watch), (share) => ({
      progress: (index + share) / runs.length,
    }));
    yield { progress: (index + 1) / runs.length, measured: [index, rowOf(replay)] };
  }
}

/**
 * Creates a replay watcher that calls `observe` just before each fault and repair. The results are
 * keyed by the time of the fault or repair.
 */
export const createPreFaultWatcher = <Seen>(
  observe: (simulation: Simulation) => Seen,
  countSoFar: (simulation: Simulation) => unknown,
): ReplayWatcher<{ readonly before: ReadonlyMap<Micros, Seen> }> => ({
  countSoFar,
  create(simulation) {
    const before = new Map<Micros, Seen>();
    const intervening = ({ kind }: { readonly kind: string }): void => {
      const { now } = simulation();
      if (kind !== 'invoke' && !before.has(now)) before.set(now, observe(simulation()));
    };
    return { before, observer: { intervening } };
  },
});
