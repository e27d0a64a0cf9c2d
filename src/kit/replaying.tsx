import { useShallow } from 'zustand/shallow';
import { useActions, useApp, useMessages } from './context.ts';
import { inOpening } from '../app/player/guided.ts';
import './replay.css';

export function Replaying() {
  const words = useMessages();
  const actions = useActions();
  const [replaying, reached, to] = useApp(
    useShallow((state) => [
      !inOpening(state) && state.simulatedUntil > 0 ? state.seekStatus : null,
      state.simulatedUntil,
      state.playhead,
    ]),
  );
  if (replaying === null) return null;
  const progressText = words.free.replayed({ reached: Math.min(reached, to), to });
  return (
    <div className="replay">
      <p>
        <b>{progressText}</b> <small>{replaying !== 'blank' && words.free.stillBefore}</small>
      </p>
      {replaying !== 'bound' && (
        <button type="button" className="replay-stop" onClick={actions.cancelLoad}>
          {words.buttons.giveUp}
        </button>
      )}
      <progress aria-label={progressText} max={to} value={reached} />
    </div>
  );
}
