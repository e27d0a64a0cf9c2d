import { placeName } from '../../../ui/text/names.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import { loadSafeguardMessages } from './text/load.ts';
import './at-work.css';

/**
 * Extends the caption with a sentence about what a safeguard has just done. Clicking the sentence
 * opens the Safeguards tab.
 */
export function SafeguardActivityNote() {
  const { app, words } = useShell();
  const text = useLazy(loadSafeguardMessages);
  const sentence = useApp(
    ({ summary: { safeguard } }) =>
      safeguard && text?.atWork[safeguard.id]({ place: placeName(words, safeguard.host) }),
  );
  if (!sentence) return null;
  return (
    <>
      {' '}
      <button
        type="button"
        className="safeguard-at-work"
        onClick={() => app.actions.openPanel('safeguards')}
      >
        {sentence}
      </button>
    </>
  );
}
