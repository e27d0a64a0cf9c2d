import { expectAccessible } from './steps/axe.ts';
import { expect, test } from './steps/test.ts';

test.use({ viewport: { width: 360, height: 640 }, contextOptions: { reducedMotion: 'reduce' } });

test('a timeline event moved with its slider keeps its new time after a reload @prove', async ({
  page,
}) => {
  await page.goto('./?systems');
  await page.getByRole('main').getByRole('button', { name: 'Monsoon in Mumbai' }).click();
  const open = page.getByRole('button', { name: 'Decisions' });
  await open.click();
  const slider = page.getByRole('slider', { name: 'Time: Switch orders to AP' });
  const row = page.getByRole('listitem').filter({ has: slider });
  await expect(row).toContainText(/refused (\d+) of \1 requests/);
  await expectAccessible(page);

  await slider.press('ArrowRight');
  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '05:30');
  const { x, y, width, height } = (await slider.boundingBox())!;
  await page.mouse.move(x + width * 0.31, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 4 });
  const before = page.url();
  await page.mouse.up();
  await expect(slider).toHaveAttribute('aria-valuetext', '09:00');
  await expect(page).not.toHaveURL(before);

  await page.reload();
  await open.click();
  await expect(slider).toHaveAttribute('aria-valuetext', '09:00');
});

test('on a small screen, clicking a cell in the network comparison table opens that cell’s run @prove', async ({
  page,
}) => {
  await page.goto('./?systems');
  await page.getByRole('main').getByRole('button', { name: 'What if the network' }).click();
  await page.getByRole('region').getByRole('button', { name: 'What if the network' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Compare all' }).click();
  const cell = page.getByRole('button', { name: /^4G, AP, storm\. Payment/ });
  await expect(cell).toBeInViewport({ ratio: 1, timeout: 60_000 });
  await page.getByRole('button', { name: 'Stop' }).click();
  await expectAccessible(page);

  const [violations] = /Violations: \d+/.exec((await cell.textContent())!)!;
  await cell.click();
  await expect(page.getByRole('radio', { name: /^AP/ })).toBeChecked();
  await expect(page.getByRole('list', { name: 'Scoreboard' })).toContainText(
    violations.replace(':', ''),
  );
});
