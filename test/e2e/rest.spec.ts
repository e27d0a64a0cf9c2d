import { readFileSync, readdirSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { activate } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

/** Counts the page's requests for animation frames, and its messages to and from workers. */
const countActivity = (page: Page) =>
  page.addInitScript(() => {
    window.activity = 0;
    const request = window.requestAnimationFrame;
    window.requestAnimationFrame = (callback) => (window.activity++, request(callback));
    window.countOverFrames = async (frames) => {
      const before = window.activity;
      for (let frame = 0; frame < frames; frame++) await new Promise(request);
      return window.activity - before;
    };
    window.Worker = class extends Worker {
      constructor(...given) {
        super(...given);
        this.addEventListener('message', () => window.activity++);
      }
      postMessage(...given) {
        window.activity++;
        super.postMessage(...given);
      }
    };
  });

const activityOver = (page: Page, frames: number): Promise<number> =>
  page.evaluate((count) => window.countOverFrames(count), frames);

async function expectRest(page: Page): Promise<void> {
  await expect.poll(() => activityOver(page, 60)).toBe(0);
  const endless = await page.evaluate(
    () => document.getAnimations().filter(({ playState }) => playState === 'running').length,
  );
  expect(endless).toBe(0);
}

test('a paused run, or one behind a page, requests no frames and leaves its workers idle, until the user acts', async ({
  page,
}) => {
  await countActivity(page);
  const visit = await on.freePlay(page, { traffic: true });
  const time = page.locator('.run-hash');
  expect(await activityOver(page, 10)).toBeGreaterThanOrEqual(10);

  await on.goTo(visit, 'learn');
  await expectRest(page);
  const left = await time.getAttribute('data-time');
  await page.goBack();
  await expect(time).not.toHaveAttribute('data-time', left!);

  await activate(visit, 'pause');
  await expectRest(page);
  await page.keyboard.press('1');
  await expect(page.getByRole('button', { name: /, cut\. Show actions$/ }).first()).toBeVisible();

  await activate(visit, 'compare');
  await expect(page.locator('.lane .map-stage')).toHaveCount(2);
  await expectRest(page);
});

// Chromium keeps one set of what depends on any `:has()`. With a universal or common subject in it, every insertion restyles the page.
test('no style rule has a universal or common subject after :has()', async ({ page }) => {
  const folder = new URL('../../dist/assets/', import.meta.url);
  const sheets = readdirSync(folder)
    .filter((name) => name.endsWith('.css'))
    .map((name) => readFileSync(new URL(name, folder), 'utf8'));
  const planted = ['a:has(b) > *', 'a:has(b) li', 'a:has(b) > :is(#c, :not(.d))'];
  const found = await page.evaluate(
    (texts) => {
      const split = (text, separator) => {
        const parts = [''];
        let depth = 0;
        for (const letter of text) {
          depth += '(['.includes(letter) - ')]'.includes(letter);
          if (depth === 0 && separator.includes(letter)) parts.push('');
          else parts[parts.length - 1] += letter;
        }
        return parts.filter((part) => part.trim()).map((part) => part.trim());
      };
      const isUniversal = (selector) => {
        const subject = split(selector, ' >+~').at(-1);
        const [, options] = /^:(?:is|where)\((.*)\)$/.exec(subject) ?? [];
        return options
          ? split(options, ',').some(isUniversal)
          : /^([*:]|(div|span|li|button)(:|$))/.test(subject);
      };
      const selectorsOf = ({ cssRules = [], selectorText = '' }) => [
        ...split(selectorText, ','),
        ...[...cssRules].flatMap(selectorsOf),
      ];
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(texts.join('\n'));
      return selectorsOf(sheet).filter(
        (one) => isUniversal(one) && split(one, ' >+~').slice(0, -1).join().includes(':has('),
      );
    },
    [...sheets, ...planted.map((selector) => `${selector} { color: red }`)],
  );
  expect(found).toEqual(planted);
});
