import type { SignSpot } from '../atlas/mumbai.ts';
import { ageLine, letterIn } from './age-line.ts';
import { CELL, flapCellCount } from './flap.ts';
import type { Point, Rect } from './geometry.ts';
import type { LayoutKind, PresenterScale, SignBox, SignText, ViewportSize } from './layout.ts';
import { textWidth } from './text-width.ts';

/** Width of the frame drawn around a label, in drawing units. */
export const CASING = 0.12;

export interface SignMeasures {
  readonly nameSize: number;
  readonly valueSize: number;
  readonly headerHeight: number;
  readonly valueHeight: number;
  readonly paddingLeft: number;
  readonly minWidth: number;
}

/** Dimensions, in drawing units, of the label that shows a replica's name and value. */
const MEASURES = {
  wide: {
    nameSize: 0.94,
    valueSize: 2.1,
    headerHeight: 1.5,
    valueHeight: 2.7,
    paddingLeft: 0.6,
    minWidth: 8,
  },
  phone: {
    nameSize: 0.9,
    valueSize: 1.6,
    headerHeight: 1.4,
    valueHeight: 2.05,
    paddingLeft: 0.45,
    minWidth: 5.9,
  },
  'wide-dense': {
    nameSize: 0.88,
    valueSize: 1.5,
    headerHeight: 1.5,
    valueHeight: 2.1,
    paddingLeft: 0.55,
    minWidth: 6.4,
  },
  'phone-dense': {
    nameSize: 0.88,
    valueSize: 1.3,
    headerHeight: 1.4,
    valueHeight: 1.76,
    paddingLeft: 0.4,
    minWidth: 5.4,
  },
  // Presenter view, where the name too is read from afar.
  presenter: {
    nameSize: 1.42,
    valueSize: 1.9,
    headerHeight: 1.8,
    valueHeight: 2.2,
    paddingLeft: 0.5,
    minWidth: 7.6,
  },
  // Presenter view with several maps side by side, or many labels.
  part: {
    nameSize: 1.42,
    valueSize: 1.42,
    headerHeight: 1.6,
    valueHeight: 1.65,
    paddingLeft: 0.4,
    minWidth: 4.8,
  },
} satisfies Record<string, SignMeasures>;

/** A long value is set smaller, down to this size in drawing units, so that its label keeps its size and place. */
const LEAST_VALUE = { wide: 1.42, phone: 1 };
/** A map with more labels than this, or with extra lines on them, gets the smaller labels. */
const FEW = 5;
/** So does a map that is narrower or lower than this, in pixels. */
const SMALL_MAP = { width: 350, height: 270 };

/** Font size of a replica's name: at least 10.5 px, to stay legible when a crowded map shrinks its labels. */
const nameSizeOf = (m: SignMeasures, unit: number): number => Math.max(10.5, m.nameSize * unit);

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
    texts.some(({ showsAge, status }) => showsAge ?? status);
  if (presenter === 'part') return MEASURES.part;
  if (presenter && kind === 'wide') return MEASURES[isDense ? 'part' : 'presenter'];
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
  if (text.isNameOnly) {
    const width = textWidth(name, nameSizeOf(m, unit)) + 2 * m.paddingLeft * unit;
    return { text, name, width: Math.ceil(width), height: m.headerHeight * unit };
  }
  const cell = CELL * LEAST_VALUE[presenter === 'part' ? 'wide' : kind];
  const cells = Math.max(4, flapCellCount(text.value));
  const line = text.showsAge ? ageLine(unit, presenter !== false) : 0;
  const status = text.status === undefined ? 0 : ageLine(unit, presenter !== false);
  const width = Math.max(
    textWidth(text.note ?? '', letterIn(line)) + 2 * m.paddingLeft * unit,
    textWidth(text.status?.widestText ?? '', letterIn(status)) + 1.2 * unit,
    // The band has room for the leader's flag after the name.
    textWidth(name, nameSizeOf(m, unit)) + (m.paddingLeft + 0.85 * m.headerHeight) * unit,
    (m.paddingLeft + cells * cell + lampsWidth(text.replicaCount ?? 1)) * unit,
    m.minWidth * unit,
  );
  return {
    text,
    name,
    width: Math.ceil(width),
    height: (m.headerHeight + m.valueHeight) * unit + line + (text.status?.lines ?? 0) * status,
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
): Omit<SignBox, 'leaderBadge'> => {
  const corner = signRect(node, spot, sign, unit);
  // Clamp to the viewport: in a narrow one, not all value labels fit beside the network.
  const most = viewport.width - 0.35 * unit - sign.width;
  const x = Math.max(0.35 * unit, Math.min(most, corner.x));
  const rect = { x, y: corner.y, width: sign.width, height: sign.height };
  return {
    host: sign.text.host,
    rect,
    name: sign.name,
    headerHeight: m.headerHeight * unit,
    nameSize: nameSizeOf(m, unit),
    valueSize: m.valueSize * unit,
    paddingLeft: m.paddingLeft * unit,
    connectorLine: stemOf(node, rect, spot.side, unit),
  };
};
