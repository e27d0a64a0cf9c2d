/** Which panel is open. Each mounts when opened, so none costs anything at rest. */
import { useEffect, useRef, useState } from 'react';
import type { ComponentType } from 'react';
import { panelOf } from '../../store/state/panels.ts';
import { lookedAt } from '../../store/run/looked.ts';
import type { Panel, State } from '../../store/state/state.ts';
import type { WordsLanguage } from '../../words/load.ts';
import { loadMoment } from '../proof/use-moment.ts';
import { closerPlates, drawnPlates, opened } from '../map/late-parts.tsx';
import { useApp, useShell } from '../base/context.ts';
import { fetchLate } from '../base/late.ts';
import type { Load } from '../base/late.ts';
import { AT_ONCE, PanelBefore, wayTo } from '../base/panel/before.ts';
import type { Way } from '../base/panel/before.ts';
import { LatePanel } from '../base/panel/late-panel.tsx';
import { loadDashboardView } from './dashboard/dashboard-place.tsx';
import { loadQuorums } from './mode/mode.tsx';
import { notices } from './toast/toast.tsx';
import { board } from './verdict/verdict-place.tsx';

const loads = new Map<Panel, Load<ComponentType>>();

/** Which file a panel is in, stands in the first of them: whoever opens one is likely to open the next. */
function loadOf(id: Panel): Load<ComponentType> {
  const load = loads.get(id) ?? (async () => (await import('../panels/all.ts')).shownBy(id));
  loads.set(id, load);
  return load;
}

/** Fetches the panels, and what else free play shows, before one is asked for. */
export async function fetchPanels(language: WordsLanguage): Promise<void> {
  const [{ TOGETHER, SENTENCES }] = await Promise.all([
    import('../panels/all.ts'),
    drawnPlates.load(),
    board.load(),
  ]);
  const panels = TOGETHER.map((id) => fetchLate(loadOf(id), language));
  const parts = [...SENTENCES, loadMoment, loadDashboardView, loadQuorums] as const;
  await Promise.all([
    opened.load(),
    closerPlates.load(),
    notices.load(),
    ...panels,
    ...parts.map((load) => fetchLate<unknown>(load, language)),
  ]);
}

/** One panel may replace another before it closes: focus goes back to what opened the first. */
function useFocusBack(closed: boolean): void {
  const { app } = useShell();
  const opener = useRef<Element | null>(null);
  useEffect(
    () =>
      app.store.subscribe((now, before) => {
        if (before.panel === null && now.panel !== null) opener.current = document.activeElement;
      }),
    [app],
  );
  useEffect(() => {
    const { current } = opener;
    // A sign of the map is no HTML element, and can be focused all the same.
    if (closed && (current instanceof HTMLElement || current instanceof SVGElement)) {
      current.focus({ preventScroll: true });
    }
  }, [closed]);
}

/** The panels that led to the open one. */
function useWay(panel: Panel | null): Way {
  const [here, setHere] = useState({ panel, way: AT_ONCE });
  if (here.panel === panel) return here.way;
  const way = wayTo(here.way, here.panel, panel);
  setHere({ panel, way });
  return way;
}

/** Whoever reads the gallery is likely to open a system. */
function useNextSystem(panel: Panel | null): void {
  const { words, language } = useShell();
  useEffect(() => {
    if (panel !== 'systems') return;
    void import('./system/fetch-system.ts')
      .then(({ fetchSystem }) => fetchSystem({ words, language }))
      .catch(() => undefined);
  }, [panel, words, language]);
}

/** Where no order of answers is checked, the evidence is the ledger's cases. */
function shownPanel({ panel, scenario }: State): Panel | null {
  if (panel !== 'why') return panel;
  const { merges, isRegister } = lookedAt(scenario);
  return merges || isRegister ? panel : 'cases';
}

export function Panels() {
  const panel = useApp(shownPanel);
  useNextSystem(panel);
  const way = useWay(panel);
  // A moment that is shown has its own way back, and is part of what was opened.
  useFocusBack(useApp((state) => state.panel === null && state.moment === null));
  if (panel === null) return null;
  return (
    <PanelBefore value={way}>
      <LatePanel key={panelOf(panel)} load={loadOf(panelOf(panel))} />
    </PanelBefore>
  );
}
