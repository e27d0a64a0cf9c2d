/** Runs and caches the Decide panel's simulations: each consistency level under each failure, and a load test. */
import { createStore } from 'zustand/vanilla';
import {
  DECISION_RUNS,
  LAYOUT_CHANGE_RUNS,
  FIRST_LOOK_RUNS,
  gridTask,
  summariseCell,
} from '../../../engine/internal.ts';
import type { CellSummary, DecisionInput, GridPlan, LoadPoint } from '../../../engine/internal.ts';
import type { RunFigures } from '../../../engine/internal.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';

export type RunsStatus = 'running' | 'stopped' | 'done' | 'failed';

export interface GridState {
  readonly plan: GridPlan | null;
  /** Results by consistency level and failure case; null until a cell's first run finishes. */
  readonly cells: readonly (readonly (CellSummary | null)[])[];
  /** The number of runs summarised in each table cell. Stays 0 until every cell has enough for a preliminary result. */
  readonly runsPerCell: number;
  readonly doneCount: number;
  readonly status: RunsStatus;
}

/** Minimum interval between UI updates with new results, in ms. */
const SHOW_EVERY = 200;
/** The number of table rows whose results are cached. A row is one scenario at one consistency level. */
const ROWS_REMEMBERED = 24;

/** One table cell's results, indexed by seed - 1. May have gaps, as workers finish in any order. */
type Seeds = RunFigures[];

function unbroken(seeds: Seeds): number {
  let count = 0;
  while (seeds[count]) count++;
  return count;
}

export function createGridRuns(runner = createTaskRunner(), seeds = DECISION_RUNS) {
  const store = createStore<GridState>(() => ({
    plan: null,
    cells: [],
    runsPerCell: 0,
    doneCount: 0,
    status: 'stopped',
  }));
  const remembered = new Map<string, Map<string, Seeds>>();
  const summaries = new WeakMap<Seeds, CellSummary>();
  let figures: Seeds[][] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;

  const recall = ({ rows }: GridPlan): Seeds[][] =>
    rows.map(({ run, interventionsByColumn }) => {
      const key = JSON.stringify(run);
      const row = remembered.get(key) ?? new Map<string, Seeds>();
      remembered.delete(key);
      remembered.set(key, row);
      if (remembered.size > ROWS_REMEMBERED) remembered.delete(remembered.keys().next().value!);
      return interventionsByColumn.map((failure) => {
        const name = JSON.stringify(failure);
        return row.get(name) ?? row.set(name, []).get(name)!;
      });
    });

  const show = (status: RunsStatus, plan = store.getState().plan): void => {
    clearTimeout(timer);
    timer = undefined;
    const least = Math.min(...figures.flat().map(unbroken));
    // Until all runs finish, summarise only the first few, so that the recommendation does not flicker.
    const isLooking = status === 'running' && least < seeds;
    const runsPerCell = isLooking ? (least < FIRST_LOOK_RUNS ? 0 : FIRST_LOOK_RUNS) : least;
    const cells = figures.map((row) =>
      row.map((cell) => {
        const count = runsPerCell || unbroken(cell);
        if (count > 0 && summaries.get(cell)?.runs !== count)
          summaries.set(cell, summariseCell(cell.slice(0, count)));
        return summaries.get(cell) ?? null;
      }),
    );
    const doneCount = figures.flat().reduce((sum, cell) => sum + cell.filter(Boolean).length, 0);
    store.setState({
      plan,
      cells,
      runsPerCell,
      doneCount,
      status: least === seeds ? 'done' : status,
    });
  };

  const stop = (): void => {
    runner.stop();
    if (store.getState().status === 'running') show('stopped');
  };

  /** Shows what is remembered of `plan`, without starting its runs. */
  const prepare = (plan: GridPlan): void => {
    runner.stop();
    figures = recall(plan);
    show('running', plan);
  };

  const measure = (plan: GridPlan): void => {
    prepare(plan);
    const work = Array.from({ length: seeds }, (_, i) =>
      plan.rows.flatMap(({ run, interventionsByColumn }, row) => {
        const missing = interventionsByColumn.flatMap((__, column) =>
          figures[row]![column]![i] ? [] : [column],
        );
        const task = gridTask(
          plan,
          { run, interventionsByColumn: missing.map((column) => interventionsByColumn[column]!) },
          i + 1,
        );
        return missing.length > 0
          ? [{ task, i, cells: missing.map((column) => figures[row]![column]!) }]
          : [];
      }),
    ).flat();
    const inputs = work.map(({ task }) => task);
    runner.start('grid', inputs, {
      onResult: (result, task, nth) => {
        const { cells, i } = work[task]!;
        cells[nth]![i] = result;
        timer ??= setTimeout(() => show('running'), SHOW_EVERY);
      },
      onDone: () => show('done'),
      onError: () => show('failed'),
    });
  };
  return { store, prepare, measure, stop };
}

export const createLayoutChangeRuns = () => createGridRuns(createTaskRunner(), LAYOUT_CHANGE_RUNS);

export interface LoadState {
  /** Identifies the inputs for which the load test `points` were measured (see `loadKeyOf`). */
  readonly key: string;
  /** The load test's measured points, per consistency level. */
  readonly points: readonly (readonly LoadPoint[])[];
  readonly status: RunsStatus;
}

/** Cache key of the load test: only the inputs that affect it. */
export const loadKeyOf = ({
  data,
  deadline,
  sites,
  roundTripsMs,
  levels,
  machine,
}: DecisionInput) => JSON.stringify([data, deadline, sites, roundTripsMs, levels, machine]);

export function createLoadRuns(runner = createTaskRunner()) {
  const store = createStore<LoadState>(() => ({ key: '', points: [], status: 'stopped' }));
  const stop = (): void => {
    runner.stop();
    if (store.getState().status === 'running') store.setState({ status: 'stopped' });
  };
  const measure = (decision: DecisionInput): void => {
    const key = loadKeyOf(decision);
    if (store.getState().key === key && store.getState().status === 'done') return;
    store.setState({ key, points: decision.levels.map(() => []), status: 'running' });
    const tasks = decision.levels.map((level) => ({ decision, level }));
    runner.start('load', tasks, {
      onResult: (point, level) =>
        store.setState(({ points }) => ({
          points: points.with(level, [...points[level]!, point]),
        })),
      onDone: () => store.setState({ status: 'done' }),
      onError: () => store.setState({ status: 'failed' }),
    });
  };
  return { store, measure, stop };
}
