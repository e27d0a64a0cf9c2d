/** The entry that a term opens. It lies over the page and any panel, which stay as they are; time holds. */
import { useEffect, useRef } from 'react';
import { loadGlossary } from '../../../words/load-glossary.ts';
import type { WordsLanguage } from '../../../words/load.ts';
import { enter, leave } from '../../base/back.ts';
import { useShell } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { Entry, Name } from './entry.tsx';
import type { EntryProps } from './entry.tsx';

export const withWords = async (language: WordsLanguage) => ({
  TermDialog,
  says: await loadGlossary(language),
});

function TermDialog({ says, term }: EntryProps) {
  const { app, screen, words } = useShell();
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = `term-${term}`;
  const close = (): void => screen.setState({ term: null });
  useEffect(() => {
    const opener = document.activeElement;
    const dismiss = (): void => screen.setState({ term: null });
    // No key reaches the page's shortcuts, a lesson or the panel below.
    const onKeyDown = (event: KeyboardEvent): void => {
      event.stopPropagation();
      if (event.key !== 'Escape') return;
      event.preventDefault();
      dismiss();
    };
    if (!dialog.current?.open) dialog.current?.showModal();
    app.actions.holdFor(true);
    enter('term', { close: dismiss });
    addEventListener('keydown', onKeyDown, true);
    return () => {
      removeEventListener('keydown', onKeyDown, true);
      leave('term');
      app.actions.holdFor(false);
      if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    };
  }, [app, screen]);
  // A term in the definition replaces the entry, and takes the focused link with it.
  useEffect(() => document.getElementById(heading)?.focus(), [heading]);
  return (
    // A click on the backdrop lands on the dialog itself.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <dialog
      ref={dialog}
      className="term-dialog"
      aria-labelledby={heading}
      onClose={close}
      onClick={({ target }) => target === dialog.current && close()}
    >
      <div key={term}>
        <header role="none">
          <h2 id={heading} tabIndex={-1}>
            <Name says={says} term={term} />
          </h2>
          <button type="button" className="tool" aria-label={words.buttons.close} onClick={close}>
            <ToolIcon kind="close" />
          </button>
        </header>
        <Entry says={says} term={term} />
        <button
          type="button"
          className="link"
          onClick={() => {
            app.actions.openPanel('glossary');
            close();
          }}
        >
          {says.all}
        </button>
      </div>
    </dialog>
  );
}
