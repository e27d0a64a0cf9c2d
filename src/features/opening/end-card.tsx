import { useEffect, useRef } from 'react';
import { DrawnText } from '../../kit/icons/drawn.tsx';
import { useActions, useApp, useScreen, useMessages } from '../../kit/context.ts';
import { linkTerms } from '../../kit/terms.tsx';
import { inOpening, isScriptOver } from '../../app/player/guided.ts';
import { hasPanel } from '../../app/state/panels.ts';
import './end-card.css';

export function EndCard() {
  const shown = useApp(
    (state) => inOpening(state) && isScriptOver(state) && state.violationMoment === null,
  );
  return shown ? <Card /> : null;
}

function Card() {
  const words = useMessages();
  const actions = useActions();
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus({ preventScroll: true }), []);
  const leaveFor = (panel: 'editor' | 'systems' | 'learn') => () => {
    actions.skipOpening();
    actions.openPanel(panel);
  };
  return linkTerms(
    <>
      <div className="veil" />
      <dialog open className="end-card" aria-labelledby="end-sentence">
        {/* Without role="none", a header inside a dialog counts as a second banner landmark. */}
        <header role="none">
          <span>{words.app.name}</span>
          <span lang="hi">
            <DrawnText text={words.app.otherName} />
          </span>
        </header>
        <div className="end-inside">
          <p id="end-sentence">
            {words.opening.end} <em>{words.opening.endNot}</em>
          </p>
          <dl className="end-letters">
            {words.opening.letters.map(({ term, gloss }) => (
              <div key={term}>
                <dt lang="en" data-letter={term[0]}>
                  {term}
                </dt>
                <dd>{gloss}</dd>
              </div>
            ))}
          </dl>
          <div className="doors">
            <button ref={first} type="button" className="button" onClick={actions.skipOpening}>
              {words.doors.free}
            </button>
            {!isPresenterView && (
              <>
                {(['learn', 'systems', 'editor'] as const).filter(hasPanel).map((page) => (
                  <button
                    key={page}
                    type="button"
                    className="button quiet"
                    onClick={leaveFor(page)}
                  >
                    {words.doors[page === 'editor' ? 'own' : page]}
                  </button>
                ))}
                <button
                  type="button"
                  className="button quiet"
                  onClick={() => actions.openPanel('teach')}
                >
                  {words.doors.present}
                </button>
              </>
            )}
          </div>
        </div>
      </dialog>
    </>,
  );
}
