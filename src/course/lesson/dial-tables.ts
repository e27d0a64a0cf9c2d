/**
 * Computes and caches the tables of dials. A dial is a figure with a slider, and its table holds
 * the simulated results for every slider position, so that moving the slider is only a lookup.
 */
import type { DialId } from '../content/dials/dials.ts';
import type { DialResultTable } from '../content/dials/runs.ts';
import type { TaskWorkerFactory } from '../../engine/internal.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import { openTaskWorker } from '../../worker/tasks/open-worker.ts';

/**
 * Loads the table of a dial (an interactive figure), which holds its results for every slider
 * position.
 */
export type DialTableLoader = (id: DialId) => Promise<DialResultTable>;

/**
 * Returns a function that loads a dial's table. One worker computes the tables in the order
 * requested, and is stopped when the queue is empty. A failure is not cached, so the table can be
 * requested again.
 */
export function createDialTableLoader(
  openWorker: TaskWorkerFactory = openTaskWorker,
): DialTableLoader {
  const runner = createTaskRunner({ openWorker, keepAlive: true });
  const tables = new Map<DialId, Promise<DialResultTable>>();
  let last: Promise<unknown> = Promise.resolve();
  return (id) => {
    const known = tables.get(id);
    if (known) return known;
    const table = last.then(async () => (await runner.collect('dial', [id]))[0]![0]!);
    const settled: Promise<unknown> = table
      .catch(() => tables.delete(id))
      .then(() => last === settled && runner.stop());
    last = settled;
    tables.set(id, table);
    return table;
  };
}
