import { useEffect, useRef, useState } from 'react';
import type { ComponentType } from 'react';
import { isPage } from '../app/state/destinations.ts';
import { panelOf } from '../app/state/panels.ts';
import type { PanelId } from '../app/state/state.ts';
import type { Language } from '../i18n/load.ts';
import { loadMoment } from '../views/proof/use-moment.ts';
import { closerPlates, drawnPlates, opened } from '../map/components/lazy-parts.tsx';
import { useApp, useShell } from '../kit/context.ts';
import { preload } from '../kit/lazy.ts';
import type { Load } from '../kit/lazy.ts';
import { EMPTY_PANEL_STACK, PanelStackContext, nextPanelStack } from '../kit/panel/panel-stack.ts';
import type { PanelStack } from '../kit/panel/panel-stack.ts';
import { LazyPanel } from '../kit/panel/lazy-panel.tsx';
import { loadDashboardView } from './dashboard/dashboard-place.tsx';
import { loadQuorums } from './mode/mode.tsx';
import { notices } from './toast/toast.tsx';
import { verdictBoard } from './verdict/verdict-place.tsx';

const loads = new Map<PanelId, Load<ComponentType>>();

/** Returns a panel's cached loader. Most panels are in one chunk, because users tend to open several. */
export function loadOf(id: PanelId): Load<ComponentType> {
  const load =
    loads.get(id) ?? (async () => (await import('../shell/views.ts')).loadPanelComponent(id));
  loads.set(id, load);
  return load;
}

export async function fetchPanels(language: Language): Promise<void> {
  const [{ BUNDLED_PANELS, SHARED_CATALOGUES }] = await Promise.all([
    import('../shell/views.ts'),
    drawnPlates.load(),
    verdictBoard.load(),
  ]);
  const panels = BUNDLED_PANELS.map((id) => preload(loadOf(id), language));
  const parts = [...SHARED_CATALOGUES, loadMoment, loadDashboardView, loadQuorums] as const;
  await Promise.all([
    opened.load(),
    closerPlates.load(),
    notices.load(),
    ...panels,
    ...parts.map((load) => preload<unknown>(load, language)),
  ]);
}

/** When the last panel closes, returns the focus to the element that opened the first panel. */
function useFocusBack(closed: boolean): void {
  const { app } = useShell();
  const opener = useRef<Element | null>(null);
  useEffect(
    () =>
      app.store.subscribe((now, before) => {
        if (now.page !== before.page) opener.current = null;
        else if (before.panel === before.page && now.panel !== before.panel)
          opener.current = document.activeElement;
      }),
    [app],
  );
  useEffect(() => {
    const { current } = opener;
    // Include SVG elements, since the map's labels can have the focus too.
    if (closed && (current instanceof HTMLElement || current instanceof SVGElement)) {
      current.focus({ preventScroll: true });
    }
  }, [closed]);
}

function usePanelStack(panel: PanelId | null): PanelStack {
  const [here, setHere] = useState({ panel, way: EMPTY_PANEL_STACK });
  if (here.panel === panel) return here.way;
  const stack = nextPanelStack(here.way, here.panel, panel);
  setHere({ panel, way: stack });
  return stack;
}

export function PanelHost() {
  const panel = useApp((state) => (isPage(state.panel) ? null : state.panel));
  const stack = usePanelStack(panel);
  // Restore the focus once the panel is closed and the map is no longer showing a past violation (`moment`).
  useFocusBack(useApp((state) => state.panel === state.page && state.moment === null));
  if (panel === null) return null;
  return (
    <PanelStackContext value={stack}>
      <LazyPanel key={panelOf(panel)} load={loadOf(panelOf(panel))} />
    </PanelStackContext>
  );
}
