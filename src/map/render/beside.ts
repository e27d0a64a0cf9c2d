import { centreOf } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { ViewportSize } from './layout.ts';

/** Pixels between the label and its object (GAP), and between the label and the viewport edge (MARGIN). */
const GAP = 4;
const MARGIN = 4;

const within = (corner: number, long: number, room: number): number =>
  long + 2 * MARGIN > room
    ? (room - long) / 2
    : Math.min(room - MARGIN - long, Math.max(MARGIN, corner));

const shared = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/** Places a label of size `plate` next to `thing`, on screen and with minimal overlap. Returns the label's centre. */
export function beside(thing: Rect, plate: ViewportSize, viewport: ViewportSize): Point {
  const { width, height } = plate;
  const { x, y } = centreOf(thing);
  const corners = [
    { x: x - width / 2, y: thing.y + thing.height + GAP },
    { x: x - width / 2, y: thing.y - GAP - height },
    { x: thing.x + thing.width + GAP, y: y - height / 2 },
    { x: thing.x - GAP - width, y: y - height / 2 },
  ];
  const places = corners.map((corner) => ({
    x: within(corner.x, width, viewport.width),
    y: within(corner.y, height, viewport.height),
    width,
    height,
  }));
  return centreOf(
    places.reduce((best, one) => (shared(one, thing) < shared(best, thing) ? one : best)),
  );
}
