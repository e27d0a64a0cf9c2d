/** Exports the map, caption, client values and consistency result as a self-contained image. */
import { currentMode } from '../../../app/run/main-service.ts';
import { metricsOf, outcomesIn } from '../../../worker/shared/metrics.ts';
import { anomalySum, availabilityNotes } from '../../../formats/report/outcomes.ts';
import type { State } from '../../../app/state/state.ts';
import { SvgContext, escaped } from '../../../map/render/svg-context.ts';
import { textWidth } from '../../../map/render/text-width.ts';
import type { Messages } from '../../../i18n/en.ts';
import { moment, rupees } from '../../../i18n/format.ts';
import { personName } from '../../../i18n/names.ts';
import { captionText, modeWithLevelsText } from '../../../wording/caption-text.ts';
import { readPalette } from '../../../map/components/palette.ts';
import { anomalyText, gradedVerdict, windowName } from '../../../wording/outcomes.ts';
import { sideName } from '../../../wording/sides.ts';
import { embeddedFontsStyle } from './font.ts';
import { svgSnapshot } from './svg-snapshot.ts';

const MARGIN = 20;
const LINE = 1.35;
/** PNG width in pixels, enough for a projector. */
const PNG_WIDTH = 1920;

interface TextBlock {
  readonly text: string;
  readonly fontSize: number;
  readonly fontWeight: 400 | 700;
}

export function wrapImageText(
  { text, fontSize, fontWeight }: TextBlock,
  width: number,
): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = [lines.at(-1), word].filter(Boolean).join(' ');
    if (lines.length > 0 && textWidth(longer, fontSize, fontWeight) <= width)
      lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Lays out paragraphs downwards from `top`. Returns their markup and bottom edge. */
function block(text: readonly TextBlock[], top: number, width: number) {
  let y = top + MARGIN / 2;
  let markup = '';
  for (const one of text) {
    for (const line of wrapImageText(one, width - 2 * MARGIN)) {
      y += one.fontSize * LINE;
      markup +=
        `<text x="${MARGIN}" y="${(y - 0.3 * one.fontSize).toFixed(1)}" font-size="${one.fontSize}"` +
        ` font-weight="${one.fontWeight}">${escaped(line)}</text>`;
    }
  }
  return { markup, bottom: Math.ceil(y + MARGIN / 2) };
}

const wording = (broken: string | null): readonly TextBlock[] =>
  broken === null ? [] : [{ text: broken, fontSize: 16, fontWeight: 700 }];

export const headingOf = (words: Messages, state: State, index: number): string =>
  `${index + 1}. ${modeWithLevelsText(words, state.scenario, currentMode(state))}`;

/** Returns the image's caption. It is worded as for a read-only run, so that it never tells the reader to click. */
function captionOf(words: Messages, state: State): string {
  const { main, secondLine } = captionText(words, { ...state, lock: 'play' });
  return secondLine === null ? main : `${main} ${secondLine}`;
}

function above(words: Messages, state: State, heading: string | null): readonly TextBlock[] {
  const caption = captionOf(words, state);
  const first = heading ?? state.title;
  if (first === null) return [{ text: caption, fontSize: 22, fontWeight: 700 }];
  return [
    { text: first, fontSize: 22, fontWeight: 700 },
    { text: caption, fontSize: 16, fontWeight: 400 },
  ];
}

/** The dashboard's figures and example, for the window on screen. */
function figures(words: Messages, { scenario, summary, showWholeRun }: State): TextBlock[] {
  const outcomes = outcomesIn(summary, showWholeRun);
  const { sides, example, availability } = outcomes;
  const { answered } = words.outcomes;
  const { text: verdict } = gradedVerdict(words, scenario, metricsOf(summary), outcomes);
  const shares = sides.map(
    (side) => `${sideName(words, scenario, [side.name])}: ${answered(side)}`,
  );
  const counts = [
    windowName(words, outcomes.window, summary.time, showWholeRun),
    ...(sides.length === 0 && availability.closed > 0 ? [answered(availability)] : shares),
    ...availabilityNotes(words, outcomes),
  ];
  const lines = [counts.join(' · '), ...(example ? [anomalyText(words, scenario, example)] : [])];
  return [
    {
      text: example ? `${verdict}: ${anomalySum(words, outcomes)}` : verdict,
      fontSize: 18,
      fontWeight: 700,
    },
    ...lines.map((text): TextBlock => ({ text, fontSize: 16, fontWeight: 400 })),
  ];
}

export function below(words: Messages, state: State): readonly TextBlock[] {
  const { scenario, summary } = state;
  const phones = summary.phones.flatMap(({ name, balance }) =>
    balance === null ? [] : [`${personName(words, name)}: ${rupees(balance)}`],
  );
  return [
    ...figures(words, state),
    ...(phones.length > 0
      ? [{ text: phones.join(' · '), fontSize: 16, fontWeight: 400 as const }]
      : []),
    {
      text: [
        modeWithLevelsText(words, scenario, currentMode(state)),
        moment(summary.time),
        words.app.name,
      ].join(' · '),
      fontSize: 14,
      fontWeight: 400,
    },
  ];
}

const nextFrame = (): Promise<void> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => resolve());
  });

/** Captures the next frame of the message animation as SVG, by temporarily replacing the canvas's `getContext`. */
async function messagesOn(canvas: HTMLCanvasElement): Promise<string> {
  const context = new SvgContext();
  Object.defineProperty(canvas, 'getContext', { configurable: true, value: () => context });
  // Wait two frames, because the first may be drawn on the real canvas instead of into `context`.
  await nextFrame();
  await nextFrame();
  Reflect.deleteProperty(canvas, 'getContext');
  return context.markup;
}

function settleMotion(mapElement: Element): void {
  for (const animation of mapElement.getAnimations({ subtree: true })) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
}

/** The hazard stripes that frame the image of a run with an injected bug, as on the page. */
const STRIPES =
  '<pattern id="broken" width="16" height="16" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">' +
  '<rect width="16" height="16" fill="#14191e"/><rect width="8" height="16" fill="#f5c81e"/></pattern>';

const striped = (width: number, height: number): string =>
  `${STRIPES}<rect width="${width}" height="${height}" fill="none" stroke="url(#broken)" stroke-width="16"/>`;

/** A run to include in the image. `broken` describes its injected bugs, or is null. */
export interface PictureSource {
  readonly state: State;
  readonly bugLabel: string | null;
}

interface DrawnMap {
  readonly width: number;
  readonly height: number;
  readonly markup: string;
}

/** Captures one map as SVG. `font` is the exported image's default font, so labels need not repeat it. */
async function mapOf(mapElement: HTMLElement, font: string): Promise<DrawnMap> {
  const canvas = mapElement.querySelector<HTMLCanvasElement>('canvas.map-layer');
  const [lower, upper] = mapElement.querySelectorAll<SVGSVGElement>('svg.map-layer');
  if (!canvas || !lower || !upper) throw new Error('no map');
  settleMotion(mapElement);
  const messages = await messagesOn(canvas);
  const labelled = messages.replaceAll(` font-family="${escaped(font)}"`, '');
  const { width, height } = lower.viewBox.baseVal;
  const sea = getComputedStyle(mapElement).backgroundColor;
  const markup =
    `<rect width="${width}" height="${height}" fill="${sea}"/>` +
    `${svgSnapshot(lower)}${labelled}${svgSnapshot(upper)}`;
  return { width, height, markup };
}

const GAP = 12;

function besideEachOther(
  words: Messages,
  systems: readonly PictureSource[],
  maps: readonly DrawnMap[],
  top: number,
) {
  const heads = systems.map(({ state, bugLabel }, i) => {
    const heading = systems.length > 1 ? headingOf(words, state, i) : null;
    return block([...wording(bugLabel), ...above(words, state, heading)], top, maps[i]!.width);
  });
  const mapTop = Math.max(...heads.map(({ bottom }) => bottom));
  const feet = systems.map(({ state }, i) =>
    block(below(words, state), mapTop + maps[i]!.height, maps[i]!.width),
  );
  let x = 0;
  const columns = maps.map(({ width, height, markup }, i) => {
    const map = `<svg y="${mapTop}" width="${width}" height="${height}">${markup}</svg>`;
    const column = `<g transform="translate(${x} 0)">${heads[i]!.markup}${map}${feet[i]!.markup}</g>`;
    x += width + GAP;
    return column;
  });
  return { markup: columns.join(''), bottom: Math.max(...feet.map(({ bottom }) => bottom)) };
}

/** Renders the map of each given run into one SVG document. Rejects if a map is not mounted. */
export async function svgPicture(
  words: Messages,
  systems: readonly PictureSource[],
): Promise<string> {
  const mapElements = [...document.querySelectorAll<HTMLElement>('.map-stage')];
  const probe = mapElements[0]?.querySelector<HTMLElement>('.map-probe');
  if (!probe || mapElements.length < systems.length) throw new Error('no map');
  const { background, ink, font } = readPalette(probe);
  const maps = await Promise.all(systems.map((_, i) => mapOf(mapElements[i]!, font)));
  const width = maps.reduce((sum, map) => sum + map.width + GAP, -GAP);
  const { state } = systems[0]!;
  const title = state.title ?? captionOf(words, state);
  const shared = systems.length > 1 && state.title !== null;
  const lead = shared ? block([{ text: title, fontSize: 22, fontWeight: 700 }], 0, width) : null;
  const { markup, bottom } = besideEachOther(words, systems, maps, lead?.bottom ?? 0);
  const fonts = await embeddedFontsStyle(font);
  const families = escaped(font);
  const isBroken = systems.some(({ bugLabel }) => bugLabel !== null);
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${bottom}"` +
    ` viewBox="0 0 ${width} ${bottom}" font-family="${families}" fill="${ink}">` +
    `<title>${escaped(title)}</title>${fonts}` +
    `<rect width="${width}" height="${bottom}" fill="${background}"/>${lead?.markup ?? ''}${markup}` +
    `${isBroken ? striped(width, bottom) : ''}</svg>`
  );
}

/** Maximum number of frames to wait for the image's embedded font to load. */
const FONT_FRAMES = 120;

/** True if the first line of text has been drawn. Text is invisible until its font has loaded. */
function isTextDrawn(context: CanvasRenderingContext2D, scale: number): boolean {
  const { data } = context.getImageData(0, 0, 200 * scale, 40 * scale);
  return data.some((value, i) => value !== data[i % 4]);
}

export async function pngPicture(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.max(2, PNG_WIDTH / image.width);
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(image.width * scale);
  canvas.height = Math.round(image.height * scale);
  const context = canvas.getContext('2d');
  if (!context) throw new Error('no canvas');
  for (let frame = 0; frame < FONT_FRAMES; frame++) {
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    if (isTextDrawn(context, scale)) break;
    await nextFrame();
  }
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no picture'))), 'image/png');
  });
}
