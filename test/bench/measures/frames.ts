/** Frame times in Chromium for a busy, partitioned run, alone and side by side. */
import type { Run } from '../../../src/library.ts';
import { measureImport } from '../import.ts';
import { DRAWN, HASH, openLink, partitioned, playground, waitFor } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';
import { COUNT_COMMITS, gapAt, watch } from '../watch.ts';
import type { PageProfile } from '../watch.ts';

const FROM = 20_000_000;
const HEALED_AT = FROM + 10_000_000;
const SECONDS = 10;

const WHOLE = playground('mumbai', 'heavy', 'cp');
/** The run to benchmark. Its partition starts and heals within the measured interval. */
const RUN = partitioned(WHOLE, FROM + 5_000_000, HEALED_AT);
const LIGHT = { ...playground('mumbai', 'round', 'cp'), interventions: RUN.interventions };

const IS_HEALED = `document.querySelector('.run-hash')?.dataset.time >= ${HEALED_AT}`;
const lanes = (count: number): string =>
  `document.querySelectorAll('.lane .map-stage').length === ${count} && !document.querySelector('.replay, .lane-working')`;

const longest = ({ longTasksMs }: Pick<PageProfile, 'longTasksMs'>): number =>
  Math.round(Math.max(0, ...longTasksMs));

/** Profiles playback in a browser, from when the JS expression `ready` holds until the repair, and until `after` holds. */
async function measurePlayback(
  built: BuiltPage,
  [run, ...comparedRuns]: readonly [Run, ...Run[]],
  ready: string,
): Promise<PageProfile> {
  const link = { run, playhead: FROM, playing: true, comparedRuns };
  const page = await openLink(built, link, COUNT_COMMITS);
  await waitFor(page, `${HASH} !== '' && ${ready}`, 'the run');
  // A slow machine plays slower than real time, and must still be measured through the partition.
  const seen = await watch(page, SECONDS, `${IS_HEALED} && ${ready}`);
  await page.close();
  return seen;
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const othersOf = (run: Run) => (['ap', 'tunable'] as const).map((mode) => ({ ...run, mode }));
  const seen = {
    // The other mode's run must be among the measured work.
    light: await measurePlayback(built, [LIGHT], DRAWN),
    heavy: await measurePlayback(built, [RUN], DRAWN),
    two: await measurePlayback(built, [LIGHT, { ...LIGHT, mode: 'ap' }], lanes(2)),
    three: await measurePlayback(built, [LIGHT, ...othersOf(LIGHT)], lanes(3)),
    threeHeavy: await measurePlayback(built, [RUN, ...othersOf(RUN)], lanes(3)),
  };
  const imported = await measureImport(built, WHOLE);
  const p95 = (profile: PageProfile) => tenths(gapAt(profile, 0.95));
  return {
    lightP95Ms: p95(seen.light),
    heavyP95Ms: p95(seen.heavy),
    twoModesP95Ms: p95(seen.two),
    threeModesP95Ms: Math.max(p95(seen.three), p95(seen.threeHeavy)),
    longestTaskMs: Math.max(...[...Object.values(seen), imported].map(longest)),
  };
}
