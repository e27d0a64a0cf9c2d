import { isOverdrawn } from '../../text/figures.ts';
import type { Metrics } from '../../../worker/shared/metrics.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useScoreboard } from '../../base/scoreboard.ts';

/**
 * Returns the click handler that explains the run's consistency result. It opens the list of overdrawn accounts if
 * there are any, and the "See why" panel otherwise.
 */
export function useSeeWhy(metrics: Metrics): () => void {
  const { app, screen } = useShell();
  const scenario = useApp((state) => state.scenario);
  const { rows } = useScoreboard(undefined);
  return () => {
    if (!isOverdrawn(scenario, metrics) || rows.length === 0) return app.actions.openPanel('why');
    // Clear the metric selected in the `cases` panel, so that the panel opens on its default view: the list of
    // overdrafts.
    screen.setState({ cases: null });
    app.actions.openPanel('cases');
  };
}
