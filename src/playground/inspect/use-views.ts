import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { inspectStoreOf } from './state.ts';
import type { InspectTab, InspectView } from '../../ui/kit/feature.ts';
import { inspectTabs } from '../../ui/kit/registry.ts';
import { inOpening } from '../../app/player/guided.ts';

/**
 * Returns the Inspect drawer's available tabs and views, the current tab and view, and functions
 * that change them. The current view follows from the id of the open panel.
 */
export function useInspectViews() {
  const shell = useShell();
  const allTabs = inspectTabs();
  const allViews = allTabs.flatMap(({ views }) => views);
  const { openPanel } = shell.app.actions;
  const store = inspectStoreOf(shell.app);
  const panel = useApp((state) => state.panel);
  const isOpening = useApp(inOpening);
  const offered = useApp(
    useShallow((state) =>
      allViews.filter(({ isAvailable }) => isAvailable?.(state, shell) ?? true),
    ),
  );
  const last = useStore(store, (state) => state.view);
  const wanted =
    allViews.find(({ panels }) => panel && panels?.includes(panel)) ?? last ?? allViews[0]!;
  const tab = allTabs.find(({ views }) => views.includes(wanted))!;
  const views = tab.views.filter((candidate) => offered.includes(candidate));
  const view = views.includes(wanted)
    ? wanted
    : (views.find((candidate) => candidate.standsIn) ?? views[0]!);
  useLayoutEffect(() => {
    store.setState({ view });
    // Replace the generic panel id `inspect` with the view's own panel id. The worker sends a
    // view's data, such as the log or the replicas' state, only while the view's own panel is open.
    if (panel === 'inspect' && view.panels) openPanel(view.panels[0]!);
  }, [store, view, panel, openPanel]);
  const chooseView = (next: InspectView): void => {
    store.setState({ view: next });
    openPanel(next.panels?.[0] ?? 'inspect');
  };
  return {
    tabs: allTabs.filter((candidate) => !isOpening || candidate.inOpening || candidate === tab),
    tab,
    views,
    view,
    viewKey: allViews.indexOf(view),
    chooseView,
    chooseTab: (next: InspectTab) => chooseView(next.views[0]),
  };
}
