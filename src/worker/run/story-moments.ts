/** Summarizes the moments that a run's story tells, and its end under the other modes. */
import { Replayer, during } from '../../engine/internal.ts';
import type { Micros, Run, Scenario, ReplayUpdate, ReplayWatch } from '../../engine/internal.ts';
import { withFocus } from '../shared/focus.ts';
import type { RunSummary } from '../shared/summary-types.ts';
import { takeSummary } from './summary.ts';

const WATCH: ReplayWatch<object> = {
  needsChronicle: true,
  countSoFar: () => undefined,
  create: () => ({ observer: {} }),
};

export interface StoryMomentsInput {
  /** Those of one run must be in the order of time, so that it is simulated once. */
  readonly moments: readonly { readonly run: Run; readonly at: Micros }[];
  readonly shown: Scenario['shown'];
}

export const createMomentMeasurer = (replayer = new Replayer()) =>
  function* ({ moments, shown }: StoryMomentsInput): Generator<ReplayUpdate<RunSummary>> {
    const ends = new Map(moments.map(({ run, at }) => [run, at]));
    const total = [...ends.values()].reduce((sum, at) => sum + at, 1);
    let finished = 0;
    for (const [index, { run, at }] of moments.entries()) {
      const update = (share: number) => ({ progress: (finished + share * at) / total });
      const { simulation } = yield* during(replayer.replay(run, at, WATCH), update);
      const summary = takeSummary(simulation, withFocus(simulation.scenario, shown));
      // No sentence reads the history, and it is slow to copy.
      yield { ...update(1), measured: [index, structuredClone({ ...summary, operations: [] })] };
      if (moments[index + 1]?.run !== run) finished += at;
    }
  };
