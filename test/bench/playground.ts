import type { BrowserContextOptions, Page } from 'playwright';
import { builtIn, ENGINE_REVISION, TRAFFIC_SETTING_PATH } from '../../src/engine/internal.ts';
import type { Micros, Mode, Run } from '../../src/engine/internal.ts';
import { encodeLink } from '../../src/formats/link/link.ts';
import type { LinkContent } from '../../src/formats/link/link.ts';
import type { BuiltPage } from './page.ts';
import { pollPage } from './watch.ts';

export const PAGE_TIMEOUT_MS = 180_000;
/** The simulation counts as finished once no worker has posted a message for this long. */
const QUIET_MS = 1000;

export type MapName = 'mumbai' | 'india';

/** `relatives` is the default traffic, which only reads. At the other levels, strangers pay. */
export type Traffic = 'relatives' | 'round' | 'heavy';

export const playground = (scenario: MapName, traffic: Traffic, mode: Mode): Run => ({
  scenario,
  mode,
  seed: 7,
  engineRevision: ENGINE_REVISION,
  settings: [{ path: TRAFFIC_SETTING_PATH, value: traffic }],
  interventions: [],
});

export function partitioned(run: Run, from: Micros, until: Micros): Run {
  const { fibres } = builtIn(run.scenario as MapName)!.cuts[0]!;
  const interventions = [
    { kind: 'cut', at: from, fibres },
    { kind: 'heal', at: until, fibres },
  ] as const;
  return { ...run, interventions: [...interventions] };
}

/** Page script that tracks whether workers are busy. `awaited` holds the workers that have yet to reply. */
const TRACK_WORKERS = `window.heardMs = Infinity;
  window.awaited = new Set();
  window.Worker = class extends Worker {
    constructor(...given) {
      super(...given);
      awaited.add(this);
      this.addEventListener('message', ({ data }) => {
        window.heardMs = performance.now();
        if (data.type === 'fetching') awaited.add(this);
        else awaited.delete(this);
      });
    }
    postMessage(message, transfer) {
      if (message.type === 'frame') awaited.add(this);
      super.postMessage(message, transfer);
    }
    terminate() {
      awaited.delete(this);
      super.terminate();
    }
  };`;

/** Page expression for the run's trace hash, which is empty until the run is ready. */
export const HASH = `(document.querySelector('footer .run-hash')?.value ?? '')`;
/** Page expression that is true once the meters and the time line are drawn. */
export const DRAWN = `['.meter', '.run-line .time-line'].every((part) => document.querySelector(part))`;
const IS_IDLE = `${HASH} !== '' && ${DRAWN} && awaited.size === 0 && performance.now() - window.heardMs > ${QUIET_MS}`;

export async function waitFor(page: Page, expression: string, what: string): Promise<void> {
  if (!(await pollPage(page, expression, PAGE_TIMEOUT_MS))) throw new Error(`${what} did not come`);
}

export const waitUntilIdle = (page: Page): Promise<void> => waitFor(page, IS_IDLE, 'the run');

/** Opens a share link in a new page. `script` runs before the page's own scripts. */
export async function openLink(
  { browser, url }: BuiltPage,
  link: Pick<LinkContent, 'run' | 'playhead'> & Partial<LinkContent>,
  script = '',
  device: BrowserContextOptions = { viewport: { width: 1280, height: 720 } },
): Promise<Page> {
  const encoded = encodeLink(link);
  if (!encoded.ok) throw new Error(`the run has no link: ${encoded.problem.kind}`);
  const page = await browser.newPage({ ...device, serviceWorkers: 'block' });
  await page.addInitScript(TRACK_WORKERS + script);
  await page.goto(`${url}#${encoded.value}`);
  return page;
}

/** Times the next click until `selector` is painted. A message posted from an animation frame arrives after painting. */
export const timeNextClick = (
  selector: string,
): string => `void (window.opened = new Promise((resolve, reject) => {
  addEventListener('click', ({ timeStamp }) => {
    const look = () => {
      if (performance.now() - timeStamp > ${PAGE_TIMEOUT_MS}) return reject(new Error('${selector} did not come'));
      if (!document.querySelector('${selector}')) return requestAnimationFrame(look);
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => resolve(performance.now() - timeStamp);
      port2.postMessage(0);
    };
    requestAnimationFrame(look);
  }, { capture: true, once: true });
}))`;
