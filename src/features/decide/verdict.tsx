import { useMemo } from 'react';
import { useStore } from 'zustand';
import { DECISION_RUNS, DEFAULT_GOAL, FAILURE_FAMILIES } from '../../engine/internal.ts';
import type { GridPlan } from '../../engine/internal.ts';
import { decisionSummary, survivalWordingOf } from '../../formats/report/decision/summary.ts';
import { decisionLevelName } from '../../formats/report/decision/text.ts';
import type { MeasuredGrid } from '../../formats/report/decision/text.ts';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { GridProgress } from '../../views/grid/grid.tsx';
import type { GridMessages } from '../../views/grid/text/en.ts';
import { GoalSelect, Survival } from '../../views/survival/survival.tsx';
import { draft, playableRuns, survivalRuns } from './jobs.ts';
import { measure, stopMeasuring } from './use-decision-grid.ts';

/** Until a level is chosen, it shows the first level's table as its rows arrive. */
export function Verdict(props: {
  readonly text: DecideMessages;
  readonly gridText: GridMessages;
  readonly plan: GridPlan;
  readonly results: MeasuredGrid | null;
}) {
  const { text, gridText, plan, results } = props;
  const grid = useStore(playableRuns.store);
  const { tables, status } = useStore(survivalRuns.store);
  const goal = useStore(draft.store, ({ file }) => file.survive ?? DEFAULT_GOAL);
  const statuses = [grid.status, status];
  const isRunning = statuses.includes('running');
  const advice = useMemo(() => results && decisionSummary(text, results), [text, results]);
  const summary = advice ?? {
    wording: survivalWordingOf(text, plan),
    headline: isRunning ? text.verdict.measuring : text.verdict.stopped,
    reason: '',
    change: '',
    title: text.survival.titleOf({ level: decisionLevelName(text, plan.rows[0]!.level) }),
    goal,
    table: tables[0] ?? [],
  };
  const change = results?.change;
  return (
    <>
      <Survival
        label={text.verdict.label}
        summary={summary}
        onApply={change?.isCure ? () => draft.applyChange(change.plan.decision) : null}
      />
      <div className="survival-controls">
        <GoalSelect
          text={text.survival}
          goal={goal}
          onChange={(survive) => draft.edit({ survive })}
        />
        <GridProgress
          text={gridText}
          doneCount={grid.doneCount + tables.flat().length}
          totalCount={
            plan.rows.length * (DECISION_RUNS * plan.columns.length + FAILURE_FAMILIES.length)
          }
          running={isRunning}
          onStop={stopMeasuring}
          onStart={() => measure(plan)}
        />
        <QuietButton disabled={!results} onClick={() => print()}>
          {text.take.print}
        </QuietButton>
      </div>
      {statuses.includes('failed') && <p role="alert">{gridText.broke}</p>}
    </>
  );
}
