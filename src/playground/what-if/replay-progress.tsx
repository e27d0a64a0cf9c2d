import type { ReplayResults } from './use-replays.ts';
import { useTunableWords } from './words.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

/**
 * Shows the progress of the background replays. It keeps its height when they are done, so that the
 * content below does not move.
 */
export function ReplayProgress({ progress, hasFailed }: Omit<ReplayResults<unknown>, 'rows'>) {
  const { whatIf } = useTunableWords();
  if (hasFailed) return <p role="alert">{whatIf.failed}</p>;
  return (
    <div className="what-if-progress">
      {progress < 1 ? (
        <progress aria-label={whatIf.replaying} value={progress} />
      ) : (
        <span className="sr-only" {...ANNOUNCED_PROPS}>
          {whatIf.replayed}
        </span>
      )}
    </div>
  );
}
