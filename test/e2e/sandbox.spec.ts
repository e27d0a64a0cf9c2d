import type { Page } from '@playwright/test';
import { withProtocol } from '../../src/engine/internal.ts';
import { commandJson } from '../cli/command.ts';
import { example } from '../engine/custom/protocols.ts';
import { expectHash, fragmentOf, runOf, waitForFreePlay } from './run-by-link.ts';
import { expect, test } from './steps/test.ts';

const linkTo = (source: string): string => fragmentOf(withProtocol(runOf('cp'), source), 4_000_000);
const runButton = (page: Page) => page.getByRole('button', { name: 'Run the code' });

for (const [name, tag] of [
  ['gossip', ''],
  ['primary-backup', ' @prove'],
  ['abd', ' @prove'],
] as const) {
  test(`${name}.js in a link runs only on a press, with the hash that Node gives${tag}`, async ({
    page,
  }) => {
    const fragment = linkTo(example(name));
    const { traceHash } = await commandJson<{ traceHash: string }>(
      'simulate',
      `#${fragment}`,
      '--until',
      '4s',
    );
    await page.goto(`./#${fragment}`);
    await waitForFreePlay(page);
    const caption = page.getByText('Your code decides who answers').first();
    await expect(caption).toBeHidden();
    await runButton(page).click();
    await expect(
      page
        .getByText('Your code decides who answers')
        .or(page.getByText('Network partition'))
        .first(),
    ).toBeVisible();
    await expectHash(page, traceHash);
    await expect(page.getByText('must refuse')).toBeHidden();
  });
}

test('the page outlives code that breaks a limit, and names the cause @prove', async ({ page }) => {
  for (const [code, message] of [
    ['for (;;);', 'Endless loop'],
    ['Array(2 ** 32 - 1).includes(1);', 'Endless loop'],
    ['onRequest();', 'The recursion is too deep'],
    ['const all = []; for (;;) all.push(Array(1e5).fill(1));', 'Out of memory'],
    ['node.broadcast(1); } function onMessage(node) { node.broadcast(1);', 'Message storm'],
    ['if (', 'Syntax error'],
    ["throw new Error('<b>bold</b>');", 'The code threw Error: <b>bold</b>'],
  ]) {
    await page.goto(`./#${linkTo(`function onRequest(node) { ${code} }`)}`);
    await runButton(page).click();
    await expect(page.getByText(`Line 1: ${message}`).first()).toBeVisible();
    await waitForFreePlay(page);
  }
});
