import { inLesson } from '../../app/player/guided.ts';
import { focusOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';
import { LazyMechanism } from '../../views/mechanism/lazy-mechanism.tsx';
import { useApp, useShell } from '../../kit/context.ts';
import './mechanism-place.css';

/** True if the run has blocks, calls, a waiting room or a sum, which the map does not show. */
const hasMechanism = ({ scenario, summary }: State): boolean =>
  (summary.blockTree ?? summary.flows ?? scenario.waitingRoom) !== undefined ||
  focusOf(scenario).isSumOfWrites;

/** The view under any map but a system's or a lesson's, which have their own place for it. */
export function MechanismPlace() {
  const { system } = useShell();
  const isWanted = useApp((state) => {
    const { blockTree } = state.summary;
    if (state.comparedRuns.length > 0) return blockTree !== undefined;
    // `system` loads later than the run, and the view must not appear here in the meantime.
    const isPlain =
      typeof state.run.scenario !== 'string' && state.run.scenario.system === undefined;
    return isPlain && !system && !inLesson(state) && hasMechanism(state);
  });
  return (
    isWanted && (
      <div className="mechanism-place">
        <LazyMechanism />
      </div>
    )
  );
}
