/** A window in full screen cannot be resized, so room view is tried as in a browser that refuses full screen. */
import type { Page } from '@playwright/test';

export async function stayWindowed(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('Refused'));
  });
}
