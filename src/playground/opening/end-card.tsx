import { useEffect, useRef } from 'react';
import { TextWithHindiOutlines } from '../../ui/kit/icons/drawn.tsx';
import { useApp, useScreen, useShell, useMessages } from '../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../ui/kit/terms.tsx';
import { inOpening, isScriptOver } from '../../app/player/guided.ts';
import { OPENING_FINISHED_MARK, writeProgressMark } from '../../app/persistence/marks.ts';
import { hasPanel } from '../../app/state/panels.ts';
import type { App } from '../../app/state/app.ts';
import { TRAFFIC_CROWDS, isSameRun, trafficLevelOf } from '../../engine/internal.ts';
import './end-card.css';

/**
 * Shows the closing card of the opening (the guided first-visit introduction) once its script is
 * over.
 */
export function EndCard() {
  const shown = useApp(
    (state) => inOpening(state) && isScriptOver(state) && state.violationMoment === null,
  );
  return shown ? <Card /> : null;
}

/**
 * Introduces the relatives and their wallet, if the run after the opening is a new one that has them.
 * Waits for the worker to switch runs before deciding.
 */
function announceRelatives(store: App['store']): void {
  const stop = store.subscribe(({ run }, before) => {
    if (isSameRun(run, before.run)) return;
    stop();
    if (trafficLevelOf(run) !== 'relatives' || run.interventions.length > 0) return;
    const { size, balance } = TRAFFIC_CROWDS.relatives;
    store.setState({ notice: { key: 'relativesArrive', parameters: { size, balance } } });
  });
}

function Card() {
  const words = useMessages();
  const { actions, storage, store } = useShell().app;
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus({ preventScroll: true }), []);
  useEffect(() => writeProgressMark(storage, OPENING_FINISHED_MARK), [storage]);
  const exits =
    !isPresenterView && hasPanel('learn')
      ? (['free', 'learn', 'cap'] as const)
      : (['free'] as const);
  const leaveFor = (exit: (typeof exits)[number]) => () => {
    if (exit === 'free') announceRelatives(store);
    actions.skipOpening();
    if (exit !== 'free') actions.openPanel(exit);
  };
  return linkGlossaryTerms(
    <>
      <div className="veil" />
      <dialog open className="end-card" aria-labelledby="end-sentence">
        {/* Without role="none", a header inside a dialog counts as a second banner landmark. */}
        <header role="none">
          <span>{words.app.name}</span>
          <span lang="hi">
            <TextWithHindiOutlines text={words.app.otherName} />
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
            {exits.map((door, index) => (
              <button
                key={door}
                ref={index === 0 ? first : null}
                type="button"
                className={index === 0 ? 'button' : 'button quiet'}
                onClick={leaveFor(door)}
              >
                {words.doors[door]}
              </button>
            ))}
          </div>
        </div>
      </dialog>
    </>,
  );
}
