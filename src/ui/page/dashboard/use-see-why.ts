import { isOverdrawn } from '../../text/figures.ts';
import type { Metrics } from '../../../worker/shared/metrics.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useScoreboard } from '../../base/scoreboard.ts';

/** Opens the evidence for the consistency verdict: the cases of an overdraft, else the "See why" panel. */
export function useSeeWhy(metrics: Metrics): () => void {
  const { app, screen } = useShell();
  const scenario = useApp((state) => state.scenario);
  const { rows } = useScoreboard(undefined);
  return () => {
    if (!isOverdrawn(scenario, metrics) || rows.length === 0) return app.actions.openPanel('why');
    // With no reading chosen, the panel shows the reconciliation, which lists each overdraft.
    screen.setState({ cases: null });
    app.actions.openPanel('cases');
  };
}
