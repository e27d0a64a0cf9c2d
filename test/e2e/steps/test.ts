/** The `test` fixture for browser tests. It also fails on any Content Security Policy violation in any window. */
import { expect, test as plain } from '@playwright/test';
import type { BrowserContext } from '@playwright/test';

export { expect, test as unguarded } from '@playwright/test';

/** Matches CSP errors logged by the browser, and those logged by the listener below. */
const BROKEN = /content security policy|securitypolicyviolation|trusted ?(type|script|html)/i;

export async function watchPolicy(context: BrowserContext, broken: string[]): Promise<void> {
  context.on('console', (message) => {
    if (BROKEN.test(message.text())) broken.push(message.text());
  });
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) => {
      const { effectiveDirective, blockedURI, sourceFile, sample } = event;
      console.error('securitypolicyviolation', effectiveDirective, blockedURI, sourceFile, sample);
    });
  });
}

export const test = plain.extend<{ policyKept: void }>({
  policyKept: [
    async ({ browser }, use) => {
      const broken: string[] = [];
      // No need to await: the commands that `watchPolicy` sends reach the browser before the test's own.
      const watch = (context: BrowserContext): void => void watchPolicy(context, broken);
      browser.on('context', watch);
      const earlier = new Set(browser.contexts());
      await use();
      // A page that a test leaves open goes on simulating, and slows every later test.
      await Promise.all(browser.contexts().flatMap((one) => (earlier.has(one) ? [] : one.close())));
      browser.off('context', watch);
      expect(broken).toEqual([]);
    },
    { auto: true },
  ],
});
