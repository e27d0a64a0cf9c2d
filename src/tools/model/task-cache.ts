/**
 * Lets a measurement that consists of many background tasks be written as one synchronous function.
 *
 * The function requests its tasks through the callback `need`, which returns the cached results,
 * and undefined for the rest. The cache then reports the first batch of tasks that is still
 * missing. The caller runs that batch, records the results, and calls the function again, until
 * nothing is missing.
 *
 * Tasks are identified by their name and input, so a measurement with changed input reuses the
 * tasks that did not change.
 */
import type { GridTask } from './decision/measure.ts';
import type { TaskInput, TaskResult } from '../../engine/task-runner.ts';
import type { SHARED_TASKS } from './tasks.ts';

type Tasks = typeof SHARED_TASKS;

/**
 * Requests the task `name` for each of the `inputs`. Tasks run in the order in which they are
 * requested. Returns each task's results, or undefined for a task that has not finished.
 *
 * If `latest` is given, a task's results are returned even while it is still running, but only the
 * newest `latest` of them.
 */
export type TaskResultRequester = <Name extends keyof Tasks>(
  name: Name,
  inputs: readonly TaskInput<Tasks[Name]>[],
  latest?: number,
) => (TaskResult<Tasks[Name]>[] | undefined)[];

/**
 * Counts the simulated runs in the tasks, for reporting progress. A `grid` task has one run for
 * each of its failures.
 */
const runsIn = (tasks: readonly { input: unknown }[]): number =>
  tasks.flatMap(
    ({ input }): readonly unknown[] =>
      (input as Partial<GridTask>).interventionsByColumn ?? [input],
  ).length;

/**
 * Creates a cache of task results, and returns a function that evaluates a measurement against it.
 * If the cache holds more than `remembered` tasks, it evicts tasks that the latest measurement did
 * not request.
 */
export function createTaskCache(remembered = 600) {
  const known = new Map<string, { results: unknown[]; count: number; isDone: boolean }>();
  const isMissing = ({ key }: { key: string }): boolean => !known.get(key)?.isDone;
  // Keep the cache keys short by replacing each scenario with a number. Many tasks share the same
  // large scenario, and each key would otherwise contain a copy.
  const byObject = new WeakMap<object, number>();
  const byText = new Map<string, number>();
  const shortened = (field: string, value: unknown): unknown => {
    // Leave the input's `table` (a survival table) out of the key, because it is derived from the
    // input's run.
    if (field === 'table') return undefined;
    if (field !== 'scenario' || !(value instanceof Object)) return value;
    if (!byObject.has(value)) {
      const text = JSON.stringify(value);
      byObject.set(value, byText.get(text) ?? byText.set(text, byText.size).size - 1);
    }
    return byObject.get(value);
  };
  return <Value>(measure: (need: TaskResultRequester) => Value) => {
    const asked: { name: keyof Tasks; latest: number; tasks: { key: string; input: unknown }[] }[] =
      [];
    const value = measure((name, inputs, latest = 0) => {
      const tasks = inputs.map((input) => ({
        input,
        key: name + JSON.stringify(input, shortened),
      }));
      asked.push({ name, latest, tasks });
      return tasks.map(({ key }) => known.get(key)?.results as never);
    });
    const keys = new Map(
      asked.flatMap(({ tasks }) => tasks.map((task) => [task.key, task] as const)),
    );
    for (const key of known.keys())
      if (known.size > remembered && !keys.has(key)) known.delete(key);
    const batch = asked.find(({ tasks }) => tasks.some(isMissing));
    const missing = batch?.tasks.filter(isMissing) ?? [];
    const next = batch && {
      id: batch.tasks.map(({ key }) => key).join(),
      name: batch.name,
      inputs: missing.map(({ input }) => input as never),
      showsProgress: batch.latest > 0,
      record: (results: unknown[], nth: number, isDone = true): void => {
        const { key } = missing[nth]!;
        const count = results.length;
        // Do not overwrite stored results with fewer results. An interrupted task restarts from the
        // beginning, so at first it only repeats results that the user can already see.
        if (count >= (known.get(key)?.count ?? 0))
          known.set(key, { results: results.slice(-batch.latest), count, isDone });
      },
    };
    const all = [...keys.values()];
    const doneCount = runsIn(all.filter((task) => !isMissing(task)));
    return { value, next, doneCount, totalCount: runsIn(all) };
  };
}
