/**
 * React hooks that run simulations in workers and cache their results.
 *
 * A view passes a `measure` function to the hook. `measure` requests the results of tasks through
 * its `need` argument, and computes a value from the results that are available. The hook runs the
 * next batch of missing tasks, and calls `measure` again as results arrive, until nothing is
 * missing.
 */

import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { createTaskCache } from '../model.ts';
import type { TaskResultRequester } from '../model.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';

/**
 * Creates a cache of task results. It outlives the view, so that the results are still there when
 * the user returns from the map. Measurements that are shown together need separate caches, or they
 * could evict each other's results.
 */
export const createMeasurementCache = (remembered?: number) =>
  createStore(() => ({
    evaluate: createTaskCache(remembered),
    stoppedBatch: '',
    hasFailed: false,
  }));

type Cache = ReturnType<typeof createMeasurementCache>;

/** Evaluates `measure` with the results that are already cached, without starting any task. */
export function useCachedMeasurement<Value>(
  cache: Cache,
  measure: (need: TaskResultRequester) => Value,
) {
  const state = useStore(cache);
  return useMemo(() => state.evaluate(measure), [state, measure]);
}

/**
 * While mounted, runs the tasks that `measure` needs, and returns its value so far with the
 * progress. If the user stops the work, it stays stopped until they resume it or `measure` needs
 * different tasks.
 */
export function useMeasurement<Value>(cache: Cache, measure: (need: TaskResultRequester) => Value) {
  const [runner] = useState(() => createTaskRunner({ keepAlive: true }));
  const { stoppedBatch, hasFailed } = useStore(cache);
  const { value, next, ...counts } = useCachedMeasurement(cache, measure);
  const isHalted = stoppedBatch === next?.id;
  const batch = isHalted ? undefined : next?.id;
  const start = useEffectEvent(() => {
    const { id, name, inputs, record, showsProgress } = next!;
    const results = inputs.map((): unknown[] => []);
    const publish = (nth: number, isDone = true): void => {
      record(results[nth]!, nth, isDone);
      cache.setState({});
    };
    runner.start(name, inputs, {
      onResult: (result, nth) => {
        results[nth]!.push(result);
        if (showsProgress) publish(nth, false);
      },
      onInputDone: publish,
      onError: () => cache.setState({ stoppedBatch: id, hasFailed: true }),
    });
  });
  useEffect(() => (batch ? start() : runner.stop()), [batch, runner]);
  useEffect(() => runner.stop, [runner]);
  const progress = {
    ...counts,
    running: batch !== undefined,
    hasFailed: isHalted && hasFailed,
    onStop: () => cache.setState({ stoppedBatch: next!.id, hasFailed: false }),
    onStart: () => cache.setState({ stoppedBatch: '' }),
  };
  return { value, progress };
}

export type MeasurementProgressState = ReturnType<typeof useMeasurement>['progress'];
