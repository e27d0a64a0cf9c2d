import type { Locator, Page } from '@playwright/test';
import type { Micros, Run, Scenario } from '../../src/library.ts';
import { parseScenario } from '../../src/engine/scenario/schema.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { newRunOf } from '../../src/formats/scenario/run-file.ts';
import { en } from '../../src/ui/text/editor/en.ts';
import { en as words } from '../../src/ui/text/en.ts';

import { commandJson } from '../cli/command.ts';
import {
  expectHash,
  openFreePlay,
  readShareLink,
  reloadFreePlay,
  replayed,
  waitForFreePlay,
} from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { control } from './steps/controls.ts';
import { finger, mouse } from './steps/strokes.ts';
import { EDITOR_WORDS, begin, openEditor, press, saved, unfold } from './steps/editor.ts';
import { presetLanguage, sampleLanguage } from './steps/languages.ts';
import { expect, test, speedUp } from './steps/test.ts';
import { goTo, openPage } from './steps/page.ts';

test.use({ savesData: true });

const button = (within: Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const item = (section: Locator, name: string): Locator =>
  section.getByRole('group', { name, exact: true });

function hashesInNode(run: Run, until: Micros): { prefix: number; trace: string } {
  const simulation = replayed(run, until);
  return { prefix: simulation.prefixHash(), trace: simulation.traceHash() };
}

/** The id that the editor generates for the new link between the sites Worli and Vashi. */
const NEW = 'worli-vashi';

/** Builds a ring of three sites, each with a host, a replica and a client, plus a cut and its repair. */
async function build(page: Page, editor: Locator): Promise<void> {
  await begin(page, editor, 'small');
  await editor.getByLabel(en.add.which).selectOption('vashi');
  await press(page, button(editor, en.add.site));
  const cables = await unfold(page, editor, 'fibres');
  for (const [n, name] of [NEW, words.fibres['sion-panvel-bridge']].entries()) {
    await press(page, cables.locator('summary', { hasText: name }));
    const cable = item(cables, en.things.fibres({ name }));
    await cable.getByLabel(en.fields.min).fill(String(20 + n));
    await cable.getByLabel(en.fields.max).fill(String(23.5 + n));
    await cable.getByLabel(en.fields.loss).fill('1');
  }
  const services = await unfold(page, editor, 'services');
  await press(page, services.locator('summary', { hasText: 'main' }));
  const main = item(services, en.things.services({ name: 'main' }));
  await main.getByLabel(en.fields.mode).selectOption('tunable');
  await main.getByLabel(en.fields.write).selectOption('2');
  await main.getByLabel(en.fields.readRepair).selectOption('blocking');
  const phones = await unfold(page, editor, 'clients');
  await press(page, button(phones, en.add.client));
  const phone = item(phones, en.things.clients({ name: 'phone-1' }));
  await phone.getByLabel(en.fields.site).selectOption('vashi');
  await phone.getByLabel(en.fields.host).selectOption('vashi');
  await phone.getByLabel(en.fields.deadline).fill('800');
  const faults = await unfold(page, editor, 'timeline');
  await press(page, button(faults, en.add.act));
  const cut = item(faults, en.things.timeline({ name: '1' }));
  await cut.getByLabel(en.fields.at).fill('1.2');
  await press(page, cut.getByText(NEW, { exact: true }));
  await press(page, button(faults, en.add.act));
  const pays = item(faults, en.things.timeline({ name: '2' }));
  await pays.getByLabel(en.fields.at).fill('1.5');
  await pays.getByLabel(en.fields.act).selectOption('invoke');
  await pays.getByLabel(en.fields.client).selectOption('phone-1');
  await pays.getByLabel(en.fields.key).selectOption('wallet');
  await press(page, button(faults, en.add.act));
  const heals = item(faults, en.things.timeline({ name: '3' }));
  await heals.getByLabel(en.fields.act).selectOption('heal');
  await press(page, heals.getByText(NEW, { exact: true }));
}

async function runIt(page: Page, editor: Locator): Promise<void> {
  await press(page, button(editor, en.run));
  await expect(editor).toHaveCount(0);
  await stopAfterItsFaults(page);
}

async function stopAfterItsFaults(page: Page): Promise<void> {
  await waitForFreePlay(page);
  await expect(page.locator('main.stage')).not.toHaveAttribute('data-blank');
  await expect(async () => {
    expect((await readShareLink(page)).link.playhead).toBeGreaterThan(4_000_000);
  }).toPass({ timeout: 90_000 });
  await press(page, control({ page }, 'pause'));
}

const scenarioOf = (text: string): Scenario => {
  const parsed = parseScenario(JSON.parse(text));
  if (!parsed.ok) throw new Error(`${parsed.problem.kind} at ${parsed.problem.path}`);
  return parsed.value;
};

test('a scenario built in the editor has the same trace hash in the page and on the CLI @touch @prove', async ({
  page,
}) => {
  await speedUp(page);
  await page.setViewportSize(
    (page.viewportSize()?.width ?? 0) < 500
      ? { width: 360, height: 640 }
      : { width: 1280, height: 720 },
  );
  const editor = await openPage(page, 'editor');
  await build(page, editor);
  await expect(editor.getByText(en.runs)).toBeVisible();

  const file = await saved(page, button(editor, en.save));
  const scenario = scenarioOf(file.text);
  const run = newRunOf(scenario);
  expect(scenario.timeline.map(({ kind, at }) => [kind, at])).toEqual([
    ['cut', 1_200_000],
    ['invoke', 1_500_000],
    ['heal', 3_500_000],
  ]);
  const schema = editor.getByRole('link', { name: en.schema });
  const served = await page.request.get(
    new URL((await schema.getAttribute('href'))!, page.url()).href,
  );
  expect(await served.json()).toMatchObject({ title: 'CAP Local scenario, version 1' });
  await press(page, page.getByRole('button', { name: 'Share', exact: true }));
  const sheet = page.getByRole('dialog');
  const url = await sheet.getByRole('textbox').inputValue();
  await press(page, button(sheet, 'Close'));
  const link = decodeLink(url);
  expect(link.ok && link.value.run).toEqual(run);

  await runIt(page, editor);
  const here = await readShareLink(page);
  expect(here.link.run).toEqual(run);
  const node = hashesInNode(run, here.link.playhead);
  expect(here.link.prefixHash).toBe(node.prefix);
  await expectHash(page, node.trace);

  const until = ['--until', `${here.link.playhead}us`];
  for (const source of [file.path, url, `#${here.fragment}`]) {
    const report = await commandJson<{ traceHash: string }>('simulate', source, ...until);
    expect(report.traceHash, source.slice(0, 40)).toBe(node.trace);
  }

  await reloadFreePlay(page);
  await expectHash(page, node.trace);

  const again = await openEditor(page);
  await again.getByLabel(en.open).setInputFiles(file.path);
  await press(page, button(again, en.run));
  await expect(again).toHaveCount(0);
  expect((await readShareLink(page)).link.run).toEqual(run);
});

test('in the editor, an invalid value is reported at its field, disables Run, and can be undone @touch @prove', async ({
  page,
}) => {
  const editor = await openPage(page, 'editor');
  const cables = await unfold(page, editor, 'fibres');
  await press(page, cables.locator('summary', { hasText: words.fibres.harbour }));
  const cable = item(cables, en.things.fibres({ name: words.fibres.harbour }));
  const least = cable.getByLabel(en.fields.min);
  await least.fill('-5');
  await expect(least).toHaveAttribute('aria-invalid', 'true');
  await expect(least).toHaveAccessibleDescription(/Minimum, in ms.*at least 0\.001\sms/);
  await expect(button(editor, en.run)).toBeDisabled();
  await expect(editor.getByText(en.runsNot({ problemCount: 1 }))).toBeVisible();
  await press(page, editor.getByRole('list', { name: en.wrong }).getByRole('button'));
  await expect(least).toBeFocused();
  await press(page, button(editor, en.undo));
  await expect(least).toHaveValue('23');
  await expect(button(editor, en.run)).toBeEnabled();

  const name = cable.getByLabel(en.name, { exact: true });
  await name.fill('airoli');
  await name.press('Enter');
  await expect(name).toHaveAccessibleDescription(/airoli/);
  await expect(button(editor, en.run)).toBeDisabled();
  await name.fill('sea-cable');
  await name.press('Enter');
  await expect(button(editor, en.run)).toBeEnabled();

  const absurd = { name: 'absurd.json', mimeType: 'application/json' };
  await editor
    .getByLabel(en.open)
    .setInputFiles({ ...absurd, buffer: Buffer.from('{"version":1,"name":"<b>"}') });
  await expect(editor.getByText(/^This file was not opened\./)).toBeVisible();

  await goTo({ page }, 'playground');
  const again = await openEditor(page);
  await expect(again.getByText('sea-cable', { exact: true })).toBeVisible();
  const file = await saved(page, button(again, en.save));
  expect(scenarioOf(file.text).cuts[0]!.fibres).toContain('sea-cable');
});

// CI covers this in test/playground/editor/editor.test.tsx ("removing a site in the scenario editor").
// CI covers this in test/playground/editor/draft/places.test.ts ("any four places can run").
// CI covers this in test/e2e/editor.spec.ts ("a drag moves a site").
test('by keyboard alone, the user can move a site, remove a host, build four places, cut them evenly and switch mode @prove', async ({
  page,
}) => {
  const editor = await openPage(page, 'editor');
  const handle = editor.getByRole('button', { name: en.map.place({ place: 'Vashi' }) });
  await handle.press('ArrowRight');
  await page.keyboard.press('Shift+ArrowDown');
  await expect(editor.getByText(/^Vashi: 73\.\d+° east, 19\.0\d+° north\.$/)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(editor.getByLabel(en.fields.lon)).toBeFocused();
  const machines = editor.locator('details.edit-section > summary', {
    hasText: en.sections.hosts,
  });
  await machines.press('Enter');
  const vashi = machines
    .locator('xpath=..')
    .locator('details.edit-item > summary', { hasText: 'Vashi' });
  await vashi.press('Enter');
  await button(editor, en.remove({ itemName: en.things.hosts({ name: 'Vashi' }) })).press('Enter');
  // The Remove button disappears with its host, so focus moves to the section's heading.
  await expect(machines).toBeFocused();
  const file = await saved(page, button(editor, en.save));
  const scenario = scenarioOf(file.text);
  expect(scenario.hosts.map(({ id }) => id)).not.toContain('vashi');
  expect(scenario.services['main']!.hosts).toHaveLength(4);
  expect(scenario.sites[4]!.lon).toBeGreaterThan(72.9986);

  await button(editor, en.begin.empty).press('Enter');
  await button(editor, en.add.site).focus();
  for (let place = 0; place < 4; place += 1) await page.keyboard.press('Enter');
  await button(editor, en.run).press('Enter');
  await expect(editor).toHaveCount(0);
  await waitForFreePlay(page);
  await expect(page.getByRole('button', { name: /^Kabir: pay/ })).toBeVisible();
  await page.keyboard.press('1');
  await expect(page.getByRole('region', { name: words.app.mapOfAny })).toContainText(
    /2\sof\s4.*2\sof\s4/,
  );
  await page.keyboard.press('m');
  await expect(page.getByRole('radio', { name: /^AP/ })).toBeChecked();
});

// CI covers this in test/playground/editor/editor-draft.test.tsx ("an unsaved draft in the scenario editor survives a page reload").
test('in the editor, a half-typed name is kept when the browser’s Back leaves the page, and the draft survives a reload @prove', async ({
  page,
}) => {
  await openFreePlay(page, './?playground');
  const editor = await openEditor(page);
  const cuts = await unfold(page, editor, 'cuts');
  await press(page, button(cuts, en.add.cut));
  const name = item(cuts, en.things.cuts({ name: 'Nariman Point' })).getByLabel(en.name);
  await name.fill('the-tip');
  await page.goBack();
  await expect(editor).toHaveCount(0);
  await reloadFreePlay(page);
  const again = await openEditor(page);
  await unfold(page, again, 'cuts');
  await expect(again.getByText('the-tip', { exact: true })).toBeVisible();
  // Undo reverts the editor to the running scenario, but never deletes saved work.
  await press(page, button(again, en.undo));
  await expect(again.getByText('the-tip', { exact: true })).toHaveCount(0);
  await reloadFreePlay(page);
  await expect(await unfold(page, await openEditor(page), 'cuts')).toContainText('the-tip');
});

test('on the editor’s map a drag moves a site, and a press adds one @touch', async ({ page }) => {
  const editor = await openPage(page, 'editor');
  const handle = editor.getByRole('button', { name: en.map.place({ place: 'Worli' }) });
  await handle.scrollIntoViewIfNeeded();
  const box = (await handle.locator('.edit-site-hit').boundingBox())!;
  expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(43.9);
  const at = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const coarse = await page.evaluate(() => matchMedia('(pointer: coarse)').matches);
  const pen = coarse ? await finger(page) : mouse(page);
  await pen.down(at);
  for (const far of [6, 12, 18, 24, 30]) await pen.move({ x: at.x - far, y: at.y - far / 3 });
  await pen.up();
  const places = await unfold(page, editor, 'sites');
  const lon = item(places, en.things.sites({ name: 'Worli' })).getByLabel(en.fields.lon);
  await expect(async () => {
    // Retry: the browser may swallow a tap right after a drag as part of a fling.
    if (!(await lon.isVisible()))
      await press(page, places.locator('summary', { hasText: 'Worli' }));
    await expect(lon).toBeVisible({ timeout: 2000 });
  }).toPass();
  await expect(lon).not.toHaveValue('72.8169');
  await press(page, button(editor, en.undo));
  await expect(lon).toHaveValue('72.8169');
  const map = editor.getByRole('group', { name: en.map.label });
  await expect(map).toBeInViewport();
  await map[coarse ? 'tap' : 'click']({ position: { x: 15, y: 15 } });
  await expect(button(map, en.map.place({ place: 'A' }))).toBeVisible();
});

for (const language of sampleLanguage('hi')) {
  // CI covers this in test/e2e/pages.spec.ts ("every page has its address, title and Share, passes axe").
  test(`the scenario editor passes the axe accessibility checks in both themes, with valid and invalid input: ${language} @touch @prove`, async ({
    page,
  }) => {
    await presetLanguage(page, language, true);
    const text = EDITOR_WORDS[language];
    const editor = await openPage(page, 'editor');
    await editor.getByLabel(text.begin.label).selectOption('mumbai-island-cut');
    await press(page, button(editor, text.begin.open));
    for (const section of await editor.locator('details.edit-section').all()) {
      if (!(await section.evaluate((part: HTMLDetailsElement) => part.open)))
        await press(page, section.locator('> summary'));
      const first = section.locator('details.edit-item > summary').first();
      if ((await first.count()) > 0) await press(page, first);
    }
    await expectAccessible(page);
    await editor.getByLabel(text.fields.detectionDelay).fill('');
    await expect(button(editor, text.run)).toBeDisabled();
    await expectAccessible(page);
    const width = await editor.evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth);
    expect(width).toBe(0);
  });
}
