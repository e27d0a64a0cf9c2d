import { focusOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';
import { LazyMechanism } from '../../views/mechanism/lazy-mechanism.tsx';
import { useApp, useShell } from '../../kit/context.ts';
import './mechanism-place.css';

/** True if the run has blocks, calls, a waiting room or a sum, which the map does not show. */
const hasMechanism = ({ scenario, summary }: State): boolean =>
  (summary.blockTree ?? summary.flows ?? scenario.waitingRoom) !== undefined ||
  focusOf(scenario).isSumOfWrites;

/** For a scenario without a system. A system's page has its own place for the view. */
export function MechanismPlace() {
  const { system } = useShell();
  const isWanted = useApp((state) =>
    state.comparedRuns.length > 0
      ? state.summary.blockTree !== undefined
      : !system && hasMechanism(state),
  );
  return (
    isWanted && (
      <div className="mechanism-place">
        <LazyMechanism />
      </div>
    )
  );
}
