/** Geometry for drawing coastlines. A land outline is a closed ring of points, in pixels. */
import { distance, doubledSignedArea } from '../../../kit/drawing/geometry.ts';
import type { Point, Rect } from '../../../kit/drawing/geometry.ts';

/** Smooths a closed ring with Chaikin's corner cutting. Each round doubles the number of points. */
export const smoothRing = (ring: readonly Point[], rounds: number): Point[] => {
  let points = [...ring];
  for (let round = 0; round < rounds; round += 1) {
    const smoother: Point[] = [];
    for (const [i, p] of points.entries()) {
      const next = points[(i + 1) % points.length]!;
      smoother.push(
        { x: p.x * 0.75 + next.x * 0.25, y: p.y * 0.75 + next.y * 0.25 },
        { x: p.x * 0.25 + next.x * 0.75, y: p.y * 0.25 + next.y * 0.75 },
      );
    }
    points = smoother;
  }
  return points;
};

/**
 * Returns the ring in clockwise order, because drawing and clipping assume that order. Two of the
 * rings in the source data run anticlockwise.
 */
export const toClockwise = (ring: readonly Point[]): Point[] =>
  doubledSignedArea(ring) >= 0 ? [...ring] : [...ring].reverse();

/** Clips a ring to one half-plane (Sutherland-Hodgman). `side` is positive for points inside. */
const clipBy = (ring: readonly Point[], side: (p: Point) => number): Point[] => {
  const clipped: Point[] = [];
  let before = ring.at(-1)!;
  for (const p of ring) {
    const here = side(p);
    const there = side(before);
    if (here >= 0 !== there >= 0) {
      const t = there / (there - here);
      clipped.push({ x: before.x + (p.x - before.x) * t, y: before.y + (p.y - before.y) * t });
    }
    if (here >= 0) clipped.push(p);
    before = p;
  }
  return clipped;
};

export const clipRing = (ring: readonly Point[], to: Rect): Point[] => {
  const sides: ((p: Point) => number)[] = [
    (p) => p.x - to.x,
    (p) => to.x + to.width - p.x,
    (p) => p.y - to.y,
    (p) => to.y + to.height - p.y,
  ];
  return sides.reduce<Point[]>((points, side) => clipBy(points, side), [...ring]);
};

/** Drops each point that is closer than `gap` pixels to the last point that was kept. */
export const simplifyRing = (ring: readonly Point[], gap: number): Point[] => {
  const result: Point[] = [];
  for (const p of ring) {
    const last = result.at(-1);
    if (last === undefined || distance(last, p) >= gap) result.push(p);
  }
  return result;
};
