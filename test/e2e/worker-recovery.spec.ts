/** Kills workers at random times and checks recovery. Recovery time varies by machine, so it is only reported. */
import type { Page } from '@playwright/test';
import type { LinkBranch } from '../../src/formats/link/others.ts';
import { LOOKAHEAD_TIME } from '../../src/worker/shared/messages.ts';
import { fragmentOf, openFreePlay, readShareLink, replayed, runOf } from './run-by-link.ts';
import { activate } from './steps/controls.ts';
import { expect, test } from './steps/test.ts';
import { sized } from '../tiers.ts';

const KILLS = sized(3, 20);

/**
 * A worker that the test tracks. `shownMs` is when it last delivered a complete frame (`performance.now()`). `lead` is
 * how far it has simulated beyond the playhead that it was loaded with.
 */
type Watched = Worker & { shownMs?: number; lead?: number };

/** Wraps `Worker` to record every instance, so that a test can terminate one without notifying the page. */
async function trackWorkers(page: Page): Promise<void> {
  await page.addInitScript(() => {
    // Disable the worker that precomputes other modes: its frames would be mistaken for the displayed run's.
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
    const born: Watched[] = [];
    const Real = window.Worker;
    window.Worker = class extends Real {
      shownMs?: number;
      lead?: number;
      loadedAt = 0;
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        born.push(this);
        this.addEventListener('message', ({ data }) => {
          if (data.type !== 'frame') return;
          if (data.isUpToDate) this.shownMs = performance.now();
          this.lead = data.lookahead.until - this.loadedAt;
        });
      }
      override postMessage(message, transfer): void {
        if (message.type === 'load') this.loadedAt = message.checkpoint.playhead;
        super.postMessage(message, transfer);
      }
    };
    Object.assign(window, { born });
  });
}

/** Kills the displayed run's worker after `frames` frames. Resolves to the recovery time in milliseconds. */
function kill(page: Page, frames: number): Promise<number> {
  return page.evaluate(async (wait) => {
    const { born } = window as unknown as { readonly born: Watched[] };
    for (let i = 0; i < wait; i++) await new Promise(requestAnimationFrame);
    const killedMs = performance.now();
    const shown = (worker: Watched): number => worker.shownMs ?? 0;
    const [last] = born.toSorted((a, b) => shown(b) - shown(a));
    last?.terminate();
    for (;;) {
      const next = born.find((worker) => worker !== last && shown(worker) > killedMs);
      if (next) return shown(next) - killedMs;
      await new Promise(requestAnimationFrame);
    }
  }, frames);
}

/**
 * Waits until the new worker has got further than the dead one, because the app gives up after four deaths without that.
 * Call during playback: a paused page requests no frames, so it does not learn of the worker's progress.
 */
async function untilRecovered(page: Page): Promise<void> {
  await page.waitForFunction((ahead) => {
    const { born } = window as unknown as { readonly born: Watched[] };
    return (born.findLast((worker) => worker.shownMs)?.lead ?? 0) >= ahead;
  }, LOOKAHEAD_TIME);
}

const RUN = runOf('ap');
const LEFT: LinkBranch = {
  name: 'never cut',
  run: { ...RUN, interventions: RUN.interventions.slice(0, 1) },
  leftAt: 1_900_000,
  shownUntil: 4_000_000,
};

test('the run, its playback position and its timeline branches survive when the web worker is killed at random times', async ({
  page,
}, info) => {
  // Twenty kills take about two minutes on a busy machine.
  test.slow();
  await trackWorkers(page);
  await openFreePlay(page, `./#${fragmentOf(RUN, 2_600_000, { branches: [LEFT] })}`);
  const took: number[] = [];
  for (let i = 0, state = 6; i < KILLS; i++) {
    // Fixed-seed generator, so the kill times are repeatable.
    state = (state * 48_271) % 0x7fffffff;
    const frames = state % 60;
    const playing = i % 2 === 1;
    await activate({ page }, 'play');
    if (!playing) {
      await untilRecovered(page);
      await activate({ page }, 'pause');
    }
    const before = playing ? null : await readShareLink(page);
    took.push(await kill(page, frames));
    if (playing) await activate({ page }, 'pause');
    const { link } = await readShareLink(page);
    if (before) expect(link).toEqual(before.link);
    expect(link.run).toEqual(RUN);
    expect(link.branches).toEqual([LEFT]);
    expect(link.prefixHash).toBe(replayed(RUN, link.playhead).prefixHash());
  }
  const description = `${took.map(Math.round).join(', ')} ms`;
  info.annotations.push({ type: 'back after', description });
});

test('the playback position is restored if the worker is killed soon after opening a run of 200,000 events @prove', async ({
  page,
}, info) => {
  await trackWorkers(page);
  const crowded = runOf('cp', { settings: [{ path: 'crowd.size', value: 200 }] });
  const took: number[] = [];
  for (const frames of sized([0], [0, 60, 300])) {
    await page.goto('about:blank');
    await openFreePlay(page, `./#${fragmentOf(crowded, 30_500_000)}`);
    const before = await readShareLink(page);
    took.push(await kill(page, frames));
    expect((await readShareLink(page)).link).toEqual(before.link);
  }
  const description = `${took.map(Math.round).join(', ')} ms`;
  info.annotations.push({ type: 'back after', description });
});
