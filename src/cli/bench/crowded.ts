/** `india` with 200 customers in the built page, opened by its link at a moment and left to come to rest. */
import type { Page } from 'playwright';
import { ENGINE_REVISION } from '../../engine/index.ts';
import type { Micros, Mode, Run } from '../../engine/index.ts';
import { encodeLink } from '../../share/link.ts';
import type { BuiltPage } from './page.ts';
import { when } from './watch.ts';

export const PATIENCE_MS = 900_000;
/** No worker has said anything for so long: nothing is being simulated any more. */
const QUIET_MS = 2000;

export const crowded = (mode: Mode): Run => ({
  scenario: 'india',
  mode,
  settings: [{ path: 'crowd.size', value: 200 }],
  seed: 7,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

const HEAR_WORKERS = `window.heardMs = Infinity;
  window.Worker = class extends Worker {
    constructor(...given) {
      super(...given);
      this.addEventListener('message', () => (window.heardMs = performance.now()));
    }
  };`;

const AT_REST = `document.querySelector('.stage:not([data-blank]) .meters') !== null &&
  performance.now() - window.heardMs > ${QUIET_MS}`;

/** `script` runs in the page before its own. */
export async function openCrowded(
  { browser, address }: BuiltPage,
  run: Run,
  playhead: Micros,
  script = '',
): Promise<Page> {
  const link = encodeLink({ run, playhead });
  if (!link.ok) throw new Error(`the run has no link: ${link.problem.kind}`);
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    serviceWorkers: 'block',
  });
  await page.addInitScript(HEAR_WORKERS + script);
  await page.goto(`${address}#${link.value}`);
  if (!(await when(page, AT_REST, PATIENCE_MS))) throw new Error('the run did not come');
  return page;
}
