import { expect } from '@playwright/test';
import type { FrameLocator, Page } from '@playwright/test';
import type { Intervention, Micros, Mode, Run } from '../../src/engine/internal.ts';
import { decodeLink, encodeLink } from '../../src/formats/link/link.ts';
import type { LinkContent } from '../../src/formats/link/link.ts';
import { ISLAND, pay, runOf as mumbaiRun, simulated } from '../engine/runs.ts';
import { closeBanner } from './steps/open-panel.ts';
import { en } from '../../src/ui/text/en.ts';

export { ISLAND as ISLAND_CITY, pay, simulated as replayed };

/** A timeline of about 5 s: a payment, a partition, two competing payments, and the heal. */
export function partitionTimeline(from: Micros = 0): Intervention[] {
  return [
    pay(from + 1_200_001, 'asha', 100),
    { kind: 'cut', at: from + 2_000_001, fibres: ISLAND },
    pay(from + 2_500_001, 'asha', 400),
    pay(from + 2_900_001, 'ravi', 300),
    { kind: 'heal', at: from + 4_500_001, fibres: ISLAND },
  ];
}

export function runOf(mode: Mode, more: Partial<Run> = {}): Run {
  return mumbaiRun({ mode, interventions: partitionTimeline(), ...more });
}

export function fragmentOf(run: Run, playhead: Micros, more: Partial<LinkContent> = {}): string {
  const encoded = encodeLink({ run, playhead, ...more });
  if (!encoded.ok) throw new Error(`no link: ${encoded.problem.kind} ${encoded.problem.field}`);
  return encoded.value;
}

/** Opens the run at `playhead` through a share link, and dismisses the banner that share links show. */
export async function openRun(page: Page, run: Run, playhead: Micros): Promise<void> {
  await openFreePlay(page, `./#${fragmentOf(run, playhead)}`);
  await closeBanner(page);
}

/** Follows a link in a page that has loaded, which costs far less than loading it again. The banner stays. */
export async function followLink(
  page: Page,
  run: Run,
  playhead: Micros,
  more: Partial<LinkContent> = {},
): Promise<void> {
  await page.evaluate((hash) => void (location.hash = hash), fragmentOf(run, playhead, more));
  await expectHash(page, simulated(run, playhead).traceHash());
  await waitForFreePlay(page);
}

/** Expects the result of `runOf('ap')` once both clients have paid, in a page or in an embed's frame. */
export async function expectOverdraft(view: Page | FrameLocator): Promise<void> {
  await expect(view.locator('p.caption')).toContainText(en.headline.requests.someWrong);
  await expect(view.getByRole('region', { name: 'True balance' })).toContainText(
    /[−-]₹200 true balance/,
  );
  await expect(view.getByRole('region', { name: 'Live metrics' })).toContainText(
    'Not linearizable',
  );
}

export async function openFreePlay(page: Page, address = './?embed'): Promise<void> {
  await page.goto(address);
  await waitForFreePlay(page);
}

export async function reloadFreePlay(page: Page): Promise<void> {
  await page.reload();
  await waitForFreePlay(page);
}

/** Waits for the playground and its run to load. Call this before opening a panel, since loading closes panels. */
export async function waitForFreePlay(page: Page): Promise<void> {
  // In every frame, since an assertion soon looks only twice a second.
  await page.waitForFunction(() =>
    document.querySelector('main.stage[data-step=free]:not([data-blank])'),
  );
}

interface Shared {
  readonly fragment: string;
  readonly link: LinkContent;
}

/** Reads the current share link, retrying until it includes the trace hash at the playback position. */
export async function readShareLink(page: Page): Promise<Shared> {
  let found = await offered(page);
  await expect(async () => {
    if (found.link.prefixHash === null) found = await offered(page);
    expect(found.link.prefixHash).not.toBeNull();
  }).toPass();
  return found;
}

async function offered(page: Page): Promise<Shared> {
  await page.getByRole('button', { name: en.bar.share }).click();
  const address = page.getByRole('textbox', { name: 'Link' });
  await address.waitFor();
  // Include the run's other timeline branches in the link, if the dialog offers that option.
  const others = page.getByRole('checkbox', { name: /other branch/ });
  if ((await others.count()) > 0) await others.check();
  const url = await address.inputValue();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  const fragment = url.replace(/^[^#]*#/, '');
  const decoded = decodeLink(fragment);
  if (!decoded.ok) throw new Error(`the page shared a bad link: ${decoded.problem.kind}`);
  return { fragment, link: decoded.value };
}

/** Expects the trace hash of the moment on screen. */
export async function expectHash(page: Page, hash: string): Promise<void> {
  await expect(page.locator('.run-hash')).toHaveAttribute('value', hash);
}

/** Checks that a share link replays to the same hashes in Node and in a fresh page. */
export async function expectSameReplay(page: Page, { fragment, link }: Shared): Promise<void> {
  const again = simulated(link.run, link.playhead);
  expect(again.prefixHash()).toBe(link.prefixHash);
  await page.goto('about:blank');
  await openFreePlay(page, `./#${fragment}`);
  await expectHash(page, again.traceHash());
}
