/** The dialog for a clicked glossary term. It opens over the page and any panel, and pauses simulated time. */
import { useEffect, useRef, useEffectEvent } from 'react';
import { loadGlossaryText } from './text/load.ts';
import type { Language } from '../../../ui/text/load.ts';
import { enterOverlay, leaveOverlay } from '../../../ui/kit/back.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { LinkButton, ToolButton } from '../../../ui/kit/buttons.tsx';
import { usePopupDismissal } from '../../../ui/kit/popup/use-popup.ts';
import { GlossaryEntry, GlossaryTermName } from './entry.tsx';
import type { GlossaryEntryProps } from './entry.tsx';

export const loadTermDialog = async (language: Language) => ({
  TermDialog,
  text: await loadGlossaryText(language),
});

function TermDialog({ text, term }: GlossaryEntryProps) {
  const { app, screen, words } = useShell();
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = `term-${term}`;
  const onClose = (): void => screen.setState({ glossaryTerm: null });
  const close = usePopupDismissal(dialog, { onClose });
  const onBack = useEffectEvent(close);
  useEffect(() => {
    // Stop all keys from reaching the page's shortcuts, a lesson or the panel underneath.
    const onKeyDown = (event: KeyboardEvent): void => event.stopPropagation();
    if (!dialog.current?.open) dialog.current?.showModal();
    app.actions.suspendPlayback(true);
    enterOverlay('term', { close: () => onBack() });
    addEventListener('keydown', onKeyDown, true);
    return () => {
      removeEventListener('keydown', onKeyDown, true);
      leaveOverlay('term');
      app.actions.suspendPlayback(false);
    };
  }, [app]);
  // Focus the heading whenever the entry changes. Clicking a linked term opens another entry, which
  // removes the link that had the focus.
  useEffect(() => document.getElementById(heading)?.focus(), [heading]);
  return (
    // The click handler only closes the dialog on a backdrop click, whose target is the dialog element.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <dialog
      ref={dialog}
      className="term-dialog"
      aria-labelledby={heading}
      onClose={onClose}
      onClick={({ target }) => target === dialog.current && close()}
    >
      <div key={term}>
        <header role="none">
          <h2 id={heading} tabIndex={-1}>
            <GlossaryTermName text={text} term={term} />
          </h2>
          <ToolButton aria-label={words.buttons.close} onClick={close}>
            <ToolIcon kind="close" />
          </ToolButton>
        </header>
        <GlossaryEntry text={text} term={term} />
        <LinkButton
          onClick={() => {
            app.actions.openPanel('glossary');
            close();
          }}
        >
          {text.all}
        </LinkButton>
      </div>
    </dialog>
  );
}
