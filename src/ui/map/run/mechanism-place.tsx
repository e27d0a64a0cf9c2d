import { inLesson } from '../../../app/player/guided.ts';
import { LazyMechanism } from '../../mechanism/lazy-mechanism.tsx';
import { useApp, useScreen, useShell } from '../../kit/context.ts';
import { Guard } from '../../kit/guard.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { CloseWrites } from '../../writes/close-writes.tsx';
import {
  hasManyHosts,
  hasOwnMechanism,
  isPlainScenario,
  showsWrites,
  useWritesTab,
} from '../../writes/shows-writes.ts';
import { Writes } from '../../writes/writes.tsx';
import './mechanism-place.css';

/**
 * Shows a diagram of the protocol or of the recent writes below the map. Systems and lessons do not
 * use this, because their layouts have their own place for the diagram.
 */
export function MechanismPlace() {
  const { system } = useShell();
  const isWide = useBreakpoint('wide');
  const isInTab = useWritesTab();
  const isMany = useApp(hasManyHosts);
  const isLeftOut = useScreen(({ hasOwnLogs, isElectionOnly }) => hasOwnLogs || isElectionOnly);
  const view = useApp((state) => {
    const isCompared = state.comparedRuns.length > 0;
    if (isCompared && !showsWrites(state)) return state.summary.blockTree && 'own';
    // Hide the writes while the user steps through a payment. That mode has its own grid, which
    // shows what the replicas know rather than what the client was told.
    if (showsWrites(state))
      return state.showWrites && !isInTab && state.steppedPaymentAt === null && 'writes';
    return isPlainScenario(state) && !system && !inLesson(state) && hasOwnMechanism(state) && 'own';
  });
  return (
    view &&
    !isLeftOut && (
      <div
        className="mechanism-place"
        data-writes={view === 'writes' ? (isMany ? 'many' : 'few') : undefined}
      >
        {view === 'writes' && !isWide && <CloseWrites />}
        <Guard shows={view}>{view === 'writes' ? <Writes /> : <LazyMechanism />}</Guard>
      </div>
    )
  );
}
