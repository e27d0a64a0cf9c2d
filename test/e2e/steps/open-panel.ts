/** Calls a store action through React's fiber tree, so that tests can open any panel at any screen size. */
import { expect } from '@playwright/test';
import type { Page } from '@playwright/test';
import type { PanelId } from '../../../src/app/state/panels.ts';
import { dialog } from './elements.ts';

function call([action, argument]: readonly [string, unknown]): boolean {
  interface Fiber {
    readonly child: Fiber | null;
    readonly sibling: Fiber | null;
    readonly memoizedProps: { readonly value?: unknown } | null;
  }
  interface Shell {
    readonly app?: { readonly actions: Record<string, (argument: unknown) => void> };
  }
  const root = document.getElementById('root') as unknown as Record<string, Fiber>;
  const key = Object.keys(root).find((name) => name.startsWith('__reactContainer'));
  for (let at = key === undefined ? null : root[key]!; at; at = at.child) {
    const { app } = (at.memoizedProps?.value ?? {}) as Shell;
    if (!app) continue;
    app.actions[action]!(argument);
    return true;
  }
  return false;
}

export async function openPanel(page: Page, panel: PanelId | null): Promise<void> {
  expect(await page.evaluate(call, ['openPanel', panel] as const)).toBe(true);
  if (panel === null) await expect(dialog(page)).toHaveCount(0);
  else await expect(dialog(page), `the panel ${panel}`).toBeVisible();
}

/** Dismisses the banner of a shared run, which hides controls. Works even before the banner has rendered. */
export async function closeBanner(page: Page): Promise<void> {
  expect(await page.evaluate(call, ['dismissSharedBanner', false] as const)).toBe(true);
}
