import { useEffect, useState } from 'react';
import { withResultBreakdowns } from '../../../engine/internal.ts';
import type { Run, Readings } from '../../../engine/internal.ts';
import type { SystemReadingValues } from '../../../ui/text/readings.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';

/**
 * Measures `readings` in each of `runs` at the playhead, in a worker, and measures again whenever
 * the playhead moves. Returns null until the first result arrives.
 */
export function useReadingsAtPlayhead(
  runs: readonly Run[],
  readings: Readings,
): readonly SystemReadingValues[] | 'failed' | null {
  const { store } = useShell().app;
  const request = JSON.stringify({ runs, readings: withResultBreakdowns(readings) });
  const [result, setResult] = useState<{
    request: string;
    rows: SystemReadingValues[] | 'failed';
  }>();
  useEffect(() => {
    const input = JSON.parse(request) as { runs: Run[]; readings: Readings };
    if (input.runs.length === 0 || Object.keys(input.readings).length === 0) return undefined;
    const runner = createTaskRunner({ maxWorkers: 1, keepAlive: true });
    let isBusy = false;
    let measuredAt = -1;
    const measure = (): void => {
      const at = store.getState().summary.time;
      if (isBusy || at === measuredAt) return;
      isBusy = true;
      measuredAt = at;
      runner.start('liveRows', [{ ...input, at }], {
        onResult: (rows) => setResult({ request, rows }),
        onDone() {
          isBusy = false;
          measure();
        },
        onError: () => setResult({ request, rows: 'failed' }),
      });
    };
    measure();
    const unsubscribe = store.subscribe(measure);
    return () => {
      unsubscribe();
      runner.stop();
    };
  }, [store, request]);
  return result?.request === request ? result.rows : null;
}
