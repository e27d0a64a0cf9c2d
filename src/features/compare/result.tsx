import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { RunRows } from '../../screen/dashboard/dashboard.tsx';
import { useRunName } from '../../views/choices/controls.ts';
import { windowLabel } from '../../wording/outcomes.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import { RunReadings } from './readings.tsx';
import { ComparisonProgress } from './progress.tsx';

interface ComparisonResultProps {
  readonly text: CompareMessages;
  readonly index: number;
  /** True if the result is shown apart from its run's map, and so must include the run's name. */
  readonly showsRunName?: boolean;
}

/** The three rows of the playground's column, for one of the compared runs. */
export function ComparisonResult({ text, index, showsRunName = false }: ComparisonResultProps) {
  const words = useMessages();
  const { openRequests } = useActions();
  const { name } = useRunName();
  const isLoading = useApp(({ seekStatus }) => seekStatus === 'blank');
  const isWholeRun = useApp((state) => state.showWholeRun);
  const outcomes = useApp(({ summary }) => outcomesIn(summary, isWholeRun));
  const { sides, overdue, down, firstTry, overwritten } = outcomes;
  const hasMoreLines = sides.length > 2 || overdue + down > 0 || Boolean(firstTry);
  return (
    <div className="lane-result" data-tall={hasMoreLines || undefined}>
      {isLoading ? (
        <ComparisonProgress name={showsRunName ? name : undefined} />
      ) : (
        <>
          <div className="lane-rows">
            <button
              type="button"
              className="lane-window"
              title={text.requestsOf({ systemNumber: index + 1 })}
              onClick={() => openRequests({ figure: 'availability' })}
            >
              {showsRunName && <b>{name} </b>}
              <span>{windowLabel(words, outcomes.window, isWholeRun)}</span>
              <ToolIcon kind="onward" />
            </button>
            <RunRows text={text.rows} runName={`${index + 1}, ${name}`} />
          </div>
          {overwritten > 0 && (
            <p className="lane-note">{words.outcomes.count.overwritten({ count: overwritten })}</p>
          )}
          <RunReadings runName={name} />
        </>
      )}
    </div>
  );
}
