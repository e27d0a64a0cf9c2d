/** Makes `requestFullscreen` fail, so that presenter view can be resized: a full-screen window cannot be. */
import type { Page } from '@playwright/test';

export async function stayWindowed(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('Refused'));
  });
}
