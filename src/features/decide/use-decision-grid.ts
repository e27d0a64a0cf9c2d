import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { DEFAULT_DECISION, planGrid, recommend } from '../../engine/internal.ts';
import type { DecisionFile, GridCells, GridPlan } from '../../engine/internal.ts';
import type { MeasuredGrid } from '../../formats/report/decision/text.ts';
import { encodeDecision, resolveDecision } from './state/decision-draft.ts';
import type { Draft } from './state/decision-draft.ts';
import { decisionStorageOf } from './state/decision-storage.ts';
import type { App } from '../../app/state/app.ts';
import { addressOf } from '../../app/state/destinations.ts';
import { useLayoutChange } from './layout-change.tsx';
import { draft, playableRuns, survivalRuns } from './jobs.ts';

/** Debounce in ms between the last keystroke and restarting the simulations. */
const TYPING_PAUSE = 400;

/** Fills the decision form from the URL's query string, or else with the user's last decision. */
export function openAddressed(app: App): void {
  decisionStorageOf(app, draft);
  const value = new URLSearchParams(location.search).get(addressOf('decide'));
  if (value && value !== encodeDecision(draft.store.getState().file)) draft.readLink(value);
}

/** Returns the form's inputs once the user stops typing. Also saves them in the URL, so that they survive a reload. */
function useSettledFile(file: DecisionFile): DecisionFile {
  const [settled, setSettled] = useState(file);
  useEffect(() => {
    const timer = setTimeout(() => {
      setSettled(file);
      const address = new URL(location.href);
      if (file === DEFAULT_DECISION || !address.searchParams.has(addressOf('decide'))) return;
      address.searchParams.set(addressOf('decide'), encodeDecision(file));
      history.replaceState(history.state, '', address);
    }, TYPING_PAUSE);
    return () => clearTimeout(timer);
  }, [file]);
  return settled;
}

export function measure(plan: GridPlan): void {
  playableRuns.prepare(plan);
  // The first table gets every core.
  survivalRuns.measure(plan, () => playableRuns.measure(plan));
}

export function stopMeasuring(): void {
  survivalRuns.stop();
  playableRuns.stop();
}

/** While mounted, runs the simulations that fill the results grid for the form's current inputs. */
export function useDecisionGrid(typed: DecisionFile, unread: Draft['problem']) {
  const file = useSettledFile(typed);
  const resolved = useMemo(() => resolveDecision(file), [file]);
  const problem = unread ?? (resolved.ok ? null : resolved.problem);
  const wanted = useMemo(
    () => (resolved.ok && !unread ? planGrid(resolved.value.decision) : null),
    [resolved, unread],
  );
  useEffect(() => {
    if (wanted) measure(wanted);
    return stopMeasuring;
  }, [wanted]);
  const { plan: measured, cells, runsPerCell } = useStore(playableRuns.store);
  const plan = problem ? null : measured;
  const tables = useStore(survivalRuns.store, (now) =>
    now.plan === plan && now.status === 'done' ? now.tables : null,
  );
  const outcome = useMemo((): MeasuredGrid | null => {
    const all = cells as GridCells;
    return plan && tables && runsPerCell > 0
      ? { plan, cells: all, runs: runsPerCell, recommendation: recommend(plan, all, tables) }
      : null;
  }, [plan, cells, tables, runsPerCell]);
  return { file, resolved, problem, plan, outcome: useLayoutChange(outcome) };
}
