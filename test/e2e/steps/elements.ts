/** Locators that need no translated text, and helpers that read from elements. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';

/** The open sheet or, without one, the open page. */
export const dialog = (page: Page): Locator =>
  page.getByRole('dialog').or(page.locator('main.page:not(:has(~ dialog))'));

export const sign = (page: Page, host: string): Locator =>
  page.locator(`.map-sign[data-host="${host}"]`);

export async function boxOf(part: Locator) {
  const box = await part.boundingBox();
  if (!box) throw new Error('it is not shown');
  return { left: box.x, top: box.y, right: box.x + box.width, bottom: box.y + box.height };
}

export async function download(button: Locator): Promise<Buffer> {
  const saving = button.page().waitForEvent('download');
  await button.click();
  return readFileSync(await (await saving).path());
}
