/** A step of R or W, and the grid of them all, after a minute of light traffic. */
import { createSimulation, SECOND } from '../../../src/engine/internal.ts';
import { openLink, partitioned, playground, timeNextClick, waitUntilIdle } from '../playground.ts';
import { timeRows } from '../replay-rows.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { median, tenths } from '../timing.ts';

const PLAYHEAD = 60 * SECOND;
const CELLS = { selector: '.quorum-cell > b:not(:empty)', firstCount: 9, count: 25 };
const STEPS = [
  ['Lower R', { read: 2 }],
  ['Lower R', { read: 1 }],
  ['Lower W', { read: 1, write: 2 }],
  ['Lower W', { read: 1, write: 1 }],
  ['Raise W', { read: 1, write: 2 }],
] as const;

/** Each step is timed until the replayed run is painted, which is known by its trace hash. */
async function timeSteps(built: BuiltPage, isHovered: boolean) {
  const run = partitioned(playground('mumbai', 'round', 'tunable'), 40 * SECOND, 120 * SECOND);
  const hashes = STEPS.map(([, levels]) => {
    const own = Object.entries(levels).map(([field, value]) => ({
      path: `services.main.${field}`,
      value,
    }));
    const simulation = createSimulation({ ...run, settings: [...run.settings, ...own] });
    simulation.runUntil(PLAYHEAD);
    return simulation.traceHash();
  });
  const page = await openLink(built, { run, playhead: PLAYHEAD });
  const times: number[] = [];
  for (const [index, [name]] of STEPS.entries()) {
    const button = page.getByRole('button', { name });
    if (isHovered) await button.hover();
    await waitUntilIdle(page);
    await page.evaluate(timeNextClick(`.run-hash[value="${hashes[index]}"]`));
    if (isHovered) {
      await page.mouse.down();
      await page.mouse.up();
    } else await button.dispatchEvent('click');
    times.push(await page.evaluate<number>('window.opened'));
  }
  await page.close();
  return times;
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const steps = await timeSteps(built, true);
  const unexpected = await timeSteps(built, false);
  const grid = await timeRows(built, playground('mumbai', 'round', 'tunable'), CELLS);
  return {
    stepMs: tenths(median(steps)),
    stepNotPrefetchedMs: tenths(median(unexpected)),
    nineCellsMs: grid.first,
    allCellsMs: grid.all,
    cellsFrameP95Ms: grid.frame,
  };
}
