/** Measures and caches what each level of a decision survives. */
import { createStore } from 'zustand/vanilla';
import { survivalSubjectOf, survivalTasks } from '../../../engine/internal.ts';
import type { GridPlan, SurvivalRow, SurvivalTable } from '../../../engine/internal.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';
import type { RunsStatus } from './decision-runs.ts';

interface SurvivalState {
  readonly plan: GridPlan | null;
  /** For each level, the rows that are measured so far. */
  readonly tables: readonly SurvivalTable[];
  readonly status: RunsStatus;
}

export function createSurvivalRuns(runner = createTaskRunner()) {
  const store = createStore<SurvivalState>(() => ({ plan: null, tables: [], status: 'stopped' }));
  let known = new Map<string, SurvivalRow | undefined>();
  const stop = (): void => {
    runner.stop();
    if (store.getState().status === 'running') store.setState({ status: 'stopped' });
  };
  const measure = (plan: GridPlan, onFirstTable?: () => void): void => {
    let notify = onFirstTable;
    const byLevel = plan.rows.map(({ level }) =>
      survivalTasks(survivalSubjectOf(plan.decision, level)).map((task) => ({
        task,
        key: JSON.stringify(task),
      })),
    );
    known = new Map(byLevel.flat().map(({ key }) => [key, known.get(key)]));
    const missing = byLevel.flat().filter(({ key }) => !known.get(key));
    const show = (status: RunsStatus): void => {
      const tables = byLevel.map((rows) => rows.flatMap(({ key }) => known.get(key) ?? []));
      store.setState({ plan, tables, status });
      if (status === 'running' && tables[0]!.length < byLevel[0]!.length) return;
      notify?.();
      notify = undefined;
    };
    show('running');
    const tasks = missing.map(({ task }) => task);
    runner.start('survival', tasks, {
      onResult: (row, nth) => {
        known.set(missing[nth]!.key, row);
        show('running');
      },
      onDone: () => show('done'),
      onError: () => show('failed'),
    });
  };
  return { store, measure, stop };
}
