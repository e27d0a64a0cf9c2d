/** The standby worker catches up at full speed but yields to playback. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import type { OpenChannel } from '../../src/worker/run/channel.ts';
import { serve } from '../../src/worker/run/serve.ts';
import { StandbyWorker } from '../../src/worker/run/standby.ts';
import { ms, runOf } from '../engine/runs.ts';

const FRAME_MS = 16;
const LATE_MS = 50;
/** Wall time per clock read. The simulation reads the clock constantly, so this sets its speed. */
const LOOK_MS = 0.1;
const FAR = ms(20_000);
/** A lag small enough to replay in negligible time. */
const NEAR = ms(1000);

/** A standby with its own simulated CPU, and statistics on its worker. */
function openStandby() {
  const run = runOf({ mode: 'ap' });
  const worker = { nowMs: 0, busyMs: 0, reached: 0 };
  const tasks: (() => void)[] = [];
  const openLine: OpenChannel = (hear) => {
    const answer = serve({
      createSimulation,
      wallMs: () => {
        worker.busyMs += LOOK_MS;
        return (worker.nowMs += LOOK_MS);
      },
      post: (message) => {
        if (message.type === 'reached') worker.reached = message.time;
        hear(message);
      },
      later: (work) => tasks.push(work),
      studies: (then) => then(null),
    });
    return { post: (message) => tasks.push(() => answer(message)), close: () => undefined };
  };
  const standby = new StandbyWorker(openLine);
  let frameMs = 0;
  /** Renders one frame and lets the worker run until the next frame. */
  const frame = (playhead: number, elapsedMs = FRAME_MS): void => {
    standby.follow({ run, time: playhead }, elapsedMs);
    frameMs += elapsedMs;
    while (worker.nowMs < frameMs && tasks.length > 0) tasks.shift()?.();
    worker.nowMs = Math.max(worker.nowMs, frameMs);
  };
  return { worker, frame };
}

test('the standby catches up to a distant playhead at full speed even when frames are late', () => {
  const { worker, frame } = openStandby();
  for (let i = 0; i < 1000 && worker.reached < FAR; i++) frame(FAR, LATE_MS);
  // Stops exactly at the playhead, which it must display if it takes over.
  expect(worker.reached).toBe(FAR);
  expect(worker.busyMs / worker.nowMs).toBeGreaterThan(0.9);
});

test('during playback the standby waits while frames are late and otherwise stays close behind', () => {
  const { worker, frame } = openStandby();
  let playhead = FAR;
  const play = (frames: number, elapsedMs: number): void => {
    for (let i = 0; i < frames; i++) frame((playhead += ms(elapsedMs)), elapsedMs);
  };
  play(10, LATE_MS);
  const { reached } = worker;
  play(100, LATE_MS);
  expect(worker.reached).toBe(reached);
  play(200, FRAME_MS);
  expect(worker.reached).toBeGreaterThan(playhead - NEAR);
  const { busyMs, nowMs } = worker;
  play(200, FRAME_MS);
  expect(worker.reached).toBeGreaterThan(playhead - NEAR);
  expect((worker.busyMs - busyMs) / (worker.nowMs - nowMs)).toBeLessThan(0.2);
});
