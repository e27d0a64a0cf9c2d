/**
 * Time from clicking another consistency mode until the toggle updates, and until the run is
 * painted in that mode. The painted run is recognised by its trace hash, which is precomputed here.
 */
import { SAVE_DATA } from '../site.ts';
import type { Page } from 'playwright';
import { createSimulation, SECOND } from '../../../src/engine/internal.ts';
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
import { CAN_SLOW, withCpuThrottle } from '../cpu-throttle.ts';

const SLOWER = 4;
/** Wait before the click, so that repaints from the hover and the new DevTools session are not measured. */
const HOVER_MS = 500;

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
  readonly chartUpdatesPerSecond: number;
}

const radioOf = (mode: Mode): string => `input[type=radio][value=${mode}]`;

/**
 * Returns a page script that measures the time from the next click until the result is painted. It detects the paint
 * with a message posted from an animation frame, which arrives after painting.
 */
const timing = (
  mode: Mode,
  hash: string,
): string => `void (window.waited = new Promise((resolve, reject) => {
  addEventListener('click', ({ timeStamp }) => {
    const painted = () => new Promise((then) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => then(performance.now() - timeStamp);
      port2.postMessage(0);
    });
    let toggled;
    const fills = new Set();
    const look = async () => {
      if (document.querySelector('${radioOf(mode)}').checked) toggled ??= painted();
      const head = document.querySelector('.dashboard[data-filling] .live-chart path');
      if (head) fills.add(head.getAttribute('d'));
      if (toggled && ${HASH} === '${hash}') {
        const ms = await painted();
        resolve({ toggleMs: await toggled, ms, chartUpdatesPerSecond: (1000 * fills.size) / ms });
      } else if (performance.now() - timeStamp > ${PAGE_TIMEOUT_MS}) reject(new Error('the run under the other mode did not come'));
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  }, { capture: true, once: true });
}))`;

async function press(page: Page, mode: Mode, hash: string, factor: number): Promise<SwitchTiming> {
  await waitUntilIdle(page);
  await page.evaluate(timing(mode, hash));
  await page.locator(`label:has(${radioOf(mode)})`).hover();
  return withCpuThrottle(page.context().browser()!, factor, async () => {
    await page.waitForTimeout(HOVER_MS);
    await page.mouse.down();
    await page.mouse.up();
    return page.evaluate<SwitchTiming>('window.waited');
  });
}

type Press = Mode | { readonly slowed: Mode };

async function visit(built: BuiltPage, one: SwitchCase, presses: readonly Press[], script = '') {
  const { run, playhead } = one;
  const page = await openLink(built, { run, playhead }, script);
  const waits: SwitchTiming[] = [];
  for (const each of presses) {
    const [mode, factor] = typeof each === 'string' ? [each, 1] : [each.slowed, SLOWER];
    waits.push(await press(page, mode, one.hash(mode), factor));
  }
  await page.close();
  return waits;
}

const medianOf = (waits: readonly SwitchTiming[], of: keyof SwitchTiming = 'ms'): number =>
  Math.round(median(waits.map((one) => one[of])));

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const mumbai = new SwitchCase(playground('mumbai', 'round', 'cp'), 300);
  const cold: SwitchTiming[] = [];
  for (const mode of ['ap', 'tunable', 'ap'] as const)
    cold.push(...(await visit(built, mumbai, [mode], SAVE_DATA)));
  const round = ['ap', 'tunable', 'cp', 'tunable', 'ap'] as const;
  const all = await visit(built, mumbai, CAN_SLOW ? [...round, { slowed: 'cp' }] : round);
  const prefetched = all.slice(0, round.length);
  const toggles = [cold, prefetched];
  const reported: Record<string, number> = {};
  for (const [name, one] of [
    ['india', new SwitchCase(playground('india', 'round', 'cp'), 300)],
    ['heavy', new SwitchCase(playground('india', 'heavy', 'cp'), 60)],
  ] as const) {
    const [waited, ready] = [
      await visit(built, one, ['ap'], SAVE_DATA),
      await visit(built, one, ['ap']),
    ];
    reported[`${name}Ms`] = medianOf(waited);
    reported[`${name}PrefetchedMs`] = medianOf(ready);
    reported[`${name}FillsASecond`] = medianOf(waited, 'chartUpdatesPerSecond');
    toggles.push([...waited, ...ready]);
  }
  return {
    notPrefetchedMs: medianOf(cold),
    toggleMs: Math.max(...toggles.map((waits) => medianOf(waits, 'toggleMs'))),
    prefetchedMs: medianOf(prefetched),
    slowestPrefetchedMs: Math.round(Math.max(...prefetched.map(({ ms }) => ms))),
    slowedPrefetchedMs: CAN_SLOW ? medianOf(all.slice(round.length)) : null,
    ...reported,
  };
}
