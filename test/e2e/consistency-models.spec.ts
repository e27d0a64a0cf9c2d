import type { Locator, Page } from '@playwright/test';
import {
  CONSISTENCY_MODELS,
  SESSION_GUARANTEES,
  createSimulation,
} from '../../src/engine/internal.ts';
import type { ConsistencyModel, Run } from '../../src/engine/internal.ts';
import { serializeHistories } from '../../src/formats/history/write.ts';
import type { Language } from '../../src/ui/text/load.ts';
import { PINNED_HISTORIES, PINNED_RUNS } from '../engine/checker/ladder.ts';
import { openRun, runOf } from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { activate } from './steps/controls.ts';
import { CHECKER_CATALOGUES, violatedModelsIn, check, waitForVerdicts } from './steps/histories.ts';
import { presetLanguage } from './steps/languages.ts';
import { expect, test, speedUp } from './steps/test.ts';
import { inspect } from './steps/inspect.ts';
import { inspectNames } from './steps/features.ts';
import { sized } from '../tiers.ts';
import { openPage } from './steps/page.ts';

test.use({ savesData: true });

const ordered = (models: readonly ConsistencyModel[]): ConsistencyModel[] =>
  CONSISTENCY_MODELS.filter((model) => models.includes(model));

async function openModelsAtEnd(page: Page, run: Run, language: Language = 'en'): Promise<Locator> {
  const { duration } = createSimulation(run).scenario;
  await presetLanguage(page, language, true);
  await openRun(page, run, duration);
  return openModels(page, language);
}

async function openModels(page: Page, language: Language = 'en'): Promise<Locator> {
  const panel = await inspect(page, ...inspectNames('ladder', language));
  await expect(panel.locator('.ladder')).toBeVisible();
  return panel;
}

const LANGUAGES = ['en', 'hi-Latn', 'hi'] as const;

sized(PINNED_RUNS.slice(0, 1), PINNED_RUNS).forEach(({ what, run, broken }, at) => {
  const language = LANGUAGES[at % LANGUAGES.length]!;
  // CI covers this in test/engine/checker/ladder.pinned.test.ts ("a saved run violates exactly the consistency models").
  // CI covers this in test/e2e/consistency-models.spec.ts ("a consistency model is shown as untested").
  test(`the consistency models panel marks exactly the models that a run violates: ${what} (${language}) @touch @prove`, async ({
    page,
  }) => {
    const panel = await openModelsAtEnd(page, run, language);
    expect(await violatedModelsIn(panel)).toEqual(ordered(broken));
    // Each violated model has one visible icon: in the diagram, or in the list if there is no diagram.
    const marks = panel.locator('.ladder .standing-mark-broken path:first-child');
    await expect(marks.filter({ visible: true })).toHaveCount(broken.length);
    const { ladder } = CHECKER_CATALOGUES[language].text;
    for (const model of broken) {
      const station = panel.getByRole('listitem').filter({ hasText: ladder.models[model].name });
      await expect(station.getByText(ladder.standings.broken, { exact: true })).toBeVisible();
    }
    await expectAccessible(page);
  });
});

/** The page also tries every order of a short history's writes, which finds these further violations. */
const FOUND_BY_EXACT_CHECK: Readonly<Record<string, readonly ConsistencyModel[]>> = {
  'a client’s reads alternate between two writes': ['monotonic-reads'],
  'a client reads a value that was never written': SESSION_GUARANTEES,
};

test('imported histories show their violated consistency models, each with a proof @prove', async ({
  page,
}) => {
  const { text } = CHECKER_CATALOGUES.en;
  const panel = await openPage(page, 'histories');
  const histories = PINNED_HISTORIES.map(({ history }) => history);
  await check(panel, 'litmus.jsonl', serializeHistories(histories, 'jsonl'));
  for (const { what, history, broken: foundByEngine } of PINNED_HISTORIES) {
    const broken = [...foundByEngine, ...(FOUND_BY_EXACT_CHECK[what] ?? [])];
    await panel.getByRole('button', { name: new RegExp(`^${history.id}\\b`) }).click();
    await waitForVerdicts(panel);
    expect([what, await violatedModelsIn(panel)]).toEqual([what, ordered(broken)]);
    const proofs = panel.locator('.ladder li[data-standing=broken] summary');
    await expect(proofs).toHaveCount(broken.length);
    await proofs.last().click();
    await expect(panel.locator('.ladder details[open] p').last()).toBeVisible();
    await panel.getByRole('button', { name: text.all }).click();
  }
});

test('a consistency model is shown as untested until the run has operations that could violate it', async ({
  page,
}) => {
  await speedUp(page);
  const { ladder } = CHECKER_CATALOGUES.en.text;
  await openRun(page, runOf('cp', { interventions: [] }), 2_000_000);
  await page.keyboard.press('q');
  await expect(page.locator('.wallet-phone[data-client=asha] output')).toContainText('Paid');
  const panel = await openModels(page);
  const backwards = panel
    .getByRole('listitem')
    .filter({ hasText: ladder.models['monotonic-reads'].name });
  await expect(backwards).toContainText(ladder.standings.vacuous);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Space');
  for (const _ of [1, 2]) {
    await activate({ page }, 'check');
    await expect(page.locator('.wallet-phone[data-client=asha] output')).toContainText('Checked');
  }
  await openModels(page);
  await expect(backwards).toContainText(ladder.standings.held({ answerCount: 2 }));
});
