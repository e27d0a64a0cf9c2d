/**
 * Arranges the customers (simulated clients) of one place in a rectangular block on the map. They
 * are drawn as human figures if there is room, and otherwise as dots.
 */
import type { Point, Rect, Size } from './geometry.ts';
import type { MapLayout } from './layout.ts';

/**
 * The possible outcomes of a customer's last request. `wrong` covers every anomaly, `answered` is a
 * reply that no checker applies to, `unknown` is a timeout, and `overdrawn` is a negative balance.
 */
export const CLIENT_OUTCOMES = [
  'right',
  'wrong',
  'agreed',
  'answered',
  'declined',
  'refused',
  'unknown',
  'overdrawn',
  'none',
] as const;
export type ClientOutcome = (typeof CLIENT_OUTCOMES)[number];

export interface CrowdLayout {
  readonly hasFigures: boolean;
  readonly columns: number;
  /** The size of the rectangle that holds all the customers of one place, in drawing units. */
  readonly size: Size;
}

/** A place with more customers than this gets small dots. */
const MAX_FIGURES = 6;
/** The minimum width and height of anything that can be pressed (WCAG 2.5.8). */
export const MIN_TARGET_PX = 24;
/**
 * The space for one figure, in drawing units. On a small map, this space is scaled up until it is
 * `MIN_TARGET_PX` wide.
 */
const FIGURE_CELL = { width: 1.55, height: 2.05 };
/**
 * The number of dots per column on a phone. Such a column is as high as a replica's sign (its
 * label).
 */
const DOTS_BESIDE_SIGN = 3;
/** A block of dots is about this many times as wide as it is high. */
const BLOCK_ASPECT = 2.5;

/**
 * Chooses how to arrange the `count` customers of one place on the map. All places must draw their
 * customers at the same size, so that size depends on `mostAtOnePlace`, the customer count of the
 * busiest place.
 */
export function chooseCrowdLayout(
  { kind, unitPx }: Pick<MapLayout, 'kind' | 'unitPx'>,
  count: number,
  mostAtOnePlace: number,
): CrowdLayout {
  const isFew = mostAtOnePlace <= MAX_FIGURES;
  if (isFew && kind === 'wide') {
    const scale = Math.max(1, MIN_TARGET_PX / (FIGURE_CELL.width * unitPx));
    const size = { width: count * scale * FIGURE_CELL.width, height: scale * FIGURE_CELL.height };
    return { hasFigures: true, columns: count, size };
  }
  const widestBlock = kind === 'wide' ? 5.5 : 3.2;
  const mostColumns = Math.ceil(Math.sqrt(BLOCK_ASPECT * mostAtOnePlace));
  const pitch = isFew ? 0.95 : Math.min(0.7, widestBlock / mostColumns);
  // If there are only a few dots, stack them vertically. A small map has room for a column of dots
  // beside a replica's label, but seldom for a row.
  const columns = isFew ? Math.ceil(count / DOTS_BESIDE_SIGN) : Math.min(count, mostColumns);
  const size = { width: columns * pitch, height: Math.ceil(count / columns) * pitch };
  return { hasFigures: false, columns, size };
}

/** Divides a block into one cell for each customer, row by row. */
export function crowdCells(block: Rect, columns: number, count: number): Rect[] {
  const width = block.width / columns;
  const height = block.height / Math.ceil(count / columns);
  return Array.from({ length: count }, (_, index) => ({
    x: block.x + (index % columns) * width,
    y: block.y + Math.floor(index / columns) * height,
    width,
    height,
  }));
}

/** Returns the SVG path of a customer's dot, whose shape shows the outcome. */
export function customerDotPath(outcome: ClientOutcome, at: Point, radius: number): string {
  const short = (n: number): number => Math.round(10 * n) / 10;
  const start = `M${short(at.x)} ${short(at.y)}`;
  const r = short(radius);
  const d = 2 * r;
  const arm = short(1.5 * radius);
  switch (outcome) {
    case 'refused':
      return `${start}m${-arm / 2} ${-arm / 2}l${arm} ${arm}m0 ${-arm}l${-arm} ${arm}`;
    case 'agreed':
      return `${start}m${-arm / 2} ${-r / 2}h${arm}m0 ${r}h${-arm}`;
    case 'overdrawn':
      return `${start}m-${r} -${r}h${d}v${d}h-${d}Z`;
    case 'declined':
      return `${start}m-${r} ${-r / 2}h${d}v${r}h-${d}Z`;
    case 'wrong':
      return `${start}m0 -${r}l${r} ${d}h-${d}Z`;
    case 'unknown':
      return `${start}m0 -${r}l${r} ${r}l-${r} ${r}l-${r} -${r}Z`;
    case 'right':
    case 'answered':
    case 'none':
      return `${start}m-${r} 0a${r} ${r} 0 1 0 ${d} 0a${r} ${r} 0 1 0 -${d} 0`;
  }
}
