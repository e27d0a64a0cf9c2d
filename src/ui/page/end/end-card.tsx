/**
 * The end card: one sentence, four doors, one link. The evidence stays readable beside it. A room is
 * shown already: there the link is the first door.
 */
import { useEffect, useRef, useState } from 'react';
import { Drawn } from '../../base/icons/drawn.tsx';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { enterRoom } from '../../panels/room/room.ts';
import './end-card.css';

export function EndCard() {
  const shown = useApp((state) => state.beat === 'end' && state.moment === null);
  return shown ? <Card /> : null;
}

function Card() {
  const words = useWords();
  const actions = useActions();
  const shell = useShell();
  // A hall is shown a big screen; whoever holds a phone is alone with it.
  const [alone] = useState(() => !matchMedia('(min-width: 56.25em)').matches);
  const room = useScreen((state) => state.room);
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus({ preventScroll: true }), []);
  const leaveFor = (panel: 'editor' | 'systems' | 'learn') => () => {
    actions.skipOpening();
    actions.openPanel(panel);
  };
  return (
    <>
      <div className="veil" />
      <dialog open className="end-card" aria-labelledby="end-sentence">
        <header>
          <span>{words.app.name}</span>
          <span lang="hi">
            <Drawn text={words.app.otherName} />
          </span>
        </header>
        <div className="end-inside">
          <p id="end-sentence">
            {words.opening.end} <em>{words.opening.endNot}</em>
          </p>
          <div className="doors">
            <button
              ref={alone ? null : first}
              type="button"
              className={alone ? 'button quiet' : 'button'}
              onClick={room ? actions.skipOpening : () => enterRoom(shell)}
            >
              {room ? words.doors.free : words.doors.room}
            </button>
            <button
              ref={alone ? first : null}
              type="button"
              className={alone ? 'button' : 'button quiet'}
              onClick={leaveFor('learn')}
            >
              {words.doors.learn}
            </button>
            <button type="button" className="button quiet" onClick={leaveFor('systems')}>
              {words.doors.systems}
            </button>
            <button type="button" className="button quiet" onClick={leaveFor('editor')}>
              {words.doors.own}
            </button>
          </div>
          {!room && (
            <button type="button" className="free-play" onClick={actions.skipOpening}>
              {words.doors.free}
            </button>
          )}
        </div>
      </dialog>
    </>
  );
}
