/** Measures the recommended level with one more data centre, and offers to add it. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import {
  EXTRA_SITE_RUNS,
  extraSiteOf,
  planExtraSite,
  type GridCells,
} from '../../engine/internal.ts';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { extraSiteText } from '../../formats/report/decision/site-loss.ts';
import type { MeasuredGrid } from '../../formats/report/decision/text.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { draft, extraSiteRuns, playableRuns } from './jobs.ts';

/** Returns `grid`, with its extra site once that is measured. Those runs stop and resume with the grid's. */
export function useExtraSite(grid: MeasuredGrid | null): MeasuredGrid | null {
  const [decision, level] = [grid?.plan.decision, grid?.recommendation.chosen?.level];
  const wanted = useMemo(
    () => decision && level && planExtraSite(decision, level),
    [decision, level],
  );
  const isStopped = useStore(playableRuns.store, ({ status }) => status === 'stopped');
  useEffect(() => {
    if (wanted && !isStopped) extraSiteRuns.measure(wanted);
    return extraSiteRuns.stop;
  }, [wanted, isStopped]);
  const { plan, cells, runsPerCell } = useStore(extraSiteRuns.store);
  return useMemo(
    () =>
      grid && plan && plan === wanted && runsPerCell === EXTRA_SITE_RUNS
        ? { ...grid, extraSite: extraSiteOf(grid, plan, (cells as GridCells)[0]!) }
        : grid,
    [grid, plan, wanted, cells, runsPerCell],
  );
}

export function ExtraSiteSection(props: {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid;
}) {
  const { text, results } = props;
  const extra = extraSiteText(text, results);
  return (
    extra && (
      <section className="decide-extra" aria-label={text.extra.title}>
        <div className="decide-heading">
          <h3>{text.extra.title}</h3>
          <QuietButton onClick={() => draft.addWitness(results.extraSite!.plan.decision)}>
            {text.extra.add}
          </QuietButton>
        </div>
        <p>{extra.result}</p>
        <p className="second">{extra.note}</p>
      </section>
    )
  );
}
