import { useEffect, useId, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Tabs } from '../../ui/kit/tabs.tsx';
import { loadInspectText } from './text/load.ts';
import { ToggleButton, ToolButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { usePanelHistory } from '../../ui/kit/panel/use-back.ts';
import { useBreakpoint } from '../../ui/kit/use-breakpoint.ts';
import { InspectHeader } from './headline.tsx';
import { inspectStoreOf } from './state.ts';
import type { InspectViewProps } from './view-props.ts';
import { useInspectViews } from './use-views.ts';
import { whyTab } from './why/tab.ts';
import { LazyPanel } from '../../ui/kit/panel/lazy-panel.tsx';
import '../../ui/kit/panel/panel.css';
import '../../ui/kit/panel/inside.css';
import './drawer.css';

/** What the drawer needs before it can render, if it opens on its default view. */
export const DEFAULT_VIEW_LOADERS = [loadInspectText, whyTab.views[0].load];

export function InspectDrawer() {
  const text = usePanelChunk(loadInspectText);
  const { store } = useShell().app;
  const offer = useInspectViews();
  const [first] = useState({ view: offer.view, isSeeWhy: store.getState().panel === 'why' });
  // Load the first view before rendering the drawer, so that both mount together. The worker can
  // then compute the view's data while the browser lays out the page.
  const firstView = usePanelChunk(first.view.load);
  return text && firstView && <Drawer text={text} offer={offer} isSeeWhy={first.isSeeWhy} />;
}

interface DrawerProps extends InspectViewProps {
  readonly offer: ReturnType<typeof useInspectViews>;
  readonly isSeeWhy: boolean;
}

function Drawer({ text, offer, isSeeWhy }: DrawerProps) {
  const { app, language, words } = useShell();
  const id = useId();
  const { tabs, tab, views, view, viewKey, chooseTab, chooseView } = offer;
  const at = tabs.indexOf(tab);
  // `choice` says whether the drawer is expanded to fill a phone's screen. It starts as true if the
  // user opened the drawer with "See why". While it is null, the current view decides.
  const [choice, setExpanded] = useState<boolean | null>(isSeeWhy || null);
  const isExplaining = useStore(inspectStoreOf(app), (state) => state.explainedRequest !== null);
  const isExpanded = choice ?? (isExplaining || view.panels?.[0] === 'space-time');
  usePanelHistory();
  // At a high zoom level, the drawer is laid out as part of the page, below the visible area. In
  // that case, scroll it into view.
  const drawer = useRef<HTMLDialogElement>(null);
  const isInPage = useBreakpoint('tiny');
  useEffect(() => {
    if (isInPage) drawer.current?.scrollIntoView({ block: 'start' });
  }, [drawer, isInPage]);
  useEffect(() => () => inspectStoreOf(app).setState({ explainedRequest: null }), [app]);
  const close = () => app.actions.openPanel(null);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <dialog
      ref={drawer}
      open
      className="panel inspect"
      data-modeless=""
      data-expanded={isExpanded || undefined}
      aria-label={words.bar.inspect}
      onKeyDown={({ key, defaultPrevented }) => {
        if (key === 'Escape' && !defaultPrevented) close();
      }}
    >
      <InspectHeader />
      <Tabs
        className="inspect-tabs"
        label={words.bar.inspect}
        panelId={id}
        names={tabs.map((option) => option.name[language])}
        selectedIndex={at}
        onSelect={(index) => chooseTab(tabs[index]!)}
      />
      <ToolButton
        className="inspect-expand only-phone"
        aria-label={text.expand}
        aria-pressed={isExpanded}
        onClick={() => setExpanded(!isExpanded)}
      >
        <ToolIcon kind="down" />
      </ToolButton>
      <ToolButton className="inspect-close" aria-label={words.buttons.close} onClick={close}>
        <ToolIcon kind="close" />
      </ToolButton>
      <div
        key={at}
        id={id}
        className="panel-inside"
        role="tabpanel"
        aria-label={tab.name[language]}
        tabIndex={0}
      >
        {views.length > 1 && (
          <fieldset className="panel-views" aria-label={text.views}>
            {views.map((option, index) => (
              <ToggleButton
                key={index}
                aria-pressed={option === view}
                onClick={() => chooseView(option)}
              >
                {option.name?.[language]}
              </ToggleButton>
            ))}
          </fieldset>
        )}
        <LazyPanel key={viewKey} load={view.load} />
      </div>
    </dialog>
  );
}
