import { useShallow } from 'zustand/shallow';
import { useActions, useApp, useMessages } from '../../ui/kit/context.ts';

/** Shows how far a compared run has been simulated, with a button that cancels the loading. */
export function ComparisonProgress({ name }: { readonly name?: string | undefined }) {
  const words = useMessages();
  const actions = useActions();
  const [reached, targetTime] = useApp(
    useShallow((state) => [state.simulatedUntil, state.playhead]),
  );
  const progressText = words.free.replayed({
    reachedTime: Math.min(reached, targetTime),
    targetTime,
  });
  return (
    <div className="lane-end lane-working">
      <span>
        {name !== undefined && <b>{name}: </b>}
        {progressText}
        <progress aria-label={progressText} max={targetTime} value={reached} />
      </span>
      <button type="button" className="replay-stop" onClick={actions.cancelLoad}>
        {words.buttons.giveUp}
      </button>
    </div>
  );
}
