/** Benchmark P34: frame times on a low-tier phone through a partition in each mode, beside a released build. */
import type { Page } from 'playwright';
import { ENGINE_REVISION, SECOND } from '../../src/engine/internal.ts';
import type { Mode } from '../../src/engine/internal.ts';
import { needsCommit, withCheckedOut } from './baseline.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { calibratePhone } from './phone-speed.ts';
import { openLink, partitioned, playground, waitFor } from './playground.ts';
import { atMost, measuredRow, median, notMeasured } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { COUNT_COMMITS, gapAt, watch } from './watch.ts';

/** A link of a later engine revision would open there with a notice, which changes the screen. */
const BASELINE = { commit: '9bbed7905', engineRevision: 8 };
const MODES = ['cp', 'ap', 'tunable'] as const;
const ROUNDS = 3;
const PHONE = {
  viewport: { width: 360, height: 640 },
  deviceScaleFactor: 2,
  hasTouch: true,
  isMobile: true,
};
const [FROM, CUT_AT, HEALED_AT, UNTIL] = [20 * SECOND, 23 * SECOND, 31 * SECOND, 32 * SECOND];
const BUDGETS = { ofBaseline: 0.75, figuresEveryMs: 500 };

const CHARTED = `document.querySelector('.dashboard :is(.lane-cell, .chart-line)') !== null`;
const IS_OVER = `document.querySelector('.run-hash').dataset.time >= ${UNTIL}`;
/** The figures follow the run whenever the summary's time does. */
const TIME_REDRAWS = `void (window.redrawnAt = [],
  new MutationObserver(() => redrawnAt.push(performance.now()))
    .observe(document.querySelector('.run-hash'), { attributeFilter: ['data-time'] }))`;
const MEAN_REDRAW_MS = `(performance.now() - (redrawnAt[0] ?? -Infinity)) / redrawnAt.length`;

interface Build extends BuiltPage {
  readonly engineRevision: number;
}

async function openSlowed(build: Build, mode: Mode, rate: number): Promise<Page> {
  const { engineRevision } = build;
  const run = partitioned(
    { ...playground('mumbai', 'round', mode), engineRevision },
    CUT_AT,
    HEALED_AT,
  );
  const page = await openLink(build, { run, playhead: FROM, playing: true }, COUNT_COMMITS, PHONE);
  // The link's banner covers the bar.
  await page.locator('.lent').getByRole('button').last().tap();
  await waitFor(page, CHARTED, 'the charts');
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  return page;
}

async function play(build: Build, mode: Mode, rate: number) {
  const page = await openSlowed(build, mode, rate);
  await page.evaluate(TIME_REDRAWS);
  const seen = await watch(page, 0, IS_OVER);
  const figuresEveryMs = await page.evaluate<number>(MEAN_REDRAW_MS);
  await page.close();
  return { p95: gapAt(seen, 0.95), threadMs: seen.mainThreadMsPerFrame, figuresEveryMs };
}

/** The machine's speed drifts, so each mode is calibrated anew, and the two builds play one after the other. */
async function playBoth(today: Build, baseline: Build, mode: Mode) {
  const speed = await calibratePhone(today.browser);
  const before = await play(baseline, mode, speed.rate);
  return { mode, speed, before, now: await play(today, mode, speed.rate) };
}

type Pair = Awaited<ReturnType<typeof playBoth>>;

async function playRounds(today: Build, baseline: Build): Promise<Pair[]> {
  const pairs: Pair[] = [];
  for (let round = 0; round < ROUNDS; round++)
    for (const mode of MODES) pairs.push(await playBoth(today, baseline, mode));
  return pairs;
}

export async function slowPhoneFrames(root: string): Promise<BenchRow> {
  const pairs = await withCheckedOut(root, BASELINE.commit, (folder) =>
    withBuiltPage(folder, (baseline) =>
      withBuiltPage(root, (today) =>
        playRounds({ ...today, engineRevision: ENGINE_REVISION }, { ...baseline, ...BASELINE }),
      ),
    ),
  );
  if (pairs === undefined) return notMeasured('P34', needsCommit(BASELINE.commit));
  if (pairs === null) return notMeasured('P34', NO_CHROMIUM);
  const typical = (of: (pair: Pair) => number, among = pairs): number =>
    Number(median(among.map(of)).toPrecision(3));
  const inWorstMode = (of: (pair: Pair) => number): number =>
    Math.max(
      ...MODES.map((one) =>
        typical(
          of,
          pairs.filter(({ mode }) => mode === one),
        ),
      ),
    );
  const details = {
    index: typical(({ speed }) => speed.index),
    rate: typical(({ speed }) => speed.rate),
    unslowedIndex: typical(({ speed }) => speed.unslowedIndex),
    workerIndex: typical(({ speed }) => speed.workerIndex),
    baselineP95Ms: inWorstMode(({ before }) => before.p95),
    threadMsAFrame: typical(({ now }) => now.threadMs),
    baselineThreadMsAFrame: typical(({ before }) => before.threadMs),
    ofBaseline: typical(({ now, before }) => now.threadMs / before.threadMs),
    figuresEveryMs: inWorstMode(({ now }) => now.figuresEveryMs),
    baselineFiguresEveryMs: inWorstMode(({ before }) => before.figuresEveryMs),
  };
  return measuredRow(
    'P34',
    inWorstMode(({ now }) => now.p95),
    details,
    atMost(details, BUDGETS),
  );
}
