import { expect } from '@playwright/test';
import type { Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const AXE = fileURLToPath(new URL('../../../node_modules/axe-core/axe.min.js', import.meta.url));
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The axe checks for each theme. The themes differ only in colour, so the dark theme gets only the colour rules. */
const AXE_PASSES = [
  ['light', { type: 'tag', values: TAGS }],
  ['dark', { type: 'rule', values: ['color-contrast', 'link-in-text-block'] }],
] as const;

interface AxeFinding {
  readonly id: string;
  readonly impact: string | null;
  readonly nodes: readonly { readonly target: readonly unknown[]; readonly html: string }[];
}

/** Waits for finite animations to end, since axe would read both the old and new text of an animating value label. */
async function settled(): Promise<void> {
  const moving = document
    .getAnimations()
    .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
  await Promise.allSettled(moving.map(({ finished }) => finished));
}

/** Axe measures only what is visible of a control that is large enough, but scrolled partly under a sticky bar. */
function isLargeAndUnderStickyBar([selector]: readonly unknown[]): boolean {
  const control = document.querySelector(selector as string)!;
  const { left, top, bottom, width, height } = control.getBoundingClientRect();
  const covers = [top + 1, bottom - 1].flatMap((y) =>
    document.elementsFromPoint(left + width / 2, y),
  );
  const isBar = (one: Element) =>
    getComputedStyle(one).position === 'sticky' && !one.contains(control);
  return Math.min(width, height) >= 24 && covers.some(isBar);
}

export async function axeViolations(page: Page): Promise<string[]> {
  await injectAxe(page);
  const found: string[] = [];
  for (const [colorScheme, runOnly] of AXE_PASSES) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    // A mechanism view is dimmed while its next picture is measured.
    await expect(page.locator('.mechanism-measured[aria-busy=true]')).toHaveCount(0);
    await page.evaluate(settled);
    const violations = await page.evaluate(async (selection) => {
      const { axe } = globalThis as unknown as {
        axe: { run: (options: object) => Promise<{ violations: AxeFinding[] }> };
      };
      const result = await axe.run({ runOnly: selection, resultTypes: ['violations'] });
      return result.violations.map(({ id, impact, nodes }) => ({
        id,
        impact,
        nodes: nodes.map(({ target, html }) => ({ target: [...target], html })),
      }));
    }, runOnly);
    for (const { id, impact, nodes } of violations) {
      for (const { target, html } of nodes) {
        // Ignore a false positive: axe mistakes an off-screen `#1.…` share link for a skip link.
        if (id === 'skip-link' && html.includes('href="#1.')) continue;
        if (id === 'target-size' && (await page.evaluate(isLargeAndUnderStickyBar, target)))
          continue;
        found.push(`${colorScheme} ${impact} ${id}: ${target.join(' ')} ${html.slice(0, 160)}`);
      }
    }
  }
  return found;
}

export async function expectAccessible(page: Page): Promise<void> {
  expect(await axeViolations(page)).toEqual([]);
}

export async function injectAxe(page: Page): Promise<void> {
  if (await page.evaluate(() => 'axe' in globalThis)) return;
  // Use `evaluate`, which runs through the debugger: the page's CSP would block a script tag.
  await page.evaluate(readFileSync(AXE, 'utf8'));
}
