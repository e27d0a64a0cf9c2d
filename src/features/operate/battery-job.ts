/** Runs the battery in steps, each of which can be stopped and continued: plan, table, named tests, smallest change. */
import { isSameRunPart } from '../../engine/index.ts';
import type { Run } from '../../engine/index.ts';
import { FAILURE_FAMILIES, survivalTasks } from '../../engine/internal.ts';
import type { BatteryPlan, FailureFamily, Incident } from '../../engine/internal.ts';
import type { ScenarioChange, SurvivalTable } from '../../engine/internal.ts';
import type { App } from '../../app/state/app.ts';
import type { PageTaskRunner } from '../../worker/tasks/client.ts';

export interface BatteryState {
  readonly run: Run;
  readonly plan: BatteryPlan | null;
  readonly table: SurvivalTable;
  /** One for each case of the plan: undefined until it is measured, null if its run is invalid. */
  readonly incidents: readonly (Incident | null | undefined)[];
  /** By goal: absent until the search has ended, null if it found none. */
  readonly changes: Partial<Record<FailureFamily, ScenarioChange | null>>;
}

interface Fields {
  readonly goal: FailureFamily;
  readonly battery: BatteryState | null;
}

interface Store {
  readonly getState: () => Fields;
  readonly setState: (fields: Partial<Fields & { runningJob: 'battery'; failed: false }>) => void;
}

export function batteryJob(
  app: App,
  store: Store,
  runner: PageTaskRunner,
  { onDone, onError }: Record<'onDone' | 'onError', () => void>,
) {
  const current = (): BatteryState => store.getState().battery!;
  const update = (part: Partial<BatteryState>): void =>
    store.setState({ battery: { ...current(), ...part } });

  function resumeBattery(): void {
    const { run, plan, table, incidents, changes } = current();
    const { goal } = store.getState();
    const next = { onDone: resumeBattery, onError };
    store.setState({ runningJob: 'battery', failed: false });
    if (!plan)
      return runner.start('planBattery', [run], {
        ...next,
        onResult: (found) => update({ plan: found, incidents: found.cases.map(() => undefined) }),
      });
    const tasks = survivalTasks({ run, goal }).filter(({ family }) =>
      table.every((row) => row.family !== family),
    );
    if (tasks.length > 0)
      return runner.start('survival', tasks, {
        ...next,
        onResult: (row) => {
          const rows = [...current().table, row];
          update({
            table: FAILURE_FAMILIES.flatMap((one) => rows.filter(({ family }) => family === one)),
          });
        },
      });
    const missing = [...incidents.keys()].filter((at) => incidents[at] === undefined);
    const cases = missing.map((at) => plan.cases[at]!);
    if (cases.length > 0)
      return runner.start('incident', cases, {
        ...next,
        onResult: (incident, at) =>
          update({ incidents: current().incidents.with(missing[at]!, incident) }),
      });
    if (changes[goal] !== undefined) return onDone();
    runner.start('survivalChange', [{ run, table, goal }], {
      ...next,
      onResult: (change) => update({ changes: { ...changes, [goal]: change } }),
    });
  }

  function test(run: Run): void {
    store.setState({ battery: { run, plan: null, table: [], incidents: [], changes: {} } });
    resumeBattery();
  }

  return {
    resumeBattery,
    runBattery: (): void => {
      const { run } = app.store.getState();
      const { battery } = store.getState();
      // A worst case on the map has probes in place of the system's clients.
      const isReplay = battery?.table.some(({ replay }) =>
        isSameRunPart(replay?.run.scenario, run.scenario),
      );
      test(isReplay ? battery!.run : run);
    },
    applyChange: ({ run }: ScenarioChange): void => {
      app.actions.openRun(run, 0);
      app.actions.openPanel('operate');
      test(run);
    },
  };
}
