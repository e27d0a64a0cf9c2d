import { use, useEffect } from 'react';
import { isPage, pageIn } from '../../../store/state/destinations.ts';
import type { PanelId } from '../../../store/state/panels.ts';
import { enterOverlay, leaveOverlay } from '../back.ts';
import { useShell } from '../context.ts';
import { PanelStackContext } from './panel-stack.ts';

function stepsTo(
  panel: PanelId,
  before: readonly PanelId[],
  embedded: boolean,
): readonly PanelId[] {
  if (panel === 'system') return [panel];
  // Leave out full-page panels, which add their own history entry. In an embedded app they do not, so keep them.
  return [...before, panel].filter((one) => embedded || !isPage(one));
}

export function useBack(): void {
  const { app } = useShell();
  const { before } = use(PanelStackContext);
  useEffect(() => {
    const { panel, embedded } = app.store.getState();
    if (panel !== null) {
      const panels = stepsTo(panel, before, embedded);
      enterOverlay('panel', {
        panels,
        close: (left) => app.actions.openPanel(panels[left - 1] ?? pageIn(location.search)),
        reopen: (id) => app.actions.openPanel(id as PanelId),
      });
    }
    return () => {
      // Keep the history entry if another panel has replaced this one.
      if (app.store.getState().panel === null) leaveOverlay('panel');
    };
  }, [app, before]);
}
