/** The one sentence in large type. A live region with a fixed block, so that nothing below moves. */
import { useShallow } from 'zustand/shallow';
import { useApp, useScreen, useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import { captionText, plain } from '../../told/caption-text.ts';
import { useFlowCaption } from './use-flow-caption.ts';
import './caption.css';

/** Letters that fit on two lines of a wide screen's caption. */
const LONG = 85;

/** No line begins with an amount torn from its verb. */
const unbroken = (sentence: string): string => sentence.replaceAll(' ₹', '\u00a0₹');

export function Caption() {
  const { words } = useShell();
  const ofFlow = useFlowCaption();
  const told = useScreen((state) => state.told);
  const button = useScreen((state) => state.captionButton);
  const text = useApp(
    useShallow((state) => {
      const said = told ?? ofFlow;
      return said ? plain(said) : captionText(words, state);
    }),
  );
  const opening = useApp((state) => state.beat !== null);
  // In free play the column is full: a long sentence is set smaller, not on a third line.
  const long = !opening && text.main.length > LONG;
  return (
    <p
      className="caption"
      data-long={long}
      data-told={opening && told !== null}
      aria-live="polite"
      aria-atomic="true"
    >
      <span>
        {linkTerms(unbroken(text.main))}
        {text.aside !== null && <small className="caption-aside"> {linkTerms(text.aside)}</small>}
      </span>
      {text.small !== null && <small>{linkTerms(text.small)}</small>}
      {button && (
        <button
          type="button"
          className="button caption-button"
          aria-label={button.name}
          onClick={button.press}
        >
          {button.label}
        </button>
      )}
    </p>
  );
}
