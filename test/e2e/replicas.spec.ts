import { decodeLink } from '../../src/formats/link/link.ts';
import { commandProcess } from '../cli/command.ts';
import { onLayout } from '../engine/layouts.ts';
import { ISLAND, SECOND } from '../engine/runs.ts';
import { expectHash, openRun } from './run-by-link.ts';
import { activate } from './steps/controls.ts';
import { expect, test } from './steps/test.ts';
import { LINK_CHARACTERS } from '../limits.ts';

const at = 3_456_789;
const CREEK = { kind: 'cut', at, fibres: ISLAND, where: [412, 537, 608] };
const DELHI = { kind: 'cut', at, fibres: ['mumbai-delhi', 'delhi-bengaluru'], where: [731, 264] };

// The tab takes one press on a desktop and two on a phone.
for (const [name, scenario, fault, layout, outcome, beside] of [
  ['one replica', 'mumbai', CREEK, '1', 'the north'],
  ['two with one dead', 'mumbai', { kind: 'crash', at, host: 'worli' }, '2', 'nobody'],
  ['four split evenly', 'mumbai', CREEK, '4', 'nobody'],
  ['3+3 with Delhi cut off, beside 2+2+1', 'india', DELHI, '3+3+0', 'nobody', '2+2+1'],
] as const) {
  // CI covers this in test/playground/what-if/replicas/replicas.test.tsx ("a press on a row adopts its layout").
  test(`at most four presses and a short link show ${name} @touch @prove`, async ({ page }) => {
    await openRun(
      page,
      onLayout(null, { scenario, mode: 'cp', interventions: [fault] }),
      11 * SECOND,
    );
    await activate({ page }, 'settings');
    const row = page
      .getByRole('dialog')
      .getByRole('button', { name: `${layout} replica` })
      .first();
    await expect(row).toContainText(outcome);
    await row.click();
    await expect(row).toHaveAttribute('aria-pressed', 'true');
    if (beside) {
      await page.getByRole('button', { name: `Compare with ${beside}` }).click();
      await expect(page.locator('.lanes-lead')).toContainText(
        /3\+3\+0 replicas: no request was answered.*2\+2\+1 replicas: some requests/,
      );
    }
    await page.getByRole('button', { name: 'Share' }).click();
    const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
    console.log(`${name}: ${link.length} characters`);
    expect(link.length).toBeLessThan(LINK_CHARACTERS.layout);
    expect(decodeLink(link).value.comparedRuns).toHaveLength(beside ? 1 : 0);
    const { stdout } = await commandProcess(['simulate', link, '--until', '11s', '--json']);
    await expectHash(page, JSON.parse(stdout).traceHash);
  });
}
