import { use, useEffect } from 'react';
import { isPage } from '../../../app/state/destinations.ts';
import { resolveStoredPanelId } from '../../../app/state/panels.ts';
import { enterOverlay, leaveOverlay } from '../back.ts';
import { useShell } from '../context.ts';
import { PanelStackContext } from './panel-stack.ts';

/**
 * Registers the open panel in the browser's history, so that Back closes it and Forward reopens it.
 */
export function usePanelHistory(): void {
  const { app } = useShell();
  const { previous } = use(PanelStackContext);
  useEffect(() => {
    const { panel, page } = app.store.getState();
    if (panel !== null) {
      const panels = panel === 'system' ? [panel] : [...previous, panel];
      enterOverlay('panel', {
        panels,
        close: (left) => app.actions.openPanel(panels[left - 1] ?? page),
        reopen: (id) => app.actions.openPanel(resolveStoredPanelId(id)),
      });
    }
    return () => {
      // Keep the history entry if another panel has replaced this one.
      const next = app.store.getState().panel;
      if (next === null || isPage(next)) leaveOverlay('panel');
    };
  }, [app, previous]);
}
