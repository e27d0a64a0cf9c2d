import { MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { commandProcess } from '../cli/command.ts';
import { expectHash, readShareLink } from './run-by-link.ts';
import { figure, sum } from './steps/dashboard.ts';
import { sign } from './steps/elements.ts';
import { activate, reach } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { draw, lineAcross, mouse } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';

test('the story of two payments shows the counts that a viewer can predict, and its link replays on the command line', async ({
  page,
}) => {
  const visit = await on.freePlay(page, { traffic: true });
  const { words } = visit;
  const expectCounts = async (answered: string, right: string): Promise<void> => {
    await expect(figure(visit, 'availability')).toHaveText(answered);
    await expect(figure(visit, 'consistency')).toHaveText(right);
  };
  const expectEveryReplicaHolds = async (balance: string): Promise<void> => {
    for (const host of MUMBAI_CUTS[0]!.groups.flatMap(({ hosts }) => hosts))
      await expect(sign(page, host)).toHaveAccessibleName(new RegExp(`: ${balance}`));
  };
  await expectCounts('15 of 15', '15 of 15');

  await test.step('CP refuses the south, and every answer is right', async () => {
    await draw(mouse(page), await lineAcross(page, MUMBAI_CUTS[0]!.fibres));
    await expectCounts('9 of 15', '9 of 9');
    await on.payButton(visit, 'asha', 100).click();
    await expect(on.ticket(visit, 'asha')).toContainText(words.phone.receipt.nothingPaid);
    await expectCounts('9 of 15', '9 of 9');
  });
  await test.step('AP answers everybody, and each side misses the other’s payment', async () => {
    await on.modeRadioLabel(visit, 'ap').click();
    await expect(on.ticket(visit, 'asha')).toHaveText(on.paidLeaving(visit, 100, 900));
    await expectCounts('15 of 15', '6 of 15');
    await on.payButton(visit, 'ravi', 300).click();
    await expect(on.ticket(visit, 'ravi')).toContainText('Told ₹700; it was ₹600.');
    await expectCounts('15 of 15', '0 of 15');
  });
  await test.step('the repair loses Asha’s payment', async () => {
    await activate(visit, 'repair');
    await expectEveryReplicaHolds('₹700');
    await expect(on.caption(visit)).toContainText(words.headline.agreedOnLoss({ amount: 100 }));
    await expect(sum(visit)).toContainText(/₹100 Asha, lost.*₹300 Ravi.*₹600 true balance/);
    await expectCounts('15 of 15', '0 of 15');
  });
  await test.step('keeping both payments loses nothing', async () => {
    await page.getByText('Keep both payments', { exact: true }).click();
    await expectEveryReplicaHolds('₹600');
    await expectCounts('15 of 15', '15 of 15');
    await expect(sum(visit)).toContainText('₹600 true balance');
    await expect(sum(visit)).not.toContainText('lost');
  });
  await test.step('the link has the same hash on the command line', async () => {
    await activate(visit, 'pause');
    const { fragment, link } = await readShareLink(page);
    const until = `${link.playhead / 1000}ms`;
    const { stdout } = await commandProcess(['simulate', '--json', '--until', until, fragment]);
    await expectHash(page, JSON.parse(stdout).traceHash);
  });
});

test('with paying strangers, AP and one drag, the sides’ boards differ within six seconds of the run', async ({
  page,
}) => {
  const visit = await on.freePlay(page, { traffic: true });
  const { fibres, groups } = MUMBAI_CUTS[0]!;
  const now = async (): Promise<number> =>
    Number(await page.locator('footer').getByRole('slider').getAttribute('aria-valuenow'));
  const balanceAt = async (host: string): Promise<string> =>
    /₹[\d,]*\d/.exec((await sign(page, host).getAttribute('aria-label')) ?? '')![0];

  await (await reach(visit, 'traffic')).selectOption('light');
  await page.keyboard.press('Escape');
  await on.button(visit, visit.words.buttons.dismiss).click();
  await on.modeRadioLabel(visit, 'ap').click();
  await expect(on.modeRadio(visit, 'ap')).toBeChecked();
  // The map takes no stroke while it replays.
  await expect(on.caption(visit)).not.toContainText(visit.words.free.replaying);
  await draw(mouse(page), await lineAcross(page, fibres));
  const cutAt = await now();
  await expect(on.caption(visit)).toContainText(visit.words.headline.requests.someWrong);
  expect((await now()) - cutAt).toBeLessThanOrEqual(6);
  await expect(async () => {
    const [south, north] = await Promise.all(
      groups.map(({ hosts }) => Promise.all(hosts.map(balanceAt))),
    );
    expect([south!, north!, [...south!, ...north!]].map((all) => new Set(all).size)).toEqual([
      1, 1, 2,
    ]);
  }).toPass();
});
