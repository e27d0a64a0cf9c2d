import type { SignSpot } from '../atlas/mumbai.ts';
import { ageLine, letterIn } from './age-line.ts';
import { flapCellCount } from './flap.ts';
import type { Point, Rect } from './geometry.ts';
import type { LayoutKind, PresenterScale, SignBox, SignText, ViewportSize } from './layout.ts';
import { textWidth } from './text-width.ts';

/** Width of the frame drawn around a label, in drawing units. */
export const CASING = 0.1;

interface Measures {
  readonly name: number;
  readonly value: number;
  readonly band: number;
  readonly flap: number;
  readonly nameAir: number;
  readonly least: number;
}

/**
 * Dimensions, in drawing units, of the label that shows a replica's name and value, for each layout. `room` is the
 * presenter view, where the name is as large as the value.
 */
const MEASURES: Readonly<Record<LayoutKind | 'room' | 'part', Measures>> = {
  room: { name: 1.42, value: 1.42, band: 1.85, flap: 1.85, nameAir: 1.75, least: 6.4 },
  wide: { name: 0.84, value: 1.4, band: 1.5, flap: 2.1, nameAir: 1.75, least: 6.4 },
  phone: { name: 0.86, value: 1.2, band: 1.4, flap: 1.76, nameAir: 1.45, least: 4.8 },
  // Presenter view with several maps side by side: the same text size as with one map, but less padding.
  part: { name: 1.42, value: 1.42, band: 1.6, flap: 1.65, nameAir: 1.45, least: 4.8 },
};

/** Font size of a replica's name: at least 10.5 px, to stay legible when a crowded map shrinks its labels. */
const nameSizeOf = (m: Measures, unit: number): number => Math.max(10.5, m.name * unit);

/** Spacing between the status lights on a value label shared by several replicas, in drawing units. */
export const LAMP_STEP = 1.05;

export interface SignSize {
  readonly text: SignText;
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly cell: number;
}

export const signMeasures = (kind: LayoutKind, presenter: PresenterScale): Measures =>
  MEASURES[presenter === 'part' ? presenter : presenter && kind === 'wide' ? 'room' : kind];

export const signSize = (
  text: SignText,
  kind: LayoutKind,
  unit: number,
  presenter: PresenterScale,
): SignSize => {
  const m = signMeasures(kind, presenter);
  const name = presenter || kind === 'phone' ? text.shortName : text.name;
  const digit = textWidth('0', m.value * unit);
  const cell = Math.max(0.6 * m.value * unit, 1.03 * digit);
  const cells = Math.max(4, flapCellCount(text.value));
  const lamps = ((text.lamps ?? 1) - 1) * LAMP_STEP;
  const line = text.aged ? ageLine(unit, presenter !== false) : 0;
  const status = text.status === undefined ? 0 : ageLine(unit, presenter !== false);
  const width = Math.max(
    textWidth(text.note ?? '', letterIn(line)) + 0.6 * unit,
    textWidth(text.status?.room ?? '', letterIn(status)) + 1.2 * unit,
    textWidth(name, nameSizeOf(m, unit)) + m.nameAir * unit,
    cells * cell + ((kind === 'phone' ? 2.5 : 2.7) + lamps) * unit,
    m.least * unit,
  );
  return {
    text,
    name,
    width: Math.ceil(width),
    height: (m.band + m.flap) * unit + line + (text.status?.lines ?? 0) * status,
    cell,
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
  if (side === 'west') return [node, { x: rect.x + rect.width, y: node.y }];
  if (side === 'east') return [node, { x: rect.x, y: node.y }];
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
  m: Measures,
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
    cell: sign.cell,
    stem: stemOf(node, rect, spot.side, unit),
  };
};
