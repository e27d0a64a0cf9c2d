/** What a phone downloads for a first visit and for a deploy, and how soon a link shows a sign of life. */
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { encodeLink } from '../../../src/formats/link/link.ts';
import { en as page } from '../../../src/ui/text/en.ts';
import { en } from '../../../src/ui/text/panels/en.ts';
import { hi } from '../../../src/ui/text/panels/hi.ts';
import { playground } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { rounded } from '../timing.ts';
import { SAVE_DATA, filesOf, host, untilSaved, untilUpdated } from '../site.ts';
import type { Files } from '../site.ts';
import { pollPage } from '../watch.ts';

const PHONE = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true };
/** The "Slow 3G" preset of Chrome's developer tools, in ms and bytes a second. */
const SLOW_3G = {
  offline: false,
  latency: 2000,
  downloadThroughput: 50_000,
  uploadThroughput: 50_000,
};
/** One of the page's first sentences, and one in the largest chunk of text. */
const SENTENCES = [page.update.ready, 'A majority orders the writes'];

interface Visitor {
  readonly locale?: string;
  readonly savesData?: boolean;
}

async function visit(browser: Browser, builds: readonly Files[], visitor: Visitor = {}) {
  const { locale = 'en', savesData = false } = visitor;
  const site = await host(builds[0]!);
  const context = await browser.newContext({ ...PHONE, locale });
  if (savesData) await context.addInitScript(SAVE_DATA);
  const tab = await context.newPage();
  await tab.goto(site.url);
  const { offline } = locale === 'hi' ? hi : en;
  await tab.locator('.ticket').first().waitFor({ state: 'attached' });
  await tab.locator('.site-tools').getByRole('button').last().click();
  await tab.locator('.stage[data-live]').waitFor();
  await untilSaved(tab, savesData ? offline.playground({ size: '#' }).slice(0, 20) : offline.whole);
  const bytes = site.bytes();
  const requests = site.paths.length;
  if (builds[1]) {
    site.deploy(builds[1]);
    await untilUpdated(tab);
  }
  const deployPercent = (100 * (site.bytes() - bytes)) / bytes;
  await context.close();
  await site.close();
  return { megabytes: bytes / 1e6, requests, deployPercent };
}

async function slowLinkMs(browser: Browser, files: Files): Promise<number> {
  const site = await host(files);
  const tab = await browser.newPage(PHONE);
  const session = await tab.context().newCDPSession(tab);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', SLOW_3G);
  const run = playground('india', 'round', 'ap');
  const link = encodeLink({ run, playhead: 5_000_000, language: null, comparedRuns: [] });
  await tab.goto(`${site.url}#${link.ok && link.value}`, { waitUntil: 'commit' });
  const isShown = `document.querySelector('progress')?.checkVisibility({ visibilityProperty: true })`;
  const ms = await pollPage(tab, `${isShown} && performance.now()`, 60_000);
  await tab.close();
  await site.close();
  return Math.round(ms as number);
}

async function buildWithout(root: string, outDir: string, sentence: string): Promise<Files> {
  const { build } = await import('vite');
  const reword = {
    name: 'reword',
    transform: (code: string) =>
      code.includes(sentence) ? { code: code.replace(sentence, 'Reworded'), map: null } : null,
  };
  await build({
    root,
    logLevel: 'silent',
    plugins: [reword],
    build: { outDir, emptyOutDir: true },
  });
  return filesOf(outDir);
}

export async function measurePage({ root, browser, folder }: BuiltPage): Promise<Figures> {
  const files = filesOf(folder);
  const visits = [];
  for (const sentence of SENTENCES)
    visits.push(
      await visit(browser, [files, await buildWithout(root, join(folder, 'next'), sentence)]),
    );
  const megabytesOf = async (visitor: Visitor) =>
    Number((await visit(browser, [files], visitor)).megabytes.toFixed(2));
  return {
    visitMB: rounded(visits[0]!.megabytes),
    requests: visits[0]!.requests,
    saveDataMB: await megabytesOf({ savesData: true }),
    deployPercent: Number(Math.max(...visits.map((one) => one.deployPercent)).toFixed(1)),
    slowLinkMs: await slowLinkMs(browser, files),
    hindiMB: await megabytesOf({ locale: 'hi' }),
    hindiSaveDataMB: await megabytesOf({ locale: 'hi', savesData: true }),
  };
}
