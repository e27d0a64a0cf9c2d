import { createContext, createElement, use, useEffect, useRef, useState } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { isModeless, panelContainingTab } from '../../../app/state/panels.ts';
import { ToolIcon } from '../icons/icons.tsx';
import { SeekProgress } from '../replaying.tsx';
import { useActions, useApp, useShell, useMessages } from '../context.ts';
import { Slot } from '../slot.tsx';
import { linkGlossaryTerms } from '../terms.tsx';
import { LinkButton, ToolButton } from '../buttons.tsx';
import { PanelStackContext } from './panel-stack.ts';
import { usePanelHistory } from './use-back.ts';
import { useModalPanel } from './use-cover.ts';
import './panel.css';

export interface PanelProps {
  readonly title: string;
  readonly children: ReactNode;
}

/**
 * Provides the frame component that `Panel` uses to render its title and content. Without a
 * provider, the frame is `Sheet`.
 */
export const PanelFrameContext = createContext<ComponentType<PanelProps> | null>(null);

/**
 * Renders a panel's title and content, in a dialog or in the frame that `PanelFrameContext`
 * provides.
 */
export function Panel(props: PanelProps) {
  return createElement(use(PanelFrameContext) ?? Sheet, props);
}

/** Renders a panel as a dialog over the right column, or as a bottom sheet on phones. */
function Sheet(props: PanelProps) {
  const words = useMessages();
  const actions = useActions();
  const dialog = useRef<HTMLDialogElement>(null);
  const panel = useApp((state) => state.panel);
  // Compute `modeless` only once, on mount. Closing the panel clears `panel` in the store before
  // this component unmounts, so a value computed on each render would change at that point.
  const [modeless] = useState(() => isModeless(panel));
  const { runIndex, screen } = useShell();
  const headless = useApp((state) => state.embedded) || screen.getState().isPresenterView;
  // A panel normally blocks the page by making the page's main area inert. Use a native modal
  // dialog instead in two cases:
  // - The page has no header.
  // - The panel belongs to a run in a side-by-side comparison. Such a panel is inside the main
  //   area, so it would become inert too.
  const [modal] = useState(() => !modeless && (headless || runIndex !== undefined));
  const covers = !modeless && !modal;
  const { previous, justClosed } = use(PanelStackContext);
  const back = previous.at(-1);
  useEffect(() => {
    if (dialog.current?.open) return;
    if (modal) dialog.current?.showModal();
    else dialog.current?.show();
    // If the user has just come back from another panel, focus the row that opened that panel.
    const rows =
      justClosed && `[data-panel=${justClosed}], [data-panel=${panelContainingTab(justClosed)}]`;
    if (rows) dialog.current?.querySelector<HTMLElement>(rows)?.focus();
  }, [modal, justClosed]);
  useModalPanel(covers);
  usePanelHistory();
  const page = useApp((state) => state.page);
  const close = () => actions.openPanel(page);
  const shown = (
    // A click on a modal dialog's backdrop lands on the dialog itself.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <dialog
      ref={dialog}
      className="panel"
      data-modeless={modeless ? '' : undefined}
      aria-labelledby="panel-title"
      onClose={close}
      onClick={(event) => {
        if (modal && event.target === dialog.current) close();
      }}
      onKeyDown={(event) => {
        if (modeless && event.key === 'Escape') close();
      }}
    >
      <div className="panel-inside">
        {/* Without role="none", a header inside a dialog counts as a second banner landmark. */}
        <header role="none">
          <h2 id="panel-title">
            {props.title}
            <Slot name="panelTitle" />
          </h2>
          {back && (
            <LinkButton onClick={() => actions.openPanel(back)}>{words.buttons.back}</LinkButton>
          )}
          <ToolButton aria-label={words.buttons.close} onClick={close}>
            <ToolIcon kind="close" />
          </ToolButton>
        </header>
        <SeekProgress />
        {linkGlossaryTerms(props.children)}
      </div>
    </dialog>
  );
  return (
    <>
      {covers && <div className="panel-backdrop" role="presentation" onClick={close} />}
      {shown}
    </>
  );
}
