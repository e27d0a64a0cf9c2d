/**
 * Renders the standalone essay pages to static HTML at build time.
 *
 * Each figure gets a "still", which is a static picture. The still is shown until the interactive
 * figure has loaded, and to readers without JavaScript.
 *
 * To make a still, the real figure component is rendered in a simulated DOM (dom.ts), and the
 * simulation worker runs on the same thread. This module advances the animation frames until the
 * markup stops changing. It then copies the markup and strips the interactive parts from the copy.
 */
import { fakeElementSize } from './dom.ts';
import '../../content/systems/index.ts';
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { renderToStaticMarkup } from 'react-dom/server';
import { DIALS } from '../../content/dials/dials.ts';
import { simulateAllDialPositions } from '../../content/dials/runs.ts';
import type { DialId } from '../../content/dials/dials.ts';
import type { DialResultTable } from '../../content/dials/runs.ts';
import { essayFigures } from '../../figure/run/essay-runs.ts';
import type { FigurePorts } from '../../figure/run/figure-app.ts';
import type { Language } from '../../../ui/text/load.ts';
import { ESSAY_FILE_NAMES } from '../files.ts';
import { loadEssayText } from '../text/load.ts';
import { PrecomputedDial } from '../../figure/dial/dial-figure.tsx';
import { Figure, loadFigureServices } from '../../figure/figure.tsx';
import type { FigureServices } from '../../figure/figure.tsx';
import { QueryRunner } from '../../../worker/run/queries.ts';
import { fullEngine } from '../../../worker/run/full-engine.ts';
import { createRunHandler } from '../../../worker/run/serve.ts';
import { isFigureDrawn } from './drawn.ts';
import { EssayPage } from './essay-page.tsx';
import { NOT_ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

/** The size of a figure's picture in px, at the full column width and on a phone. */
const SIZES = { wide: { width: 678, height: 415 }, narrow: { width: 360, height: 289 } };

/**
 * A figure counts as fully rendered when its markup has not changed for this many consecutive
 * frames.
 */
const QUIET_FRAMES = 4;
const MAX_FRAMES = 2000;

const ticks = new Set<(elapsedMs: number) => void>();
/**
 * The tasks that are waiting to run: messages to and from the in-process worker, and work that the
 * worker has deferred.
 */
const pendingTasks: (() => void)[] = [];

const ports: FigurePorts = {
  reducedMotion: false,
  everyFrame: (tick) => {
    ticks.add(tick);
    return () => ticks.delete(tick);
  },
  openChannel: (onMessage) => {
    const { handle: sendToWorker } = createRunHandler({
      ...fullEngine,
      wallMs: () => 0,
      post: (message) => pendingTasks.push(() => onMessage(message)),
      defer: (work) => pendingTasks.push(work),
      loadQueryRunner: (then) => then(QueryRunner),
    });
    return {
      post: (message) => pendingTasks.push(() => sendToWorker(message)),
      close: () => pendingTasks.splice(0),
    };
  },
};

/** Advances frames and delivers worker messages until the figure in `box` stops changing. */
async function settle(box: Element, address: string): Promise<void> {
  let before = '';
  let quiet = 0;
  for (let frame = 0; quiet < QUIET_FRAMES; frame++) {
    if (frame > MAX_FRAMES) throw new Error(`no picture of ${address}: ${box.textContent}`);
    for (const tick of ticks) tick(16);
    while (pendingTasks.length > 0) pendingTasks.shift()!();
    // oxlint-disable-next-line no-await-in-loop
    await new Promise((resolve) => setTimeout(resolve));
    quiet = isFigureDrawn(box) && box.innerHTML === before ? quiet + 1 : 0;
    before = box.innerHTML;
  }
}

/** Removes the elements and attributes of a figure that work only with JavaScript. */
function stripInteractivity(box: Element): void {
  for (const part of box.querySelectorAll(
    'canvas, .map-probe, .map-hit, .map-sheath, .map-sheath-gap, .map-sign-hit, .map-focus-ring',
  ))
    part.remove();
  for (const part of box.querySelectorAll('.run-figure-picture [tabindex]')) {
    part.removeAttribute('tabindex');
    if (part.hasAttribute('aria-label') || part.hasAttribute('role'))
      part.setAttribute('role', 'img');
  }
  for (const layer of box.querySelectorAll('svg.map-layer'))
    layer.removeAttribute('preserveAspectRatio');
  // A cable in a static picture cannot be cut, so do not expose it as a control.
  for (const cable of box.querySelectorAll('.map-cable')) {
    cable.removeAttribute('role');
    cable.removeAttribute('aria-label');
  }
}

async function renderStill(host: FigureServices, address: string) {
  const box = document.body.appendChild(document.createElement('div'));
  const root = createRoot(box);
  root.render(<Figure host={host} address={address} />);
  await settle(box, address);
  const copy = box.cloneNode(true) as Element;
  root.unmount();
  box.remove();
  stripInteractivity(copy);
  return copy.innerHTML;
}

/**
 * Renders a static picture of a map for each width in `SIZES`. One picture is not enough, because a
 * map is laid out by JavaScript rather than CSS.
 */
async function mapStills(host: FigureServices, address: string) {
  const stills: ReactNode[] = [];
  for (const [width, size] of Object.entries(SIZES)) {
    Object.assign(fakeElementSize, size);
    // oxlint-disable-next-line no-await-in-loop
    const markup = { __html: await renderStill(host, address) };
    stills.push(
      <div
        key={width}
        className="essay-still"
        data-width={width}
        dangerouslySetInnerHTML={markup}
      />,
    );
  }
  return stills;
}

const tables: Partial<Record<DialId, DialResultTable>> = {};

/**
 * Renders the stills (static pictures) of a dial, which is a figure with sliders. One still shows
 * the dial's initial position. If the dial names a different position for printing, a second still
 * shows that one. It is used on paper, and for readers without JavaScript.
 */
function dialStills(host: FigureServices, id: DialId) {
  const table = (tables[id] ??= simulateAllDialPositions(id));
  return [...new Set([DIALS[id].printed, 0])].map((stop) => (
    <div key={stop} className={stop === 0 ? 'essay-still' : 'essay-printed'}>
      <div className="run-figure">
        <PrecomputedDial host={host} id={id} stop={stop} table={table} isPrinted={stop > 0} />
      </div>
    </div>
  ));
}

async function renderPage(language: Language) {
  const text = await loadEssayText(language);
  const host = await loadFigureServices(language, ports, '../');
  const stills = new Map<string, ReactNode>();
  for (const [id, figure] of Object.entries(essayFigures()))
    if ('dial' in figure) stills.set(id, dialStills(host, figure.dial));
    // oxlint-disable-next-line no-await-in-loop
    else stills.set(id, await mapStills(host, figure.address));
  const body = renderToStaticMarkup(
    <EssayPage
      text={text}
      language={language}
      words={host.words}
      renderFigure={(figure, id) => (
        <>
          {stills.get(id)}
          <output {...NOT_ANNOUNCED_PROPS} className="essay-waiting">
            <span>{host.dialText.gettingReady}</span>
            <strong>{`${host.text.problems.crashed} ${host.text.problems.reload}`}</strong>
          </output>
          <div className="essay-live" data-figure={JSON.stringify(figure)} />
        </>
      )}
    />,
  );
  const { description, preview } = text;
  const title = `${text.title} ${text.subtitle}`;
  return { language, address: ESSAY_FILE_NAMES[language], title, description, preview, body };
}

/**
 * Renders the essay in each language, and returns each page's HTML body, file name and metadata.
 */
export async function renderEssayPages() {
  return [await renderPage('en'), await renderPage('hi-Latn'), await renderPage('hi')];
}
