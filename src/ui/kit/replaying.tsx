import { useShallow } from 'zustand/shallow';
import { useActions, useApp, useMessages } from './context.ts';
import { inOpening } from '../../app/player/guided.ts';
import './replay.css';

/**
 * Shows a progress bar while the worker simulates up to the playhead. Renders nothing at other
 * times.
 */
export function SeekProgress() {
  const words = useMessages();
  const actions = useActions();
  const [replaying, reached, targetTime] = useApp(
    useShallow((state) => [
      !inOpening(state) && state.simulatedUntil > 0 ? state.seekStatus : null,
      state.simulatedUntil,
      state.playhead,
    ]),
  );
  if (replaying === null) return null;
  const progressText = words.free.replayed({
    reachedTime: Math.min(reached, targetTime),
    targetTime,
  });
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
      <progress aria-label={progressText} max={targetTime} value={reached} />
    </div>
  );
}
