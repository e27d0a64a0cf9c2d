/**
 * The one panel: a native dialog over the right column (a sheet on phones). A new one replaces it.
 * A modeless one leaves the map and the bar to the hands: it is read while the run goes on.
 */
import { use, useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { isModeless, isOfOneRun, panelOf } from '../../../store/state/panels.ts';
import { loadLaneWords } from '../../../words/load-lanes.ts';
import { ToolIcon } from '../icons/icons.tsx';
import { Replaying } from '../replaying.tsx';
import { useActions, useApp, useShell, useWords } from '../context.ts';
import { useRunName } from '../controls.ts';
import { useLate } from '../late.ts';
import { linkTerms } from '../terms.tsx';
import { PanelBefore } from './before.ts';
import { useBack } from './use-back.ts';
import { useCover } from './use-cover.ts';
import './panel.css';

export function Panel(props: {
  readonly title: string;
  readonly children: ReactNode;
  readonly back?: boolean;
}) {
  const words = useWords();
  const actions = useActions();
  const dialog = useRef<HTMLDialogElement>(null);
  const panel = useApp((state) => state.panel);
  // As it opened: it goes a moment after it was closed.
  const [modeless] = useState(() => isModeless(panel));
  const { runIndex, screen } = useShell();
  const headless = useApp((state) => state.embedded) || screen.getState().room;
  // A compared system's panel stands within the stage, which therefore cannot be made inert for it.
  const [modal] = useState(() => !modeless && (headless || runIndex !== undefined));
  const covers = !modeless && !modal;
  const { before, left } = use(PanelBefore);
  const back = before.at(-1);
  useEffect(() => {
    if (dialog.current?.open) return;
    if (modal) dialog.current?.showModal();
    else dialog.current?.show();
    // Back in a list, it goes on from the row that led away.
    const rows = left && `[data-panel=${left}], [data-panel=${panelOf(left)}]`;
    if (rows) dialog.current?.querySelector<HTMLElement>(rows)?.focus();
  }, [modal, left]);
  useCover(covers);
  useBack();
  const close = () => actions.openPanel(null);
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
      // Escape elsewhere on the page is not meant for a modeless panel.
      onKeyDown={(event) => {
        if (modeless && event.key === 'Escape') close();
      }}
    >
      <div className="panel-inside">
        {/* Within a dialog it would count as a second banner of the page. */}
        <header role="none">
          <h2 id="panel-title">
            {props.title}
            <Whose />
          </h2>
          {back && (
            <button type="button" className="link" onClick={() => actions.openPanel(back)}>
              {words.buttons.back}
            </button>
          )}
          <button type="button" className="tool" aria-label={words.buttons.close} onClick={close}>
            <ToolIcon kind="close" />
          </button>
        </header>
        <Replaying />
        {linkTerms(props.children)}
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

/** Beside others a panel says whose it is: several may have one rule. */
function Whose() {
  const beside = useApp(({ lanes, panel }) => lanes.length > 0 && isOfOneRun(panel));
  const { runIndex: n = 1 } = useShell();
  const of = useApp(({ lanes }) => lanes.length + 1);
  const says = useLate(beside ? loadLaneWords : null);
  return (
    beside && (
      <small>
        {says && `${says.system({ n, of })}: `}
        <RunName />
      </small>
    )
  );
}

function RunName() {
  return useRunName().name;
}
