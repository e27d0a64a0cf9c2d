import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { createTaskCache } from '../../engine/internal.ts';
import type { Need } from '../../engine/internal.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';

/**
 * Results outlive their view, so that they are still there after a visit to the map. Measurements that are shown
 * together each need their own cache, or one could evict the other's results.
 */
export const createCache = (remembered?: number) =>
  createStore(() => ({ evaluate: createTaskCache(remembered) }));

type Cache = ReturnType<typeof createCache>;

/** What is known so far. It runs nothing. */
export function useCached<Value>(cache: Cache, measure: (need: Need) => Value) {
  const state = useStore(cache);
  return useMemo(() => state.evaluate(measure), [state, measure]);
}

/** While mounted, runs what `measure` needs, and returns its value so far. A new `measure` ends a stop. */
export function useMeasurement<Value>(cache: Cache, measure: (need: Need) => Value) {
  const [runner] = useState(() => createTaskRunner({ keepAlive: true }));
  const [halt, setHalt] = useState<{ measure: unknown; hasFailed: boolean } | null>(null);
  const { value, next, ...counts } = useCached(cache, measure);
  const isHalted = halt?.measure === measure;
  const batch = isHalted ? undefined : next?.id;
  const fail = useEffectEvent(() => setHalt({ measure, hasFailed: true }));
  const start = useEffectEvent(() => {
    const { name, inputs, record, showsProgress } = next!;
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
      onError: () => fail(),
    });
  });
  useEffect(() => (batch ? start() : runner.stop()), [batch, runner]);
  useEffect(() => runner.stop, [runner]);
  const progress = {
    ...counts,
    running: batch !== undefined,
    hasFailed: isHalted && halt.hasFailed,
    onStop: () => setHalt({ measure, hasFailed: false }),
    onStart: () => setHalt(null),
  };
  return { value, progress };
}

export type Progress = ReturnType<typeof useMeasurement>['progress'];
