/** Lets a measurement of many steps be one plain function, which is called again whenever a task has finished. */
import type { GridTask } from './decision/measure.ts';
import type { TaskInput, TaskResult } from '../../engine/task-runner.ts';
import type { SHARED_TASKS } from './tasks.ts';

type Tasks = typeof SHARED_TASKS;

/**
 * Each input's results, or undefined while they are unknown. Tasks run in the order in which they are asked for. With
 * `latest`, it gives that many of a task's latest results, even before the task ends.
 */
export type Need = <Name extends keyof Tasks>(
  name: Name,
  inputs: readonly TaskInput<Tasks[Name]>[],
  latest?: number,
) => (TaskResult<Tasks[Name]>[] | undefined)[];

/** A task of the grid is a run for each of its failures. */
const runsIn = (tasks: readonly { input: unknown }[]): number =>
  tasks.flatMap(
    ({ input }): readonly unknown[] =>
      (input as Partial<GridTask>).interventionsByColumn ?? [input],
  ).length;

/** Beyond `remembered` tasks, it forgets those that the latest measurement did not ask for. */
export function createTaskCache(remembered = 600) {
  const known = new Map<string, { results: unknown[]; count: number; isDone: boolean }>();
  const isMissing = ({ key }: { key: string }): boolean => !known.get(key)?.isDone;
  // Many tasks share one large scenario, so a key holds only its number.
  const byObject = new WeakMap<object, number>();
  const byText = new Map<string, number>();
  const shortened = (field: string, value: unknown): unknown => {
    // A table follows from its run.
    if (field === 'table') return undefined;
    if (field !== 'scenario' || !(value instanceof Object)) return value;
    if (!byObject.has(value)) {
      const text = JSON.stringify(value);
      byObject.set(value, byText.get(text) ?? byText.set(text, byText.size).size - 1);
    }
    return byObject.get(value);
  };
  return <Value>(measure: (need: Need) => Value) => {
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
        // A task that was stopped starts again, and repeats the results that are already shown.
        if (count >= (known.get(key)?.count ?? 0))
          known.set(key, { results: results.slice(-batch.latest), count, isDone });
      },
    };
    const all = [...keys.values()];
    const doneCount = runsIn(all.filter((one) => !isMissing(one)));
    return { value, next, doneCount, totalCount: runsIn(all) };
  };
}
