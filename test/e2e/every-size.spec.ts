/** Checks on small screens and with large fonts that no text or control overlaps, is clipped or is too small. */
import type { Page } from '@playwright/test';
import { MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { BUILT_IN_SYSTEMS } from '../../src/course/content/systems/index.ts';
import type { Run } from '../../src/engine/internal.ts';
import { paymentBy, paytmScenario } from '../../src/course/content/systems/paytm/scenario.ts';
import { panelIds } from '../../src/app/state/panels.ts';
import type { LinkContent } from '../../src/formats/link/link.ts';
import { released } from '../released/fixture.ts';
import {
  fragmentOf,
  openFreePlay,
  openRun,
  partitionTimeline,
  runOf,
  followLink,
} from './run-by-link.ts';
import { dashboard } from './steps/dashboard.ts';
import { BEATS, fastForwardTo } from './steps/fast-forward.ts';
// This import registers the features, without which `panelIds` lists only the core's panels.
import './steps/features.ts';
import { presetLanguage, sampleLanguage } from './steps/languages.ts';
import { layoutDefects } from './steps/layout-defects.ts';
import { closeBanner, openPanel } from './steps/open-panel.ts';
import { expect, test } from './steps/test.ts';
import { stayWindowed } from './steps/windowed.ts';
import { sized } from '../tiers.ts';

interface Size {
  readonly name: string;
  readonly width: number;
  readonly height: number;
  /** The default font size, in px, that the browser is configured with. 16 if omitted. */
  readonly letters?: number;
}

const PROJECTOR: Size = { name: 'projector', width: 1280, height: 720 };
const SIZES: readonly Size[] = [
  { name: '320 px wide', width: 320, height: 640 },
  { name: 'small phone', width: 360, height: 640 },
  { name: 'phone', width: 390, height: 844 },
  // 640x360 also matches a 1280x720 projector at 200% zoom.
  { name: 'phone in landscape', width: 640, height: 360 },
  { name: 'projector at 150 % zoom', width: 853, height: 480 },
  { name: 'projector at 130 % zoom', width: 985, height: 554 },
  PROJECTOR,
  { name: 'desktop', width: 1440, height: 900 },
  { name: '24 px font', width: 1280, height: 720, letters: 24 },
  { name: '32 px font', width: 1280, height: 720, letters: 32 },
];
const TRIED = sized(SIZES.slice(0, 1), SIZES);

async function setSize(page: Page, { width, height, letters = 16 }: Size): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  await browser.send('Page.setFontSizes', { fontSizes: { standard: letters } });
  await browser.detach();
  await page.setViewportSize({ width, height });
  // Wait a few frames, because parts of the layout are computed from measured element sizes.
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
}

async function atEverySize(page: Page, state: string): Promise<string[]> {
  const found: string[] = [];
  for (const size of TRIED) {
    await setSize(page, size);
    for (const misfit of await layoutDefects(page)) found.push(`${size.name}, ${state}: ${misfit}`);
  }
  return found;
}

/** Cuts off both South Mumbai and Navi Mumbai, splitting the network into three sides. */
const THREE_SIDES: Run['interventions'] = [
  ...partitionTimeline().slice(0, 4),
  { kind: 'cut', at: 3_000_001, fibres: MUMBAI_CUTS[2]!.fibres },
];

const STATES: readonly (readonly [name: string, Run, at: number, Partial<LinkContent>?])[] = [
  ['partition healed', runOf('ap'), 6_000_000],
  ['partition in CP mode', runOf('cp'), 3_900_000],
  ['partition in AP mode', runOf('ap'), 3_900_000],
  ['partition in tunable mode', runOf('tunable'), 3_900_000],
  ['three-way partition', runOf('ap', { interventions: THREE_SIDES }), 3_900_000],
  ['side by side', runOf('cp'), 3_900_000, { comparedRuns: [runOf('ap')] }],
];

/** A run with many kinds of fault, so that panels show their longest content. */
const BROKEN: Run = runOf('ap', {
  interventions: [
    ...partitionTimeline(),
    { kind: 'block', at: 1_400_001, pairs: [['worli', 'bkc']] },
    { kind: 'unblock', at: 1_700_001, pairs: [['worli', 'bkc']] },
    { kind: 'crash', at: 2_200_001, host: 'andheri' },
    { kind: 'restart', at: 2_600_001, host: 'andheri' },
    { kind: 'pause', at: 3_100_001, host: 'vashi' },
    { kind: 'resume', at: 3_400_001, host: 'vashi' },
    { kind: 'storm', at: 4_600_001, fibres: ['harbour'], duration: 700_000 },
  ].toSorted((a, b) => a.at - b.at) as Run['interventions'],
});

/** A run whose list value is too long to fit in the client boxes and the replicas' value labels. */
const LISTED: Run = runOf('ap', {
  scenario: 'merging',
  interventions: ['diyas', 'marigolds, 2 kg', 'sweets'].map((item, i) => ({
    kind: 'invoke',
    at: 1_000_001 + i * 200_000,
    client: 'meera',
    request: {
      kind: 'change',
      key: 'list',
      change: { kind: 'act', name: 'add', fields: { item } },
    },
  })),
});

const paying = (at: number, client: string, key: string): Run['interventions'][number] => ({
  kind: 'invoke',
  at,
  client,
  request: {
    kind: 'change',
    key,
    change: { kind: 'act', name: 'pay-to', fields: { to: 'bank-bengaluru:divya', amount: 300 } },
  },
});

/** A run with the longest client status text: a pending inter-bank payment with a circuit breaker. */
const PENDING: Run = runOf('cp', {
  scenario: 'upi',
  settings: [{ path: 'strategy', value: 'breaker' }],
  interventions: [
    { kind: 'cut', at: 2_000_001, fibres: ['bank-bengaluru-line'] },
    paying(3_000_001, 'meera', 'bank-mumbai:meera'),
  ],
});

/** A run of the Paytm system in which Kabir has paid by every payment method and the partition never heals. */
const BILLED: Run = runOf('ap', {
  scenario: 'paytm',
  interventions: [
    ...paytmScenario.timeline.filter(({ kind }) => kind !== 'heal'),
    { ...paymentBy('kabir-neft', 300), at: 40_000_000 },
  ],
});

/** HTML with one layout defect of each kind, plus correct elements that must not be reported. */
const FAULTY = `
  <style>
    body { margin: 0; font: 16px/1.5 sans-serif }
    div { position: absolute; white-space: nowrap }
    button { padding: 0; font: inherit }
  </style>
  <div style="left: 10px; top: 10px">first words</div>
  <div style="left: 40px; top: 14px">lie here</div>
  <div style="left: 10px; top: 50px; width: 60px; overflow: hidden">too long for its box</div>
  <div style="left: 10px; top: 90px; width: 60px; border: 1px solid">longer than its frame</div>
  <div style="left: 10px; top: 130px">half of this is hidden</div>
  <div style="left: 90px; top: 130px; width: 90px; height: 30px; background: #ccc"></div>
  <div style="left: 10px; top: 170px">
    <button style="width: 16px; height: 16px">a</button><button style="width: 16px">b</button>
  </div>
  <div style="left: 300px; top: 170px"><button style="width: 60px; height: 30px">away</button></div>
  <div style="left: 10px; top: 210px; width: 100px; height: 30px; overflow-x: auto">
    <p style="width: 300px; margin: 0">to be read sideways</p>
  </div>
  <svg style="position: absolute; left: 10px; top: 250px" width="200" height="30">
    <text x="0" y="20">struck through</text>
    <path d="M0 15H200" stroke="#000" stroke-width="2" fill="none" />
  </svg>
  <div style="left: 10px; top: 290px"><select style="width: 50px"><option>a long choice</option></select></div>
  <div style="left: 200px; top: 10px; border: 1px solid">all of it</div>
  <div style="left: 200px; top: 50px"><button style="width: 90px; height: 30px">well done</button></div>`;

test('the layout checker reports each kind of defect, with no false positives', async ({
  page,
}) => {
  await page.setViewportSize({ width: 330, height: 330 });
  await page.setContent(FAULTY);
  expect(await layoutDefects(page)).toEqual([
    'text cut off: "too long for its box" by div.',
    'text over its border: "longer than its frame" in div.',
    'text covered: "half of this is hidden" by div.',
    'text cut off: "away" by body.',
    'text over text: "first words" and "lie here"',
    'line through text: "struck through" by path.',
    'text cut off: "a long choice" by its own select.',
    'control too small: "a" button. 16x16',
    'control too small: "b" button. 16x28',
    'control cut off: "away" button. by body.',
    'scrolls sideways: div. by 200 px',
  ]);
});

test('text scales with the browser’s font size setting', async ({ page }) => {
  await openRun(page, runOf('ap'), 3_900_000);
  const read = page.locator('.caption');
  const letters = () => read.evaluate((each) => parseFloat(getComputedStyle(each).fontSize));
  const phone = { name: 'phone', width: 390, height: 844 };
  await setSize(page, phone);
  const before = await letters();
  await setSize(page, { ...phone, letters: 20 });
  expect(await letters()).toBeCloseTo(before * 1.25, 1);
});

test.describe('layout at every screen and font size', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });
  test.setTimeout(900_000);

  for (const language of sampleLanguage('en')) {
    test(`every step of the opening fits: ${language}`, async ({ page }) => {
      await presetLanguage(page, language, false);
      await page.goto('./');
      const found: string[] = [];
      for (const beat of BEATS) {
        await fastForwardTo(page, beat);
        found.push(...(await atEverySize(page, beat)));
      }
      expect(found).toEqual([]);
    });

    for (const { scenario } of sized(BUILT_IN_SYSTEMS.slice(0, 1), BUILT_IN_SYSTEMS)) {
      test(`the system ${scenario.name} and its panel fit on the screen, in ${language}`, async ({
        page,
      }) => {
        await presetLanguage(page, language, false);
        await openRun(
          page,
          { ...runOf('ap'), scenario: scenario.name, interventions: [] },
          3_000_000,
        );
        await expect(page.locator('.strategy-table')).toBeVisible();
        const found = await atEverySize(page, scenario.name);
        await openPanel(page, 'system');
        found.push(...(await atEverySize(page, `${scenario.name}, its panel`)));
        expect(found).toEqual([]);
      });
    }

    test(`a long replicated list value fits on the screen: ${language} @prove`, async ({
      page,
    }) => {
      await presetLanguage(page, language, false);
      await openRun(page, LISTED, 3_000_000);
      await page.locator('.side select').first().selectOption('2');
      await expect(page.locator('.phone-row[data-client="meera"]')).toContainText(
        'marigolds, 2 kg',
      );
      expect(await atEverySize(page, 'a long list')).toEqual([]);
    });

    test(`the layout fits with a pending payment in the normal, side-by-side and presenter views: ${language} @prove`, async ({
      page,
    }) => {
      await presetLanguage(page, language, false);
      await stayWindowed(page);
      await openRun(page, PENDING, 20_000_000);
      await expect(page.locator('.row-result .mark-pending')).toBeVisible();
      const found = await atEverySize(page, 'Pending');
      await openPanel(page, 'payments');
      found.push(...(await atEverySize(page, 'payments panel')));
      await openPanel(page, null);
      await page.keyboard.press('s');
      await expect(page.locator(':is(.lane-end, .lane-rows):visible')).toHaveCount(2);
      found.push(...(await atEverySize(page, 'side by side')));
      await page.keyboard.press('s');
      // With the largest font the stage scrolls, and PageDown scrolls it.
      await setSize(page, PROJECTOR);
      await page.keyboard.press('PageDown');
      await expect(page.locator('.room-leave')).toBeVisible();
      found.push(...(await atEverySize(page, 'presenter view')));
      expect(found).toEqual([]);
    });

    test(`each payment method of the Paytm system fits, with and without the Reconciliation panel: ${language} @prove`, async ({
      page,
    }) => {
      await presetLanguage(page, language, false);
      await openFreePlay(page, `./#${fragmentOf(BILLED, 41_000_000)}`);
      await page.locator('.lent-play + button').click();
      const found: string[] = [];
      for (const [index, client] of ['kabir', 'kabir-card', 'kabir-neft'].entries()) {
        await page.locator('.dials > select').selectOption({ index });
        await expect(page.locator(`section[data-client=${client}] output`)).toBeVisible();
        found.push(...(await atEverySize(page, client)));
        await openPanel(page, 'bill');
        found.push(...(await atEverySize(page, `${client}, bill panel`)));
        await openPanel(page, null);
      }
      expect(found).toEqual([]);
    });

    test(`the recorder and its sheet for sharing fit on the screen, in ${language} @prove`, async ({
      page,
    }) => {
      const entries: Record<string, string> = JSON.parse(released('storage.json'));
      entries['cap-local'] = JSON.stringify({ ...JSON.parse(entries['cap-local']!), language });
      await page.addInitScript((all) => void Object.assign(localStorage, all), entries);
      await page.goto('./?teach');
      await page.getByRole('button', { name: 'Who can pay?' }).first().click();
      await expect(page.locator('.record-column[data-phase=done]')).toBeVisible();
      const found = await atEverySize(page, 'recorder');
      await openPanel(page, 'share-demo');
      found.push(...(await atEverySize(page, 'its sheet')));
      expect(found).toEqual([]);
    });

    test(`the playground, the side-by-side view and every panel fit on the screen, in ${language}`, async ({
      page,
    }) => {
      await presetLanguage(page, language, false);
      const found: string[] = [];
      await openRun(page, BROKEN, 6_000_000);
      for (const panel of [...panelIds(), 'speed']) {
        // These open only in a lesson, a recording or a stepped payment.
        if (['parts', 'cells', 'solution', 'share-demo', 'payment'].includes(panel)) continue;
        await openPanel(page, panel);
        found.push(...(await atEverySize(page, panel)));
        await openPanel(page, null);
      }
      for (const [state, run, at, more] of STATES) {
        await followLink(page, run, at, more);
        await expect(page.locator('.lent-sent')).toBeVisible();
        if (state === STATES[0]![0]) found.push(...(await atEverySize(page, 'a link’s banner')));
        // On a phone, a story's banner stands in for the dashboard.
        if (!more?.comparedRuns) await closeBanner(page);
        if (more?.comparedRuns) await expect(page.locator('.lane')).toHaveCount(2);
        else await expect(dashboard({ page, language })).toBeVisible();
        found.push(...(await atEverySize(page, state)));
      }
      expect(found).toEqual([]);
    });
  }
});
