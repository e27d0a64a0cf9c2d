import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { RunLatency, RunRows } from '../../screen/dashboard/dashboard.tsx';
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

/** The window that a run's figures count, and its latency. */
export function WindowLine({ text, index, showsRunName = false }: ComparisonResultProps) {
  const words = useMessages();
  const { openRequests } = useActions();
  const { name } = useRunName();
  const label = useApp(({ summary, showWholeRun, seekStatus }) =>
    seekStatus === 'blank'
      ? null
      : windowLabel(words, outcomesIn(summary, showWholeRun).window, showWholeRun),
  );
  return (
    <div className="lane-line">
      {label !== null && (
        <>
          <button
            type="button"
            className="lane-window"
            title={text.requestsOf({ systemNumber: index + 1 })}
            onClick={() => openRequests({ figure: 'availability' })}
          >
            {showsRunName && <b>{name} </b>}
            <span>{label}</span>
            <ToolIcon kind="onward" />
          </button>
          <RunLatency text={text.rows} runName={`${index + 1}, ${name}`} />
        </>
      )}
    </div>
  );
}

/** Availability and consistency, as in the playground's column, for one of the compared runs. */
export function ComparisonResult(props: ComparisonResultProps) {
  const { text, index, showsRunName = false } = props;
  const words = useMessages();
  const { name } = useRunName();
  const isLoading = useApp(({ seekStatus }) => seekStatus === 'blank');
  const overwritten = useApp((state) => outcomesIn(state.summary, state.showWholeRun).overwritten);
  return (
    <div className="lane-result">
      {isLoading ? (
        <ComparisonProgress name={showsRunName ? name : undefined} />
      ) : (
        <>
          {showsRunName && <WindowLine {...props} />}
          <div className="lane-rows">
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
