import { sum } from 'd3-array';
import { useCallback } from 'react';
import { FAULT_SEARCH_RUN_COUNT, FAULT_SEARCH_GOALS, MIN_OUTAGE_MICROS } from '../../model.ts';
import type { Run } from '../../../engine/internal.ts';
import type { TaskResultRequester, SurvivalTable } from '../../model.ts';
import { duration } from '../../../ui/text/format.ts';
import { faultSearchLines } from '../../reports/operate/wording.ts';
import { useActions } from '../../../ui/kit/context.ts';
import { MeasurementProgress } from '../progress.tsx';
import { createMeasurementCache, useMeasurement } from '../use-measurement.ts';
import { OpenOnMapButton } from './parts.tsx';
import type { OperateViewProps } from './parts.tsx';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

const cache = createMeasurementCache(FAULT_SEARCH_GOALS.length);
const UNTRIED = { runsTried: 0, counterexample: null, isOver: false };

/**
 * Searches for a run that makes the system fail in each of several ways, and shows the
 * counterexamples that it finds.
 */
export function FailureSearchView(
  props: OperateViewProps & { readonly run: Run; readonly table: SurvivalTable },
) {
  const { wording, run, table } = props;
  const { break: text } = wording.messages;
  const { openPanel } = useActions();
  const measure = useCallback(
    (need: TaskResultRequester) => {
      const questions = FAULT_SEARCH_GOALS.map((goal) => ({
        run,
        goal,
        maxRuns: FAULT_SEARCH_RUN_COUNT,
        table,
      }));
      return need('break', questions, 1).map((results) => results?.[0] ?? UNTRIED);
    },
    [run, table],
  );
  const { value: goals, progress: search } = useMeasurement(cache, measure);
  const done = sum(goals, ({ runsTried, isOver }) => (isOver ? FAULT_SEARCH_RUN_COUNT : runsTried));
  return (
    <>
      <p className="second">{text.lead}</p>
      <MeasurementProgress
        {...search}
        doneCount={done}
        totalCount={FAULT_SEARCH_GOALS.length * FAULT_SEARCH_RUN_COUNT}
      />
      {goals.map((progress, at) => {
        const goal = FAULT_SEARCH_GOALS[at]!;
        const { counterexample, isOver } = progress;
        const [headline, ...details] = faultSearchLines(wording, goal, progress);
        return (
          <section key={goal}>
            <h3>
              {text.goals[goal]}{' '}
              {goal === 'outage' && (
                <small>({text.outageMeans({ durationText: duration(MIN_OUTAGE_MICROS) })})</small>
              )}
            </h3>
            {/* Screen readers announce only the final result, not each run's progress. */}
            {!isOver && <p>{headline}</p>}
            <output {...ANNOUNCED_PROPS}>{isOver && headline}</output>
            {counterexample && (
              <>
                <ul>
                  {details.map((line) => (
                    <li key={line}>{line}</li>
                  ))}
                </ul>
                <OpenOnMapButton
                  wording={wording}
                  description={text.goals[goal]}
                  run={counterexample.run}
                  at={counterexample.showAt}
                  onOpen={() => openPanel(null)}
                />
              </>
            )}
          </section>
        );
      })}
    </>
  );
}
