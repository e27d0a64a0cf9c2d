/**
 * The time from a key that chooses another mode until the toggle moves, and until the run is painted in that mode. The
 * painted run is recognised by its trace hash, which is precomputed here.
 */
import { SAVE_DATA } from '../site.ts';
import { createSimulation, SWITCHABLE_MODES, SECOND } from '../../../src/engine/internal.ts';
import type { Micros, Mode, Run } from '../../../src/engine/internal.ts';
import {
  HASH,
  PAGE_TIMEOUT_MS,
  waitUntilIdle,
  openLink,
  partitioned,
  playground,
} from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { median } from '../timing.ts';

/** The wait after focusing, so that painting the focus ring is not measured. */
const FOCUS_MS = 300;

class SwitchCase {
  readonly run: Run;
  readonly playhead: Micros;
  private readonly hashes = new Map<Mode, string>();

  constructor(run: Run, seconds: number) {
    this.playhead = seconds * SECOND;
    this.run = partitioned(run, this.playhead - 40 * SECOND, this.playhead - 20 * SECOND);
  }

  hash(mode: Mode): string {
    if (!this.hashes.has(mode)) {
      const simulation = createSimulation({ ...this.run, mode });
      simulation.runUntil(this.playhead);
      this.hashes.set(mode, simulation.traceHash());
    }
    return this.hashes.get(mode)!;
  }
}

interface SwitchTiming {
  readonly toggleMs: number;
  readonly ms: number;
}

const radioOf = (mode: Mode): string => `input[type=radio][value=${mode}]`;

/**
 * Returns a page script that measures the time from the next key until the result is painted. It detects the paint
 * with a message posted from an animation frame, which arrives after painting.
 */
const timing = (
  mode: Mode,
  hash: string,
): string => `void (window.waited = new Promise((resolve, reject) => {
  addEventListener('keydown', ({ timeStamp }) => {
    const painted = () => new Promise((then) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => then(performance.now() - timeStamp);
      port2.postMessage(0);
    });
    let toggled;
    const look = async () => {
      if (document.querySelector('${radioOf(mode)}').checked) toggled ??= painted();
      if (toggled && ${HASH} === '${hash}') {
        const ms = await painted();
        resolve({ toggleMs: await toggled, ms });
      } else if (performance.now() - timeStamp > ${PAGE_TIMEOUT_MS}) reject(new Error('the run under the other mode did not come'));
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  }, { capture: true, once: true });
}))`;

/** An arrow key on the toggle reaches either other mode in one press. */
async function visit(built: BuiltPage, one: SwitchCase, modes: readonly Mode[], script = '') {
  const { run, playhead } = one;
  const page = await openLink(built, { run, playhead }, script);
  const waits: SwitchTiming[] = [];
  for (const [index, mode] of modes.entries()) {
    const from = modes[index - 1] ?? run.mode!;
    const isNext =
      SWITCHABLE_MODES[(SWITCHABLE_MODES.indexOf(from) + 1) % SWITCHABLE_MODES.length] === mode;
    const timeIt = timing(mode, one.hash(mode));
    await waitUntilIdle(page);
    await page.locator(radioOf(from)).focus();
    await page.waitForTimeout(FOCUS_MS);
    await page.evaluate(timeIt);
    await page.keyboard.press(isNext ? 'ArrowRight' : 'ArrowLeft');
    waits.push(await page.evaluate<SwitchTiming>('window.waited'));
  }
  await page.close();
  return waits;
}

const medianOf = (waits: readonly SwitchTiming[], of: keyof SwitchTiming = 'ms'): number =>
  Math.round(median(waits.map((wait) => wait[of])));

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const light = new SwitchCase(playground('mumbai', 'round', 'cp'), 300);
  const heavy = new SwitchCase(playground('india', 'heavy', 'cp'), 60);
  const cold: SwitchTiming[] = [];
  for (const mode of ['ap', 'tunable', 'ap'] as const)
    cold.push(...(await visit(built, light, [mode], SAVE_DATA)));
  const ready = await visit(built, light, ['ap', 'tunable', 'cp', 'tunable', 'ap', 'cp']);
  const heavyReady = await visit(built, heavy, ['ap']);
  const heavyCold = await visit(built, heavy, ['ap'], SAVE_DATA);
  const groups = [cold, ready, [...heavyReady, ...heavyCold]];
  return {
    prefetchedMs: medianOf(ready),
    slowestPrefetchedMs: Math.round(Math.max(...ready.map(({ ms }) => ms))),
    notPrefetchedMs: medianOf(cold),
    toggleMs: Math.max(...groups.map((waits) => medianOf(waits, 'toggleMs'))),
    heavyPrefetchedMs: medianOf(heavyReady),
    heavyNotPrefetchedMs: medianOf(heavyCold),
  };
}
