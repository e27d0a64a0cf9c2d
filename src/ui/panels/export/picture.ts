/**
 * The map as a picture that stands by itself, on a slide or in a chat: what is said above it, what the
 * phones and the verdict say below. Nothing in it leads outside, and every colour is its own.
 */
import { ruleNow } from '../../../store/run/main-service.ts';
import { outcomesOf } from '../../../store/run/recounts.ts';
import type { State } from '../../../store/state/state.ts';
import { SvgContext, escaped } from '../../../view/svg-context.ts';
import { textWidth } from '../../../view/text-width.ts';
import type { Messages } from '../../../words/en.ts';
import { moment, rupees } from '../../../words/format.ts';
import { personName } from '../../../words/names.ts';
import { captionText, ruleText } from '../../told/caption-text.ts';
import { readPalette } from '../../map/palette.ts';
import { caseOf, violationText, plainHeadline } from '../../told/evidence.ts';
import { CARRIED, carriedFonts } from './font.ts';
import { stillOf } from './still.ts';

/** Between text and the picture's edge, in pixels. */
const MARGIN = 20;
const LINE = 1.35;
/** Wide enough to fill a projector. */
const PNG_WIDTH = 1920;

/** Lines to the phones beside the map: the picture has their numbers below. */
const TO_THE_CARDS = '.map-tether';

interface Said {
  readonly text: string;
  readonly size: number;
  readonly weight: 400 | 700;
}

/** Broken between words where a line is full. */
export function linesOf({ text, size, weight }: Said, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = [lines.at(-1), word].filter(Boolean).join(' ');
    if (lines.length > 0 && textWidth(longer, size, weight) <= width)
      lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Sentences under each other, from `top` on. */
function block(said: readonly Said[], top: number, width: number) {
  let y = top + MARGIN / 2;
  let markup = '';
  for (const one of said) {
    for (const line of linesOf(one, width - 2 * MARGIN)) {
      y += one.size * LINE;
      markup +=
        `<text x="${MARGIN}" y="${(y - 0.3 * one.size).toFixed(1)}" font-size="${one.size}"` +
        ` font-weight="${one.weight}">${escaped(line)}</text>`;
    }
  }
  return { markup, bottom: Math.ceil(y + MARGIN / 2) };
}

const said = (broken: string | null): readonly Said[] =>
  broken === null ? [] : [{ text: broken, size: 16, weight: 700 }];

/** Where several stand beside each other: which it is, from the left, and its rule. */
export const headingOf = (words: Messages, state: State, index: number): string =>
  `${index + 1}. ${ruleText(words, state.scenario, ruleNow(state))}`;

/** A picture asks nobody to act. */
const captionOf = (words: Messages, state: State): string =>
  captionText(words, { ...state, lock: 'play' }).main;

/** `heading`: which of several it is; alone it has the title that somebody gave it. */
function above(words: Messages, state: State, heading: string | null): readonly Said[] {
  const caption = captionOf(words, state);
  const first = heading ?? state.title;
  if (first === null) return [{ text: caption, size: 22, weight: 700 }];
  return [
    { text: first, size: 22, weight: 700 },
    { text: caption, size: 16, weight: 400 },
  ];
}

/** What the phones and the verdict say, and of which run. */
export function below(words: Messages, state: State): readonly Said[] {
  const { scenario, slice } = state;
  const { operations, violations, verdict } = slice;
  const [first] = violations;
  const headline = first
    ? violationText(caseOf(words, scenario, operations), first).headline
    : plainHeadline(words, verdict, outcomesOf(operations));
  const phones = slice.phones.flatMap(({ name, balance }) =>
    balance === null ? [] : [`${personName(words, name)}: ${rupees(balance)}`],
  );
  return [
    { text: headline, size: 18, weight: 700 },
    ...(phones.length > 0 ? [{ text: phones.join(' · '), size: 16, weight: 400 as const }] : []),
    {
      text: [ruleText(words, scenario, ruleNow(state)), moment(slice.time), words.app.name].join(
        ' · ',
      ),
      size: 14,
      weight: 400,
    },
  ];
}

const nextFrame = (): Promise<void> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => resolve());
  });

/** What the map's painter paints next goes into a drawing, once: it asks its canvas what to paint on. */
async function messagesOn(canvas: HTMLCanvasElement): Promise<string> {
  const context = new SvgContext();
  Object.defineProperty(canvas, 'getContext', { configurable: true, value: () => context });
  // The first may have been asked for before.
  await nextFrame();
  await nextFrame();
  Reflect.deleteProperty(canvas, 'getContext');
  return context.markup;
}

/** What still moves on the map is where it leads to. */
function settleMotion(stage: Element): void {
  for (const animation of stage.getAnimations({ subtree: true })) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
}

/** What a picture of a protocol broken on purpose has all around it, as the page has. */
const STRIPES =
  '<pattern id="broken" width="16" height="16" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">' +
  '<rect width="16" height="16" fill="#14191e"/><rect width="8" height="16" fill="#f5c81e"/></pattern>';

const striped = (width: number, height: number): string =>
  `${STRIPES}<rect width="${width}" height="${height}" fill="none" stroke="url(#broken)" stroke-width="16"/>`;

/** A system on screen; `broken`: what is said of its mistakes, or null. */
export interface Pictured {
  readonly state: State;
  readonly broken: string | null;
}

interface DrawnMap {
  readonly width: number;
  readonly height: number;
  readonly markup: string;
}

/** Labels of messages come in the page's `font`: in the picture they are written as everything else is. */
async function mapOf(stage: HTMLElement, font: string): Promise<DrawnMap> {
  const canvas = stage.querySelector<HTMLCanvasElement>('canvas.map-layer');
  const [lower, upper] = stage.querySelectorAll<SVGSVGElement>('svg.map-layer');
  if (!canvas || !lower || !upper) throw new Error('no map');
  settleMotion(stage);
  const messages = await messagesOn(canvas);
  const labelled = messages.replaceAll(` font-family="${escaped(font)}"`, '');
  const { width, height } = lower.viewBox.baseVal;
  const sea = getComputedStyle(stage).backgroundColor;
  const markup =
    `<rect width="${width}" height="${height}" fill="${sea}"/>` +
    `${stillOf(lower)}${labelled}${stillOf(upper, TO_THE_CARDS)}`;
  return { width, height, markup };
}

/** Between two systems, in pixels. */
const APART = 12;

/** Maps beside each other at one height, each with its own words above and below it. */
function besideEachOther(
  words: Messages,
  systems: readonly Pictured[],
  maps: readonly DrawnMap[],
  top: number,
) {
  const heads = systems.map(({ state, broken }, i) => {
    const heading = systems.length > 1 ? headingOf(words, state, i) : null;
    return block([...said(broken), ...above(words, state, heading)], top, maps[i]!.width);
  });
  const mapTop = Math.max(...heads.map(({ bottom }) => bottom));
  const feet = systems.map(({ state }, i) =>
    block(below(words, state), mapTop + maps[i]!.height, maps[i]!.width),
  );
  let x = 0;
  const columns = maps.map(({ width, height, markup }, i) => {
    const map = `<svg y="${mapTop}" width="${width}" height="${height}">${markup}</svg>`;
    const column = `<g transform="translate(${x} 0)">${heads[i]!.markup}${map}${feet[i]!.markup}</g>`;
    x += width + APART;
    return column;
  });
  return { markup: columns.join(''), bottom: Math.max(...feet.map(({ bottom }) => bottom)) };
}

/** The page's maps, one for each system, as the text of an SVG file; rejects when one is not there. */
export async function svgPicture(words: Messages, systems: readonly Pictured[]): Promise<string> {
  const stages = [...document.querySelectorAll<HTMLElement>('.map-stage')];
  const probe = stages[0]?.querySelector<HTMLElement>('.map-probe');
  if (!probe || stages.length < systems.length) throw new Error('no map');
  const { page, ink, font } = readPalette(probe);
  const maps = await Promise.all(systems.map((_, i) => mapOf(stages[i]!, font)));
  const width = maps.reduce((sum, map) => sum + map.width + APART, -APART);
  const { state } = systems[0]!;
  const title = state.title ?? captionOf(words, state);
  const shared = systems.length > 1 && state.title !== null;
  const lead = shared ? block([{ text: title, size: 22, weight: 700 }], 0, width) : null;
  const { markup, bottom } = besideEachOther(words, systems, maps, lead?.bottom ?? 0);
  const fonts = await carriedFonts(font);
  const families = escaped(fonts === '' ? font : `${CARRIED}, ${font}`);
  const isBroken = systems.some(({ broken }) => broken !== null);
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${bottom}"` +
    ` viewBox="0 0 ${width} ${bottom}" font-family="${families}" fill="${ink}">` +
    `<title>${escaped(title)}</title>${fonts}` +
    `<rect width="${width}" height="${bottom}" fill="${page}"/>${lead?.markup ?? ''}${markup}` +
    `${isBroken ? striped(width, bottom) : ''}</svg>`
  );
}

/** Frames that a font inside a picture may take to be read. */
const FONT_FRAMES = 120;

/** Whether the first sentence can be seen: what is drawn in a font that is not there yet cannot. */
function isWritten(context: CanvasRenderingContext2D, scale: number): boolean {
  const { data } = context.getImageData(0, 0, 200 * scale, 40 * scale);
  return data.some((value, i) => value !== data[i % 4]);
}

/** The same in pixels, for programs that take no SVG. */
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
    if (isWritten(context, scale)) break;
    await nextFrame();
  }
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no picture'))), 'image/png');
  });
}
