/** See why after a cut: cable, copies and phones by name, the moment on the map, and the way back. */
import type { Locator, Page } from '@playwright/test';
import type { Intervention, Run } from '../../src/engine/index.ts';
import { rupees } from '../../src/words/format.ts';
import type { WordsLanguage } from '../../src/words/load.ts';
import { fibreName, personName, placeName } from '../../src/words/names.ts';
import { en as proofEn } from '../../src/words/proof/en.ts';
import { hiLatn as proofHiLatn } from '../../src/words/proof/hi-latn.ts';
import { hi as proofHi } from '../../src/words/proof/hi.ts';
import { ISLAND_CITY, expectHash, openRun, pay, replayed, runOf } from './run-by-link.ts';
import { findings, withAxe } from './steps/axe.ts';
import { consistency, dashboard, finding } from './steps/dashboard.ts';
import { hurryTo } from './steps/hurry.ts';
import { CATALOGUES, speak } from './steps/languages.ts';
import * as on from './steps/page.ts';
import type { Visit } from './steps/page.ts';
import { expect, test } from './steps/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const PROOFS = { en: proofEn, 'hi-Latn': proofHiLatn, hi: proofHi } as const;
const MOMENT = 4_000_000;

const look: Intervention = {
  kind: 'invoke',
  at: 2_000_000,
  client: 'ravi',
  act: { kind: 'check', key: 'wallet' },
};

/** Asha pays while the cut is not known yet: her copy dies in a cable, and Ravi is shown the old number. */
const DIED = runOf('ap', {
  interventions: [
    { kind: 'cut', at: 1_600_000, fibres: ISLAND_CITY },
    pay(1_610_000, 'asha', 100),
    look,
  ],
});

async function opened(page: Page, run: Run, language: WordsLanguage): Promise<Visit> {
  await speak(page, language, true);
  // Another link of the same page alone would not load it anew.
  await page.goto('about:blank');
  await openRun(page, run, MOMENT);
  await expect(page.locator('html')).toHaveAttribute('lang', language);
  return { page, words: CATALOGUES[language], language };
}

const whyButton = (visit: Visit): Locator =>
  on.verdict(visit).or(dashboard(visit)).getByRole('button', { name: visit.words.verdict.seeWhy });

/** The map points out this many cables, and the two copies. */
async function expectLit(page: Page, cables: number): Promise<void> {
  await expect(page.locator('.moment-cables path')).toHaveCount(cables);
  await expect(page.locator('.moment-ring')).toHaveCount(cables === 0 ? 0 : 2);
}

for (const language of ['en', 'hi-Latn', 'hi'] as const) {
  const tag = language === 'hi' ? ['@touch'] : ['@prove'];
  test(
    `names cable, copies and phones, and shows where it happened: ${language}`,
    { tag },
    async ({ page, isMobile }) => {
      const press = (button: Locator): Promise<void> => (isMobile ? button.tap() : button.click());
      const visit = await opened(page, DIED, language);
      const { words } = visit;
      const says = PROOFS[language];
      await expect(consistency(visit)).toHaveAttribute('data-grade', 'bad');
      const contradiction = await finding(visit).innerText();
      await press(whyButton(visit));
      const panel = on.panel(visit);
      const [who, reader] = [personName(words, 'asha'), personName(words, 'ravi')];
      const place = placeName(words, 'andheri');
      const missed = { who, amount: 100, reader, place };
      const fibre = fibreName(words, 'dadar-sion-rail');
      await expect(panel).toContainText(says.cause.died({ ...missed, fibre }));
      await expect(panel).toContainText(says.fineIf({ b: reader, told: 500 }));
      await expect(panel.getByRole('figure', { name: says.picture })).toBeVisible();

      await press(panel.getByRole('button', { name: says.show }));
      await expect(panel).toHaveCount(0);
      await expect(page.getByText(says.moment.died(missed))).toBeVisible();
      await expectLit(page, 1);
      await expect(page.locator('.moment-message[data-died]')).toBeVisible();
      await expect(page.locator('.moment-plate')).toContainText(rupees(100));
      // There and then nobody had contradicted anybody, and time stands still.
      await expect(finding(visit)).not.toContainText(contradiction);
      await expect(on.button(visit, words.bar.play)).toBeVisible();

      await press(page.getByRole('button', { name: says.backTo({ at: MOMENT }) }));
      await expect(finding(visit)).toContainText(contradiction);
      await expectLit(page, 0);
      if (language === 'en') await expectHash(page, replayed(DIED, MOMENT).traceHash());
    },
  );
}

test('by keys: there, back, and the focus where it was @prove', async ({ page }) => {
  const visit = await opened(page, runOf('ap'), 'en');
  await whyButton(visit).focus();
  await page.keyboard.press('Enter');
  const show = on.panel(visit).getByRole('button', { name: proofEn.show });
  await expect(async () => {
    await page.keyboard.press('Tab');
    await expect(show).toBeFocused({ timeout: 100 });
  }).toPass();
  await page.keyboard.press('Enter');
  // No copy was sent at all: the cut was known. All three cables parted the two.
  await expectLit(page, ISLAND_CITY.length);
  await expect(page.getByRole('button', { name: proofEn.backTo({ at: MOMENT }) })).toBeFocused();
  await page.keyboard.press('Escape');
  await expectLit(page, 0);
  await expect(whyButton(visit)).toBeFocused();
  await expect(whyButton(visit)).toBeVisible();
});

test('in the opening it leads back to the story, whatever is pressed @touch @prove', async ({
  page,
}) => {
  const visit = await on.visit(page);
  await hurryTo(page, 'verdict');
  const story = visit.words.verdict.paidFrom({ paid: 700, had: 500 });
  await whyButton(visit).click();
  await on.panel(visit).getByRole('button', { name: proofEn.show }).click();
  await expectLit(page, ISLAND_CITY.length);
  await expect(on.verdict(visit)).not.toContainText(story);
  await on.button(visit, visit.words.buttons.next).click();
  await expect(on.verdict(visit)).toContainText(story);
  await expectLit(page, 0);
  await hurryTo(page, 'end');
  await expect(page.getByRole('dialog')).toContainText(visit.words.opening.end);
});

test('without a barrier: the panel with its picture, and the moment @touch @prove', async ({
  page,
}) => {
  const found: string[] = [];
  for (const language of ['en', 'hi-Latn', 'hi'] as const) {
    const visit = await opened(page, DIED, language);
    await withAxe(page);
    await whyButton(visit).click();
    const says = PROOFS[language];
    await expect(on.panel(visit).getByRole('figure')).toBeVisible();
    for (const finding of await findings(page)) found.push(`${language} why: ${finding}`);
    await on.panel(visit).getByRole('button', { name: says.show }).click();
    await expectLit(page, 1);
    for (const finding of await findings(page)) found.push(`${language} moment: ${finding}`);
  }
  expect(found).toEqual([]);
});
