import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { useApp, useShell } from '../../kit/context.ts';
import { inspectStoreOf } from './state.ts';
import type { InspectTab, InspectView } from './tab.ts';
import { TABS } from './tabs.ts';

const VIEWS = TABS.flatMap(({ views }) => views);

/** The tabs and views on offer, and which of them the open panel's id stands for. */
export function useViews() {
  const shell = useShell();
  const { openPanel } = shell.app.actions;
  const store = inspectStoreOf(shell.app);
  const panel = useApp((state) => state.panel);
  const isOpening = useApp((state) => state.openingStep !== null);
  const offered = useApp(
    useShallow((state) => VIEWS.filter(({ applies }) => applies?.(state, shell) ?? true)),
  );
  const last = useStore(store, (state) => state.view);
  const wanted = VIEWS.find(({ panels }) => panel && panels?.includes(panel)) ?? last ?? VIEWS[0]!;
  const tab = TABS.find(({ views }) => views.includes(wanted))!;
  const views = tab.views.filter((one) => offered.includes(one));
  const view = views.includes(wanted) ? wanted : views[0]!;
  useLayoutEffect(() => {
    store.setState({ view });
    // The worker sends the log and the replicas' state only while their own id is open.
    if (panel === 'inspect' && view.panels) openPanel(view.panels[0]!);
  }, [store, view, panel, openPanel]);
  const chooseView = (next: InspectView): void => {
    next.onChoose?.(shell);
    store.setState({ view: next });
    openPanel(next.panels?.[0] ?? 'inspect');
  };
  return {
    tabs: TABS.filter((one) => !isOpening || one.inOpening || one === tab),
    tab,
    views,
    view,
    viewKey: VIEWS.indexOf(view),
    chooseView,
    chooseTab: (next: InspectTab) => chooseView(next.views[0]),
  };
}
