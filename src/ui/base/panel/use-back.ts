/** The browser's Back closes an open panel, and comes to the one that led to it. */
import { use, useEffect } from 'react';
import { isPage, pageIn } from '../../../store/state/destinations.ts';
import type { Panel } from '../../../store/state/panels.ts';
import { enter, leave } from '../back.ts';
import { useShell } from '../context.ts';
import { PanelBefore } from './before.ts';

function stepsTo(panel: Panel, before: readonly Panel[], embedded: boolean): readonly Panel[] {
  if (panel === 'system') return [panel];
  // A page has an entry of its own already.
  return [...before, panel].filter((one) => embedded || !isPage(one));
}

export function useBack(): void {
  const { app } = useShell();
  const { before } = use(PanelBefore);
  useEffect(() => {
    const { panel, embedded } = app.store.getState();
    if (panel !== null) {
      const way = stepsTo(panel, before, embedded);
      enter('panel', {
        panels: way,
        close: (left) => app.actions.openPanel(way[left - 1] ?? pageIn(location.search)),
        reopen: (id) => app.actions.openPanel(id as Panel),
      });
    }
    return () => {
      // One panel may replace another.
      if (app.store.getState().panel === null) leave('panel');
    };
  }, [app, before]);
}
