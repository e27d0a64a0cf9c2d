/** Measures the smallest change of layout, and shows its price. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import {
  LAYOUT_CHANGE_RUNS,
  HOURS_A_YEAR,
  familyStatusOf,
  layoutChangeOf,
  levelToChange,
  planLayoutChange,
  type GridCells,
} from '../../engine/internal.ts';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { layoutChangeText } from '../../formats/report/decision/layout-change.ts';
import type { MeasuredGrid } from '../../formats/report/decision/text.ts';
import { changeSurvivalRuns, draft, layoutChangeRuns, playableRuns } from './jobs.ts';
import { DecisionField } from './number-field.tsx';

/** Returns `grid`, with its change of layout once that is measured. Those runs stop and resume with the grid's. */
export function useLayoutChange(grid: MeasuredGrid | null): MeasuredGrid | null {
  const decision = grid?.plan.decision;
  const level = grid && levelToChange(grid.plan.decision, grid.recommendation);
  const wanted = useMemo(
    () => decision && level && planLayoutChange(decision, level),
    [decision, level],
  );
  const isStopped = useStore(playableRuns.store, ({ status }) => status === 'stopped');
  useEffect(() => {
    const jobs = [changeSurvivalRuns, layoutChangeRuns];
    if (wanted && !isStopped) for (const job of jobs) job.measure(wanted);
    return () => jobs.forEach((job) => job.stop());
  }, [wanted, isStopped]);
  const { plan, cells, runsPerCell } = useStore(layoutChangeRuns.store);
  const table = useStore(changeSurvivalRuns.store, (now) =>
    now.plan === wanted && now.status === 'done' ? now.tables[0] : null,
  );
  return useMemo(
    () =>
      grid && plan && table && plan === wanted && runsPerCell === LAYOUT_CHANGE_RUNS
        ? { ...grid, change: layoutChangeOf(grid, plan, (cells as GridCells)[0]!, table) }
        : grid,
    [grid, plan, wanted, cells, table, runsPerCell],
  );
}

export function LayoutChangeSection(props: {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid;
}) {
  const { text, results } = props;
  const hours = useStore(draft.store, ({ file }) => file.hours);
  const extra = layoutChangeText(text, results);
  const isPriced =
    familyStatusOf(results.recommendation.chosen?.survival ?? [], 'site') === 'missed';
  if (!extra && !isPriced) return null;
  return (
    <section className="decide-extra" aria-label={text.extra.title}>
      <h3>{text.extra.title}</h3>
      {extra && <p>{extra.result}</p>}
      {extra && <p className="second">{extra.note}</p>}
      {/* It stays while the change is measured again, so that typing in it does not lose the focus. */}
      {isPriced && (
        <DecisionField
          text={text}
          label={text.extra.lostHours}
          hint={text.rupees.assumed}
          value={hours.lost}
          range={[0, HOURS_A_YEAR]}
          onChange={(lost) => draft.edit({ hours: { ...hours, lost } })}
        />
      )}
    </section>
  );
}
