/** Benchmark P7: frame times in Chromium for a busy, partitioned run, alone and side by side. */
import { createSimulation } from '../../src/library.ts';
import type { Run } from '../../src/library.ts';
import { measureImport } from './import.ts';
import type { ImportTimings } from './import.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { DRAWN, HASH, openLink, partitioned, playground, waitFor } from './playground.ts';
import { atMost, measuredRow, notMeasured, tenths } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { COUNT_COMMITS, gapAt, watch } from './watch.ts';
import type { PageProfile } from './watch.ts';

const FROM = 20_000_000;
const HEALED_AT = FROM + 10_000_000;
const SECONDS = 10;
/** One frame and two frames at 60 Hz, rounded up. */
const [P95_MAX_MS, HEAVY_P95_MAX_MS] = [17, 34];
const TASK_MAX_MS = 50;

const WHOLE = playground('mumbai', 'heavy', 'cp');
/** The run to benchmark. Its partition starts and heals within the measured interval. */
const RUN = partitioned(WHOLE, FROM + 5_000_000, HEALED_AT);
const LIGHT = { ...playground('mumbai', 'round', 'cp'), interventions: RUN.interventions };

const OTHER_MODE = `document.querySelector('.live-other > *') !== null`;
const IS_HEALED = `document.querySelector('.run-hash')?.dataset.time >= ${HEALED_AT}`;
const lanes = (count: number): string =>
  `document.querySelectorAll('.lane .map-stage').length === ${count} && !document.querySelector('.replay, .lane-working')`;

interface Frames {
  readonly lightTraffic: PageProfile;
  readonly singleRun: PageProfile;
  readonly twoRuns: PageProfile;
  readonly threeLightRuns: PageProfile;
  readonly threeRuns: PageProfile;
  readonly imported: ImportTimings;
}

export async function frameTimes(root: string): Promise<BenchRow> {
  const frames = await withBuiltPage(root, measureFrames);
  if (frames === null) return notMeasured('P7', NO_CHROMIUM);
  const { lightTraffic, singleRun, twoRuns, threeLightRuns, threeRuns, imported } = frames;
  const details = {
    heavyP95Ms: tenths(gapAt(singleRun, 0.95)),
    medianMs: tenths(gapAt(singleRun, 0.5)),
    maxMs: tenths(gapAt(singleRun, 1)),
    mainMsAFrame: tenths(singleRun.mainThreadMsPerFrame),
    longTasks: singleRun.longTasksMs.length,
    longestTaskMs: longest(singleRun),
    commitsASecond: tenths(singleRun.reactCommits),
    messagesInFlight: inFlight(),
    frames: singleRun.frameIntervalsMs.length,
    twoSystemsP95Ms: tenths(gapAt(twoRuns, 0.95)),
    twoSystemsMainMsAFrame: tenths(twoRuns.mainThreadMsPerFrame),
    twoSystemsLongestTaskMs: longest(twoRuns),
    threeLightSystemsP95Ms: tenths(gapAt(threeLightRuns, 0.95)),
    threeLightSystemsLongestTaskMs: longest(threeLightRuns),
    threeSystemsP95Ms: tenths(gapAt(threeRuns, 0.95)),
    threeSystemsMedianMs: tenths(gapAt(threeRuns, 0.5)),
    threeSystemsMainMsAFrame: tenths(threeRuns.mainThreadMsPerFrame),
    threeSystemsLongestTaskMs: longest(threeRuns),
    threeSystemsCommitsASecond: tenths(threeRuns.reactCommits),
    importMs: Math.round(imported.timeToVerdictMs),
    importLongestTaskMs: Math.round(Math.max(0, ...imported.longTasksMs)),
  };
  return measuredRow(
    'P7',
    gapAt(lightTraffic, 0.95),
    details,
    atMost(details, {
      twoSystemsP95Ms: P95_MAX_MS,
      heavyP95Ms: HEAVY_P95_MAX_MS,
      threeLightSystemsP95Ms: HEAVY_P95_MAX_MS,
      threeSystemsP95Ms: HEAVY_P95_MAX_MS,
      longestTaskMs: TASK_MAX_MS,
      twoSystemsLongestTaskMs: TASK_MAX_MS,
      threeLightSystemsLongestTaskMs: TASK_MAX_MS,
      threeSystemsLongestTaskMs: TASK_MAX_MS,
      importLongestTaskMs: TASK_MAX_MS,
    }),
  );
}

const longest = ({ longTasksMs }: PageProfile): number => Math.round(Math.max(0, ...longTasksMs));

function inFlight(): number {
  const simulation = createSimulation(RUN);
  simulation.runUntil(FROM + (SECONDS * 1_000_000) / 2);
  return simulation.flights(0).length;
}

/** Profiles playback in a browser, from when the JS expression `ready` holds until the repair, and until `after` holds. */
async function measurePlayback(
  built: BuiltPage,
  [run, ...comparedRuns]: readonly [Run, ...Run[]],
  ready: string,
  after = ready,
): Promise<PageProfile> {
  const link = { run, playhead: FROM, playing: true, comparedRuns };
  const page = await openLink(built, link, COUNT_COMMITS);
  await waitFor(page, `${HASH} !== '' && ${ready}`, 'the run');
  // A slow machine plays slower than real time, and must still be measured through the partition.
  const seen = await watch(page, SECONDS, `${IS_HEALED} && ${after}`);
  await page.close();
  return seen;
}

async function measureFrames(built: BuiltPage): Promise<Frames> {
  const othersOf = (run: Run) => (['ap', 'tunable'] as const).map((mode) => ({ ...run, mode }));
  return {
    // The other mode's run must be among the measured work.
    lightTraffic: await measurePlayback(built, [LIGHT], DRAWN, OTHER_MODE),
    singleRun: await measurePlayback(built, [RUN], DRAWN, OTHER_MODE),
    twoRuns: await measurePlayback(built, [LIGHT, { ...LIGHT, mode: 'ap' }], lanes(2)),
    threeLightRuns: await measurePlayback(built, [LIGHT, ...othersOf(LIGHT)], lanes(3)),
    threeRuns: await measurePlayback(built, [RUN, ...othersOf(RUN)], lanes(3)),
    imported: await measureImport(built, WHOLE),
  };
}
