import { MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { sign } from './steps/elements.ts';
import { reach } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { draw, lineAcross, mouse } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';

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
  await expect(on.caption(visit)).toContainText('One wallet, two balances.');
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
