import { isOverdrawn } from '../../text/figures.ts';
import type { Metrics } from '../../../worker/shared/metrics.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useScoreboard } from '../../base/scoreboard.ts';

/** Returns a handler that explains the consistency result: opens the overdrafts if any, else the "See why" panel. */
export function useSeeWhy(metrics: Metrics): () => void {
  const { app, screen } = useShell();
  const scenario = useApp((state) => state.scenario);
  const { rows } = useScoreboard(undefined);
  return () => {
    if (!isOverdrawn(scenario, metrics) || rows.length === 0) return app.actions.openPanel('why');
    // Clear the selected metric, so that the panel opens on its default view, which lists the overdrafts.
    screen.setState({ cases: null });
    app.actions.openPanel('cases');
  };
}
