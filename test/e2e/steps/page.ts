import { expect } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';
import { MUMBAI_FIBRES } from '../../../src/engine/scenario/library/mumbai.ts';
import type { Mode } from '../../../src/engine/internal.ts';
import { TRAFFIC_LEVEL_STORAGE_KEY } from '../../../src/app/persistence/saved.ts';
import type { Messages } from '../../../src/ui/text/en.ts';
import { rupees } from '../../../src/ui/text/format.ts';
import { LANGUAGE_CHOICES } from '../../../src/ui/text/load.ts';
import type { Language } from '../../../src/ui/text/load.ts';
import {
  fibreName,
  homePlaceName,
  personName,
  placeName,
  shortPlaceName,
} from '../../../src/ui/text/names.ts';
import { dialog } from './elements.ts';
import { CATALOGUES, presetLanguage } from './languages.ts';
import { loadHomeworkText } from '../../../src/course/homework/text/load.ts';
import { PAGE_RECORDS, pageTitles } from './features.ts';
import type { PanelId } from '../../../src/app/state/panels.ts';
import { PLAYGROUNDS, pageQueryParameter } from '../../../src/app/state/destinations.ts';
import { openFreePlay } from '../run-by-link.ts';

export type Person = 'asha' | 'ravi';

/** What a replica's value label on the map shows, apart from the site name. */
export interface SignFacts {
  readonly rupees: number;
  readonly leads?: boolean;
  readonly stale?: boolean;
  readonly refusing?: boolean;
}

export interface Visit {
  readonly page: Page;
  readonly words: Messages;
  readonly language: Language;
}

export async function visit(page: Page, language: Language = 'en', address = '/'): Promise<Visit> {
  // Do not wait for the script, so that tests can see the pre-rendered HTML.
  await page.goto(address, { waitUntil: 'commit' });
  if (language !== 'en') {
    const name = LANGUAGE_CHOICES.find(({ id }) => id === language)?.name ?? '';
    // Retry until the app has loaded: the language choices become buttons only then.
    await expect(async () => {
      await button({ page }, name).first().click();
      await expect(page.locator('html')).toHaveAttribute('lang', language, { timeout: 500 });
    }).toPass();
  }
  return { page, words: CATALOGUES[language], language };
}

type On = Pick<Visit, 'page'>;

export const button = ({ page }: On, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

export const earlyLanguage = ({ page }: On, name: string): Locator =>
  page.getByRole('radio', { name, exact: true });

export const earlySkip = ({ page, words }: Pick<Visit, 'page' | 'words'>): Locator =>
  page.getByRole('checkbox', { name: words.buttons.skip, exact: true });

export const caption = ({ page }: On): Locator => page.locator('p.caption');

/** Locates a replica's value label by its accessible name, which uses the full or the short site name. */
export const sign = ({ page, words }: Visit, host: string, facts: SignFacts): Locator => {
  const called = (place: string): Locator =>
    page.getByRole('button', {
      name: words.map.sign({
        place,
        value: rupees(facts.rupees) + (facts.refusing ? `, ${words.map.refusing}` : ''),
        leaderBadgeText: facts.leads ? words.map.leader : undefined,
        stale: facts.stale ?? false,
      }),
      exact: true,
    });
  return called(placeName(words, host)).or(called(shortPlaceName(words, host)));
};

export const cable = ({ page, words }: Visit, fibre: string, isCut: boolean): Locator => {
  const ends = MUMBAI_FIBRES.find(({ id }) => id === fibre);
  if (!ends) throw new Error(`no cable ${fibre}`);
  const called = (isToggle: boolean): Locator => {
    const name = words.map.cable({
      name: fibreName(words, fibre),
      fromPlace: placeName(words, ends.a),
      toPlace: placeName(words, ends.b),
      isCut,
      isToggle,
    });
    return page.getByRole('button', { name, exact: true });
  };
  return called(false).or(called(true));
};

export const phone = ({ page, words }: Visit, person: Person): Locator =>
  page.getByRole('region', {
    name: words.phone.of({
      clientName: personName(words, person),
      place: homePlaceName(words, person, ''),
    }),
    exact: true,
  });

/** Locates the button that shows a client's balance. Clicking it opens the operation behind that balance. */
export const balance = (on: Visit, person: Person, amount: number): Locator =>
  phone(on, person).getByRole('button', {
    name: on.words.phone.behindBalance({
      clientName: personName(on.words, person),
      balance: amount,
    }),
    exact: true,
  });

export const ticket = (on: Visit, person: Person): Locator => phone(on, person).getByRole('status');

/** A phone's receipt for a confirmed payment that left the right balance. */
export const paidLeaving = ({ words }: Visit, amount: number, balance: number): string =>
  `${words.phone.receipt.paid({ amount })} ${words.phone.receipt.balanceLeft({ balance })}`;

export const payButton = (on: Visit, person: Person, amount: number): Locator =>
  phone(on, person).getByRole('button', {
    name: on.words.phone.payLabel({ clientName: personName(on.words, person), amount }),
    exact: true,
  });

/** Locates the consistency verdict shown during the opening. Afterwards the dashboard replaces it. */
export const verdict = ({ page, words }: Visit): Locator =>
  page.getByRole('region', { name: words.verdict.label, exact: true });

/** Locates a mode's radio button by its technical name, since presenter view omits the description. */
export const modeRadio = ({ page, words }: Visit, mode: Mode): Locator =>
  page
    .getByRole('group', { name: words.mode.ask })
    .getByRole('radio', { name: new RegExp(`^${words.rules[mode].technicalName}`) });

export const modeRadioLabel = ({ page, words }: Visit, mode: Mode): Locator =>
  page.locator('label', { hasText: words.rules[mode].plainName });

export const chip = ({ page }: On, group: string): Locator =>
  page.locator(`.map-chip[data-group="${group}"]`);

export const counter = ({ page }: On): Locator => page.locator('.map-counter');

export const panel = ({ page }: On): Locator => dialog(page);

export async function openMenu(on: On, language: Language = 'en'): Promise<void> {
  await button(on, CATALOGUES[language].bar.settings).click();
}

export const destination = ({ page }: On, name: string): Locator =>
  page.getByRole('navigation').getByRole('link', { name, exact: true });

export const fullPage = ({ page }: On): Locator => page.locator('main.page');

/** Goes to a page as a user does: by the header's links, a phone's menu, or Settings where there is no header. */
export async function goTo(on: On, target: PanelId): Promise<Locator> {
  const { page } = on;
  await expect(page.locator('.still, .returning')).toHaveCount(0);
  const language = (await page.locator('html').getAttribute('lang')) as Language;
  const titles = pageTitles(language);
  const follow = (name: string) =>
    page.getByRole('link').getByText(name, { exact: true }).first().click();
  if ((await page.locator('.site-header').count()) === 0) {
    await openMenu(on, language);
    await page.locator('.settings').waitFor();
  }
  const menu = page.locator('.destination-menu > button');
  const isFolded = await menu.isVisible();
  if (isFolded && target !== 'ask') await menu.click();
  const listed = target === 'operate' ? 'decide' : target;
  const parent = PAGE_RECORDS.find(({ id }) => id === listed)?.parent;
  if (parent === 'tools' && !isFolded) await button(on, titles[parent]!).click();
  else if (parent) await follow(titles[parent]!);
  if (target === 'homework') await button(on, (await loadHomeworkText(language)).open).click();
  else if (target === 'ask')
    await page.getByRole('link', { name: titles[target]!, exact: true }).click();
  else if (target === 'interview') {
    // The interview questions are the last part of Practice, and have no tab.
    await follow(titles['practice']!);
    await page.getByRole('button', { name: titles[target]! }).click();
  } else if (target === 'databases') {
    await follow(titles['library']!);
    await page.locator('[data-kind=database] > summary').click();
    await page.getByRole('button', { name: titles[target]!, exact: true }).click();
  } else if (target === 'typed-history') {
    await page.locator('.board-new > button').click();
    await button(on, titles[target]!).click();
  } else await follow(titles[target] ?? CATALOGUES[language].navigation.playground);
  if (target === 'operate') await page.locator('.layout-inputs button').last().click();
  // The playground's code may still be loading, and until then the address is that of the page before.
  if (target === 'playground') await expect(fullPage(on)).toHaveCount(0);
  else await expect(fullPage(on)).toHaveAttribute('data-page', target);
  return fullPage(on);
}

/** Starts presenter view from Teach, with what is on screen. */
export async function present(on: On): Promise<void> {
  await (await goTo(on, 'teach')).locator('.teach-start > button').click();
}

export async function chooseLanguage({ page }: On, language: Language): Promise<void> {
  const menu = page.locator('.language-menu');
  await menu.locator('summary').click();
  await menu.locator(`button[lang=${language}]`).click();
}

export const rowOf = (on: On, title: string): Locator =>
  panel(on).getByRole('button', { name: new RegExp(`^${title}`) });

export async function openFromMenu(on: On, title: string): Promise<void> {
  await openMenu(on);
  await rowOf(on, title).click();
}

export const operationRows = (on: On): Locator => panel(on).locator('tbody tr');

/** Turns off the background traffic that would start in this tab once the opening ends. */
const withoutTraffic = ({ page }: On): Promise<void> =>
  page.evaluate((key) => sessionStorage.setItem(key, 'off'), TRAFFIC_LEVEL_STORAGE_KEY);

/** Skips the opening and waits for the playground. Background traffic is off unless `traffic` is set. */
export async function skip(on: Visit, options: { readonly traffic?: boolean } = {}): Promise<void> {
  if (options.traffic !== true) await withoutTraffic(on);
  const skipButton = button(on, on.words.buttons.skip).first();
  // Presenter view has no header, and keeps Settings in the bar's menu.
  const arrival = button(on, on.words.bar.settings).or(on.page.locator('[data-room] .bar-menu'));
  await skipButton.click();
  await expect(async () => {
    // A press can be lost while the page starts. One that worked has removed the button.
    if (await skipButton.isVisible()) await skipButton.click({ timeout: 1000 });
    await expect(arrival).toBeVisible({ timeout: 1000 });
  }).toPass();
}

/** Opens the playground by its address, as Skip leaves it. Background traffic is off unless `traffic` is set. */
export async function freePlay(
  page: Page,
  {
    traffic = false,
    language = 'en',
  }: { readonly traffic?: boolean; readonly language?: Language } = {},
): Promise<Visit> {
  if (!traffic)
    await page.addInitScript(
      (key) => location.host && (sessionStorage[key] ??= 'off'),
      TRAFFIC_LEVEL_STORAGE_KEY,
    );
  if (language !== 'en') await presetLanguage(page, language, true);
  await openFreePlay(page, `./?${PLAYGROUNDS.mumbai}`);
  return { page, words: CATALOGUES[language], language };
}

/** Opens a page by its address. */
export async function openPage(page: Page, id: PanelId): Promise<Locator> {
  await page.goto(`./?${pageQueryParameter(id)}`);
  await page.waitForFunction(
    (wanted) => document.querySelector(`main.page[data-page=${wanted}]`),
    id,
  );
  return fullPage({ page });
}
