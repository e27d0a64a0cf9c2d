import { expectOverdraft, openRun, runOf } from './run-by-link.ts';
import { expect, test } from './steps/test.ts';

test('the app, embedded in an iframe, fits widths from 360 to 1000 px and links to the full page', async ({
  page,
  context,
}) => {
  await openRun(page, runOf('ap'), 3_600_000);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('textbox', { name: 'Title, if you like' }).fill('Two "truths" & one wallet');
  await page.getByRole('radio', { name: 'only play and compare' }).check();
  await page.getByText('Put it into a web page').click();
  await page.getByRole('radio', { name: 'the whole playground' }).check();
  const html = await page.getByRole('textbox', { name: 'HTML' }).inputValue();

  const blog = await context.newPage();
  await blog.setViewportSize({ width: 1000, height: 900 });
  await blog.setContent(`<main style="margin: 0 auto">${html}</main>`);
  const frame = blog.frameLocator('iframe[title=\'Two "truths" & one wallet\']');
  const banner = frame.getByRole('complementary', { name: 'This link' });
  await expect(banner).toContainText('Two "truths" & one wallet');
  await expectOverdraft(frame);
  for (const width of [1000, 700, 360]) {
    await blog.locator('main').evaluate((main, wide) => {
      main.style.width = `${wide}px`;
    }, width);
    await expect(frame.getByRole('button', { name: 'Play', exact: true })).toBeInViewport();
    const over = () =>
      frame.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth);
    await expect.poll(over).toBe(0);
  }
  await expect(frame.locator('[aria-live]').first()).toBeAttached();
  const whole = context.waitForEvent('page');
  await banner.getByRole('link', { name: 'Open the whole page' }).click();
  const opened = await whole;
  await expect(opened.locator('main.stage')).toHaveAttribute('data-step', 'free');
  expect(opened.url()).toMatch(/\/#1\./);
  await expect(opened.getByRole('complementary')).toContainText('Two "truths" & one wallet');
});
