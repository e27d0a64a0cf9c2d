/** Frame times on a low-tier phone through a partition in each mode, with the default traffic and with paying strangers. */
import type { Page } from 'playwright';
import { SECOND } from '../../../src/engine/internal.ts';
import type { Mode } from '../../../src/engine/internal.ts';
import { calibratePhone } from '../phone-speed.ts';
import { openLink, partitioned, playground, waitFor } from '../playground.ts';
import type { Traffic } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { median, tenths } from '../timing.ts';
import { COUNT_COMMITS, gapAt, watch } from '../watch.ts';

const MODES = ['cp', 'ap', 'tunable'] as const;
const ROUNDS = 3;
const PHONE = {
  viewport: { width: 360, height: 640 },
  deviceScaleFactor: 2,
  hasTouch: true,
  isMobile: true,
};
const FROM = 20 * SECOND;
const CUT_AT = 23 * SECOND;
const HEALED_AT = 31 * SECOND;
const UNTIL = 32 * SECOND;

const CHARTED = `document.querySelector('.run-stretch') !== null`;
const IS_OVER = `document.querySelector('.run-hash').dataset.time >= ${UNTIL}`;
/** The figures follow the run whenever the summary's time does. */
const TIME_REDRAWS = `void (window.redrawnAt = [],
  new MutationObserver(() => redrawnAt.push(performance.now()))
    .observe(document.querySelector('.run-hash'), { attributeFilter: ['data-time'] }))`;
const MEAN_REDRAW_MS = `(performance.now() - (redrawnAt[0] ?? -Infinity)) / redrawnAt.length`;

async function openSlowed(
  build: BuiltPage,
  traffic: Traffic,
  mode: Mode,
  rate: number,
): Promise<Page> {
  const run = partitioned(playground('mumbai', traffic, mode), CUT_AT, HEALED_AT);
  const page = await openLink(build, { run, playhead: FROM, playing: true }, COUNT_COMMITS, PHONE);
  // The link's banner covers the bar.
  await page.locator('.lent').getByRole('button').last().tap();
  await waitFor(page, CHARTED, 'the time line');
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  return page;
}

async function play(build: BuiltPage, traffic: Traffic, mode: Mode, rate: number) {
  const page = await openSlowed(build, traffic, mode, rate);
  await page.evaluate(TIME_REDRAWS);
  const seen = await watch(page, 0, IS_OVER);
  const figuresEveryMs = await page.evaluate<number>(MEAN_REDRAW_MS);
  await page.close();
  return { p95: gapAt(seen, 0.95), figuresEveryMs };
}

async function worstModeOf(built: BuiltPage, traffic: Traffic) {
  const typical = [];
  for (const mode of MODES) {
    const rounds = [];
    // The machine's speed drifts, so each round is calibrated anew.
    while (rounds.length < ROUNDS)
      rounds.push(await play(built, traffic, mode, (await calibratePhone(built.browser)).rate));
    typical.push({
      p95: median(rounds.map((round) => round.p95)),
      figuresEveryMs: median(rounds.map((round) => round.figuresEveryMs)),
    });
  }
  return {
    frameP95Ms: tenths(Math.max(...typical.map((one) => one.p95))),
    figuresEveryMs: Math.round(Math.max(...typical.map((one) => one.figuresEveryMs))),
  };
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const relatives = await worstModeOf(built, 'relatives');
  const strangers = await worstModeOf(built, 'round');
  return {
    frameP95Ms: relatives.frameP95Ms,
    payingFrameP95Ms: strangers.frameP95Ms,
    figuresEveryMs: Math.max(relatives.figuresEveryMs, strangers.figuresEveryMs),
  };
}
