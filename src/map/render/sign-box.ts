import type { SignSpot } from '../atlas/mumbai.ts';
import { ageLine, letterIn } from './age-line.ts';
import { CELL, flapCellCount } from './flap.ts';
import type { Point, Rect } from './geometry.ts';
import type { LayoutKind, PresenterScale, SignBox, SignText, ViewportSize } from './layout.ts';
import { textWidth } from './text-width.ts';

/** Width of the frame drawn around a label, in drawing units. */
export const CASING = 0.12;

export interface SignMeasures {
  readonly name: number;
  readonly value: number;
  readonly band: number;
  readonly flap: number;
  /** Padding to the left of the text. */
  readonly inset: number;
  readonly least: number;
}

/** Dimensions, in drawing units, of the label that shows a replica's name and value. */
const MEASURES = {
  wide: { name: 0.94, value: 2.1, band: 1.5, flap: 2.7, inset: 0.6, least: 8 },
  phone: { name: 0.9, value: 1.6, band: 1.4, flap: 2.05, inset: 0.45, least: 5.9 },
  'wide-dense': { name: 0.88, value: 1.5, band: 1.5, flap: 2.1, inset: 0.55, least: 6.4 },
  'phone-dense': { name: 0.88, value: 1.3, band: 1.4, flap: 1.76, inset: 0.4, least: 5.4 },
  // Presenter view, where the name too is read from afar.
  room: { name: 1.42, value: 1.9, band: 1.8, flap: 2.2, inset: 0.5, least: 7.6 },
  // Presenter view with several maps side by side, or many labels.
  part: { name: 1.42, value: 1.42, band: 1.6, flap: 1.65, inset: 0.4, least: 4.8 },
} satisfies Record<string, SignMeasures>;

/** A long value is set smaller, down to this size in drawing units, so that its label keeps its size and place. */
const LEAST_VALUE = { wide: 1.42, phone: 1 };
/** A map with more labels than this, or with extra lines on them, gets the smaller labels. */
const FEW = 5;
/** So does a map that is narrower or lower than this, in pixels. */
const SMALL_MAP = { width: 350, height: 270 };

/** Font size of a replica's name: at least 10.5 px, to stay legible when a crowded map shrinks its labels. */
const nameSizeOf = (m: SignMeasures, unit: number): number => Math.max(10.5, m.name * unit);

/** The width that a label's status lights take, in drawing units. Several stand in two staggered rows. */
export const lampsWidth = (lamps: number): number => 1.35 + (lamps - 1) * LAMP_STEP;
export const LAMP_STEP = 0.36;

export interface SignSize {
  readonly text: SignText;
  readonly name: string;
  readonly width: number;
  readonly height: number;
}

export function signMeasures(
  kind: LayoutKind,
  presenter: PresenterScale,
  texts: readonly SignText[],
  { width, height }: ViewportSize = SMALL_MAP,
): SignMeasures {
  const isDense =
    width < SMALL_MAP.width ||
    height < SMALL_MAP.height ||
    texts.length > FEW ||
    texts.some(({ aged, status }) => aged ?? status);
  if (presenter === 'part') return MEASURES.part;
  if (presenter && kind === 'wide') return MEASURES[isDense ? 'part' : 'room'];
  return MEASURES[isDense ? (`${kind}-dense` as const) : kind];
}

export const signSize = (
  text: SignText,
  kind: LayoutKind,
  unit: number,
  presenter: PresenterScale,
  m: SignMeasures,
): SignSize => {
  const name = presenter || kind === 'phone' ? text.shortName : text.name;
  const cell = CELL * LEAST_VALUE[presenter === 'part' ? 'wide' : kind];
  const cells = Math.max(4, flapCellCount(text.value));
  const line = text.aged ? ageLine(unit, presenter !== false) : 0;
  const status = text.status === undefined ? 0 : ageLine(unit, presenter !== false);
  const width = Math.max(
    textWidth(text.note ?? '', letterIn(line)) + 2 * m.inset * unit,
    textWidth(text.status?.room ?? '', letterIn(status)) + 1.2 * unit,
    // The band has room for the leader's flag after the name.
    textWidth(name, nameSizeOf(m, unit)) + (m.inset + 0.85 * m.band) * unit,
    (m.inset + cells * cell + lampsWidth(text.lamps ?? 1)) * unit,
    m.least * unit,
  );
  return {
    text,
    name,
    width: Math.ceil(width),
    height: (m.band + m.flap) * unit + line + (text.status?.lines ?? 0) * status,
  };
};

export const signRect = (node: Point, spot: SignSpot, sign: SignSize, unit: number): Rect => {
  const { width, height } = sign;
  const x = node.x + spot.dx * unit;
  const y = node.y + spot.dy * unit;
  const reach = 1.1 * unit;
  if (spot.side === 'west') return { x: x - reach - width, y: y - height / 2, width, height };
  if (spot.side === 'east') return { x: x + reach, y: y - height / 2, width, height };
  return { x, y: spot.side === 'north' ? y - height : y, width, height };
};

const stemOf = (node: Point, rect: Rect, side: SignSpot['side'], unit: number): [Point, Point] => {
  const level = Math.max(rect.y + 0.4 * unit, Math.min(rect.y + rect.height - 0.4 * unit, node.y));
  if (side === 'west') return [node, { x: rect.x + rect.width, y: level }];
  if (side === 'east') return [node, { x: rect.x, y: level }];
  const y = side === 'north' ? rect.y + rect.height : rect.y;
  // Keep the connecting line vertical if possible. Otherwise attach it near the label's closest corner.
  const x = Math.max(rect.x + 0.9 * unit, Math.min(rect.x + rect.width - 0.9 * unit, node.x));
  return [node, { x, y }];
};

export const placeSign = (
  sign: SignSize,
  node: Point,
  spot: SignSpot,
  unit: number,
  viewport: ViewportSize,
  m: SignMeasures,
): Omit<SignBox, 'flag'> => {
  const corner = signRect(node, spot, sign, unit);
  // Clamp to the viewport: in a narrow one, not all value labels fit beside the network.
  const most = viewport.width - 0.35 * unit - sign.width;
  const x = Math.max(0.35 * unit, Math.min(most, corner.x));
  const rect = { x, y: corner.y, width: sign.width, height: sign.height };
  return {
    host: sign.text.host,
    rect,
    name: sign.name,
    bandHeight: m.band * unit,
    nameSize: nameSizeOf(m, unit),
    valueSize: m.value * unit,
    inset: m.inset * unit,
    stem: stemOf(node, rect, spot.side, unit),
  };
};
