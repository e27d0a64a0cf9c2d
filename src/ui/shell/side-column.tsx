import { inOpening, isRevealed } from '../../app/player/guided.ts';
import { isModeless } from '../../app/state/panels.ts';
import { useApp, useShell } from '../kit/context.ts';
import { Guard } from '../kit/guard.tsx';
import { Slot } from '../kit/slot.tsx';
import { Caption } from '../caption/caption.tsx';
import { DashboardPlace } from '../meters/dashboard-place.tsx';
import { ModeRow } from '../mode/mode.tsx';
import { Phones } from '../phones/phones.tsx';
import { Top } from '../top/top.tsx';
import { VerdictPlace } from '../verdict/verdict-place.tsx';

/**
 * Renders the column beside the map, for the opening (the guided introduction) and the playground.
 */
export function SideColumn() {
  const { words, system } = useShell();
  const isLive = !useApp(inOpening);
  // While a non-modal panel covers the side column, nothing in that column may take focus.
  const covered = useApp(({ panel }) => isModeless(panel));
  const showsMode = useApp((state) => isRevealed(state, 'mode'));
  const showsVerdict = useApp((state) => isRevealed(state, 'verdict'));
  return (
    <section className="side" aria-label={words.app.column} inert={covered}>
      <Top />
      <Guard>
        <Caption />
      </Guard>
      <div className={showsMode ? 'part-rule' : 'part-rule later'}>
        <ModeRow isAboveDashboard={isLive} />
        {isLive && !system && <Slot name="belowMode" />}
      </div>
      {isLive && (
        <Guard>
          <DashboardPlace />
        </Guard>
      )}
      <Guard>
        <Phones />
      </Guard>
      {!isLive && (
        <div className={showsVerdict ? 'part-verdict' : 'part-verdict later'}>
          <VerdictPlace />
        </div>
      )}
    </section>
  );
}
