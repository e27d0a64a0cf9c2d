import type { Locator, Page } from '@playwright/test';

/** Opens a tab of Inspect, and optionally one of its views, by their names on screen. */
export async function inspect(page: Page, tab: string, view?: string): Promise<Locator> {
  const button = page.locator('.inspect-tool');
  if ((await button.getAttribute('aria-pressed')) === 'false') await button.click();
  const drawer = page.locator('dialog.inspect');
  await drawer.getByRole('tab', { name: tab, exact: true }).click();
  if (view) await drawer.getByRole('button', { name: view, exact: true }).click();
  return drawer;
}
