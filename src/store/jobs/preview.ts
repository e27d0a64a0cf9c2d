/** A read-only preview that loops part of a scenario at a few frames per second. */
import type { Micros } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';
import { EngineClient } from '../../worker/client/client.ts';
import { openWorker } from '../../worker/client/channel.ts';
import type { OpenChannel } from '../../worker/client/channel.ts';
import type { Frame } from '../../worker/shared/frame.ts';
import type { RunSummary } from '../../worker/shared/slice-types.ts';
import { OPENING_SEED } from '../run/first-run.ts';
import { checkpointOf } from '../../worker/shared/messages.ts';
import { IGNORE_ALL } from '../../worker/client/listener.ts';

export type Previewed = Pick<RunSummary, 'cuts' | 'groups' | 'flows'> &
  Pick<Frame, 'time' | 'replicas'>;

/** Real time between preview frames. */
const EVERY_MS = 250;
const PACE = 2;
/** The preview starts `BEFORE` µs before the first fault, plays for `LASTS` µs, and then loops. */
const BEFORE: Micros = 4_000_000;
const LASTS: Micros = 16_000_000;

/**
 * Starts an animated preview of a case study and returns a stop function. If `still` is true, shows a single frame from
 * after the first fault.
 */
export function preview(
  system: SystemRecord,
  still: boolean,
  show: (now: Previewed) => void,
  openChannel: OpenChannel = openWorker,
): () => void {
  const run = runOf(system, system.preview ?? {}, OPENING_SEED);
  const broken = typeof run.scenario === 'string' ? undefined : run.scenario.timeline[0]?.at;
  const from = Math.max(0, (broken ?? 0) - BEFORE);
  const until = from + LASTS;
  let time = still ? from + LASTS / 2 : from;
  let slice: RunSummary | null = null;
  let timer: ReturnType<typeof setInterval> | undefined;
  const end = (): void => {
    clearInterval(timer);
    client.close();
  };

  const client = new EngineClient(openChannel, {
    ...IGNORE_ALL,
    onSlice: (now) => {
      slice = now;
    },
    onFrame: ({ time: at, replicas }) => {
      if (slice) show({ ...slice, time: at, replicas });
      if (still) end();
      else time = at + EVERY_MS * 1000 * PACE < until ? at + EVERY_MS * 1000 * PACE : from;
    },
    // On failure just stop, leaving the map as a static picture.
    onRunFailed: end,
    onTrouble: end,
  });
  client.load(checkpointOf(run, time));
  timer = setInterval(() => {
    client.watch(EVERY_MS);
    client.ask(time, true);
  }, EVERY_MS);
  return end;
}
