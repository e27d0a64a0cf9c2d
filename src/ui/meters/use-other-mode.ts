import { SECOND } from '../../engine/internal.ts';
import type { Micros } from '../../engine/internal.ts';
import { useApp } from '../kit/context.ts';
import { useModeName } from '../choices/controls.ts';
import { safeguardsSwitchedOff, modeWithoutSafeguardsText } from '../wording/safeguards.ts';
import type { DashboardData } from './view.ts';

/**
 * The displayed run is also simulated in the other replication mode, in the background. That
 * simulation counts as caught up while it is within this much playback time of the displayed run.
 */
const LAG_ALLOWED: Micros = 1.5 * SECOND;

/**
 * Returns the results of the same run in the other replication mode, which is simulated in the
 * background. Returns null while that simulation has not caught up with the time on screen.
 */
export function useOtherModeResults({ words, metrics }: DashboardData) {
  const other = useApp(({ otherMode, showOtherMode, replayProgress, speed }) =>
    showOtherMode &&
    !replayProgress &&
    otherMode?.metrics.outcomes.window.since === metrics.outcomes.window.since &&
    Math.abs(otherMode.metrics.time - metrics.time) <= LAG_ALLOWED * Math.max(1, speed.multiplier)
      ? otherMode
      : null,
  );
  const plainName = useModeName(other?.mode) ?? '';
  const name = useApp((state) =>
    other
      ? modeWithoutSafeguardsText(words, safeguardsSwitchedOff(state, other.mode), plainName)
      : '',
  );
  return other && { ...other, name, outcomes: other.metrics.outcomes };
}
