import { useEffect, useMemo, useState } from 'react';
import { TaskRunner } from '../../engine/internal.ts';
import type { ReplayUpdate, TaskInput, TaskResult } from '../../engine/internal.ts';
import { useShell } from '../../ui/kit/context.ts';
import type { ReplayTasks } from '../../worker/run/replay-runner.ts';

type RowOf<Name extends keyof ReplayTasks> =
  NonNullable<TaskResult<ReplayTasks[Name]>> extends ReplayUpdate<infer Row> ? Row : never;

export interface ReplayResults<Row> {
  /** One result per replayed run. A row is undefined until it has been measured. */
  readonly rows: readonly (Row | undefined)[];
  /**
   * The progress of the first measurement, from 0 to 1. It stays at 1 during the later
   * measurements, which only keep the rows up to date with playback.
   */
  readonly progress: number;
  readonly hasFailed: boolean;
}

const NOT_STARTED: ReplayResults<never> = { rows: [], progress: 0, hasFailed: false };

/**
 * The pause between updates during playback. The user could not read faster updates, and they would
 * take CPU time from the map.
 */
const UPDATE_PAUSE_MS = 700;
/**
 * If the playhead moves forward by more than this, the rows on screen count as out of date and are
 * cleared.
 */
const MAX_FOLLOWED_JUMP = 30_000_000;

/**
 * Runs the worker task `name`, and returns its result rows. The task replays several variants of
 * the run up to the playhead, and produces one row per variant.
 *
 * While the calling component is mounted, the task is repeated whenever the playhead has moved.
 * Only one task runs at a time. The first results appear row by row, but later results replace all
 * rows at once. Changing `input` restarts the measurement.
 */
export function useReplays<Name extends keyof ReplayTasks>(
  name: Name,
  input: Omit<TaskInput<ReplayTasks[Name]>, 'until'>,
): ReplayResults<RowOf<Name>> {
  const { store, openReplays } = useShell().app;
  const runner = useMemo(
    () => new TaskRunner<ReplayTasks>({ openWorker: openReplays, maxWorkers: 1, keepAlive: true }),
    [openReplays],
  );
  useEffect(() => runner.stop, [runner]);
  const request = JSON.stringify(input);
  const [shown, setShown] = useState<ReplayResults<RowOf<Name>> & { request?: string }>(
    NOT_STARTED,
  );
  useEffect(() => {
    let known: ReplayResults<RowOf<Name>> = NOT_STARTED;
    let isBusy = false;
    let isCancelled = false;
    let measuredAt = -1;
    let mayRetry = true;
    let rest: ReturnType<typeof setTimeout> | undefined;
    const show = (change: Partial<typeof known>): void => {
      known = { ...known, ...change };
      if (!isCancelled) setShown({ ...known, request });
    };
    const measureAfter = (ms: number): void => {
      clearTimeout(rest);
      rest = setTimeout(() => {
        isBusy = false;
        measure();
      }, ms);
    };
    const measure = (): void => {
      const { summary, seekStatus, rewinding } = store.getState();
      const until = summary.time;
      if (isBusy || isCancelled || seekStatus !== null || rewinding || until === measuredAt) return;
      if (measuredAt >= 0 && (until < measuredAt || until > measuredAt + MAX_FOLLOWED_JUMP))
        show(NOT_STARTED);
      isBusy = true;
      measuredAt = until;
      // Collect the new rows separately from the rows on screen. The first measurement shows each
      // row as it arrives. Later measurements replace the rows only once all have arrived, so that
      // the visible rows always cover the same requests.
      const rows: RowOf<Name>[] = [];
      runner.start(name, [{ ...JSON.parse(request), until }], {
        onResult(result) {
          const { progress, measured } = result as ReplayUpdate<RowOf<Name>>;
          if (measured) rows[measured[0]] = measured[1];
          if (known.progress < 1) show({ progress, rows: [...rows] });
        },
        onDone() {
          show({ progress: 1, rows });
          mayRetry = true;
          measureAfter(store.getState().playing ? UPDATE_PAUSE_MS : 0);
        },
        onError() {
          if (!mayRetry) return show({ rows: [], hasFailed: true });
          // Retry once. A worker is closed when the run moves to another worker, and that is also
          // reported as an error.
          mayRetry = false;
          isBusy = true;
          measuredAt = -1;
          measureAfter(0);
        },
      });
    };
    measure();
    const unsubscribe = store.subscribe(measure);
    return () => {
      isCancelled = true;
      clearTimeout(rest);
      unsubscribe();
    };
  }, [store, runner, name, request]);
  return shown.request === request ? shown : NOT_STARTED;
}
