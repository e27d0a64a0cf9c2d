/**
 * A run that is looked at and no more: part of a scenario by itself, over and over, a few times a second. Nothing
 * of it is kept, and it ends when nobody looks.
 */
import type { Micros } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';
import { EngineClient } from '../../worker/run/client.ts';
import { openWorker } from '../../worker/run/line.ts';
import type { OpenLine } from '../../worker/run/line.ts';
import type { Frame } from '../../worker/run/frame.ts';
import type { Slice } from '../../worker/run/slice-types.ts';
import { OPENING_SEED } from '../run/first-run.ts';

export type Previewed = Pick<Slice, 'cuts' | 'groups' | 'flows'> & Pick<Frame, 'time' | 'replicas'>;

/** Between two pictures, on screen. */
const EVERY_MS = 250;
const PACE = 2;
/** So much of the run is shown, from a while before its first fault on. */
const BEFORE: Micros = 4_000_000;
const LASTS: Micros = 16_000_000;

/** `still`: one moment of it, after the fault. Returns what ends it. */
export function preview(
  system: SystemRecord,
  still: boolean,
  show: (now: Previewed) => void,
  openLine: OpenLine = openWorker,
): () => void {
  const run = runOf(system, system.preview ?? {}, OPENING_SEED);
  const broken = typeof run.scenario === 'string' ? undefined : run.scenario.timeline[0]?.at;
  const from = Math.max(0, (broken ?? 0) - BEFORE);
  const until = from + LASTS;
  let time = still ? from + LASTS / 2 : from;
  let slice: Slice | null = null;
  let timer: ReturnType<typeof setInterval> | undefined;
  const end = (): void => {
    clearInterval(timer);
    client.close();
  };
  const nothing = (): void => undefined;
  const client = new EngineClient(openLine, {
    onLoaded: nothing,
    onSlice: (now) => {
      slice = now;
    },
    onFrame: ({ time: at, replicas }) => {
      if (slice) show({ ...slice, time: at, replicas });
      if (still) end();
      else time = at + EVERY_MS * 1000 * PACE < until ? at + EVERY_MS * 1000 * PACE : from;
    },
    onFeed: nothing,
    onInside: nothing,
    onActed: nothing,
    onReached: nothing,
    onFound: nothing,
    onReplaced: nothing,
    // Its places and cables stay: it is a picture.
    onRunFailed: end,
    onTrouble: end,
  });
  client.load({ run, playhead: time, frontier: time, branches: [], undone: [] });
  timer = setInterval(() => {
    client.watch(EVERY_MS);
    client.ask(time, true);
  }, EVERY_MS);
  return end;
}
