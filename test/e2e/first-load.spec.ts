import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { BENCH_GOALS } from '../bench/rows.ts';
import { en } from '../../src/i18n/en.ts';
import { expect, test } from './steps/test.ts';

const bytesOf = (path: string): number =>
  gzipSync(readFileSync(new URL(`../../dist${path}`, import.meta.url)), { level: 9 }).length;

test('the first page load, including the worker script, is within its download size budget @walk', async ({
  page,
  context,
}) => {
  const scripts = new Set<string>();
  context.on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.endsWith('.js')) scripts.add(pathname);
  });
  await page.goto('/');
  // A payment receipt on screen proves that the worker has loaded and run.
  await expect(page.locator('.ticket').first()).toBeAttached();
  const sizes = [...scripts].map((path) => [path, bytesOf(path)] as const);
  const total = sizes.reduce((sum, [, bytes]) => sum + bytes, 0);
  expect([...scripts]).toContainEqual(expect.stringContaining('engine.worker'));
  expect(total, sizes.join('\n')).toBeLessThanOrEqual(BENCH_GOALS.P9.budget * 1000);
});

test('the app shows a notice when the network fails right after the first load', async ({
  page,
}) => {
  await page.route(/assets\/(?!index-|engine\.worker-|compose-)/, (route) => route.abort());
  await page.goto('/');
  await expect(page.locator('.ticket').first()).toBeAttached();
  await page.getByRole('button', { name: en.buttons.skip, exact: true }).click();
  await expect(page.getByText(en.notices.notFetched)).toBeVisible();
});
