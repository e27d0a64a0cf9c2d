import type { Locator, Page } from '@playwright/test';
import { activate } from './controls.ts';

/** Opens a tab of Inspect, and optionally one of its views, by their names on screen. */
export async function inspect(page: Page, tab: string, view?: string): Promise<Locator> {
  const drawer = page.locator('dialog.inspect');
  if (!(await drawer.isVisible())) await activate({ page }, 'inspect');
  await drawer.getByRole('tab', { name: tab, exact: true }).click();
  if (view) await drawer.getByRole('button', { name: view, exact: true }).click();
  return drawer;
}
