import { en as text } from '../../src/playground/payment-steps/text/en.ts';
import { commandProcess } from '../cli/command.ts';
import { expectHash, readShareLink } from './run-by-link.ts';
import { axeViolations } from './steps/axe.ts';
import { activate } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

for (const [name, stops, result] of [
  ['an entry that only the leader held is dropped', ['leader'], /never paid/],
  ['a committed entry survives untold', ['leader', 'second', 'committed'], /no answer, yet paid/],
] as const) {
  test(`in at most five presses ${name}, and its link has the command line’s hash @touch @prove`, async ({
    page,
  }) => {
    const visit = await on.freePlay(page, { traffic: true });
    await on.button(visit, 'Asha').click();
    await on.button(visit, visit.words.phone.stepByStep).click();
    for (const [index, stop] of stops.entries()) {
      if (index > 0) await on.button(visit, text.next).click();
      await expect(page.locator('[aria-current=step]')).toHaveText(text.stops[stop]);
      await expect(on.panel(visit)).toContainText(text.paused);
    }
    expect(await axeViolations(page)).toEqual([]);
    await expect(on.button(visit, text.crashLeader)).toBeInViewport({ ratio: 1 });
    await on.button(visit, text.crashLeader).click();
    if (stops.length === 1) {
      // The entry stays in doubt until its holder has restarted, and the new leader has overwritten it.
      await expect(on.panel(visit)).toContainText(/is in doubt.*won the election without it/);
      await activate(visit, 'repair');
    }
    await expect(on.panel(visit)).toContainText(result, { timeout: 60_000 });

    await on.panel(visit).getByRole('button', { name: visit.words.buttons.close }).click();
    await activate(visit, 'pause');
    const { fragment, link } = await readShareLink(page);
    expect(link.run.interventions[1]!.meant).toMatchObject({ leaderOf: 'main', stop: {} });
    const until = `${link.playhead / 1000}ms`;
    const { stdout } = await commandProcess(['simulate', '--json', '--until', until, fragment]);
    await expectHash(page, JSON.parse(stdout).traceHash);
  });
}
