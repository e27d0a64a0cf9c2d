import {
  centreOf,
  contains,
  distance,
  gapBetween,
  grown,
  holds,
  lerpPoint,
  overlaps,
  squareAround,
} from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout, ViewportSize } from './layout.ts';

/** Grid spacing of candidate positions, in drawing units. */
const STEP = 0.4;

export const obstaclesOf = (layout: MapLayout): Rect[] => [
  ...[...layout.signs, ...layout.placeLabels].map(({ rect }) => rect),
  ...layout.clients.map(({ pin }) => squareAround(pin, 0.85 * layout.unitPx)),
  ...Object.values(layout.nodes).map((node) => squareAround(node, 0.5 * layout.unitPx)),
];

/** Distances to keep from a link, in drawing units. A cut's scissors are wider than its link. */
const MARGIN = { whole: 0.3, cut: 0.85 };

/** True if `rect` touches a link. If the hosts of a partition's `side` are given, links that leave it count as cut. */
export const onCable = (layout: MapLayout, rect: Rect, side?: readonly string[]): boolean =>
  layout.cables.some(({ a, b, points }) => {
    const isCut = side && !(side.includes(a) && side.includes(b));
    const wide = grown(rect, MARGIN[isCut ? 'cut' : 'whole'] * layout.unitPx);
    return points.some((p) => holds(wide, p));
  });

export const pointRect = (at: Point): Rect => squareAround(at, 0);

const reach = (things: readonly Rect[], rect: Rect): number =>
  things.reduce((least, thing) => Math.min(least, gapBetween(thing, rect)), Infinity);

/** Points on a line, close enough together that no label fits between two. */
export function along([from, to]: readonly [Point, Point]): Point[] {
  const count = Math.ceil(distance(from, to) / 8);
  return Array.from({ length: count }, (_, i) => lerpPoint(from, to, i / count));
}

export interface SpotRequest {
  readonly size: ViewportSize;
  readonly near: Point;
  /** `subjectRects`: the things that the label describes. `unrelatedRects`: things that it must not appear to describe. */
  readonly subjectRects: readonly Rect[];
  readonly unrelatedRects: readonly Rect[];
  /** Maximum distance in pixels from the nearest thing in `subjectRects`. Undefined means unlimited. */
  readonly maxDistance?: number;
  readonly obstacles: readonly Rect[];
  /** Points of a line that must stay in view, such as a country's outline. */
  readonly clearOf?: readonly Point[];
  /** The hosts of the partition's side that the label describes. */
  readonly sideHosts?: readonly string[];
  /** If set, only these top left corners are tried, in order. */
  readonly among?: readonly Point[];
  /** A further condition on the label's place. */
  readonly isAllowed?: (rect: Rect) => boolean;
  readonly mayCrossCables?: boolean;
}

/** Finds the free position for a label that is nearest to `near`. Returns null if there is none. */
export function freeSpot(layout: MapLayout, request: SpotRequest): Rect | null {
  const { subjectRects, unrelatedRects, maxDistance = Infinity } = request;
  const { width, height } = request.size;
  const { minLabelGap } = layout;
  const obstacles = request.obstacles.map((rect) => grown(rect, minLabelGap));
  const lines = [
    ...(request.clearOf ?? []),
    ...layout.signs.flatMap(({ connectorLine }) => along(connectorLine)),
  ];
  const isFree = (rect: Rect): boolean => {
    if (obstacles.some((obstacle) => overlaps(obstacle, rect))) return false;
    const far = reach(subjectRects, rect);
    if (far > maxDistance || reach(unrelatedRects, rect) < far) return false;
    if (request.isAllowed?.(rect) === false) return false;
    if (lines.some((p) => holds(rect, p))) return false;
    return request.mayCrossCables === true || !onCable(layout, rect, request.sideHosts);
  };
  if (request.among) {
    const area = grown({ x: 0, y: 0, width: layout.width, height: layout.height }, -minLabelGap);
    const rects = request.among.map((corner) => ({ ...corner, width, height }));
    return rects.find((rect) => contains(area, rect) && isFree(rect)) ?? null;
  }
  const step = STEP * layout.unitPx;
  const left = Math.max(
    minLabelGap,
    Math.min(...subjectRects.map(({ x }) => x)) - maxDistance - width,
  );
  const top = Math.max(
    minLabelGap,
    Math.min(...subjectRects.map(({ y }) => y)) - maxDistance - height,
  );
  const right = Math.min(
    layout.width - minLabelGap - width,
    Math.max(...subjectRects.map((r) => r.x + r.width)) + maxDistance,
  );
  const bottom = Math.min(
    layout.height - minLabelGap - height,
    Math.max(...subjectRects.map((r) => r.y + r.height)) + maxDistance,
  );
  let best: Rect | null = null;
  let least = Infinity;
  for (let y = top; y <= bottom; y += step) {
    for (let x = left; x <= right; x += step) {
      const rect = { x, y, width, height };
      const cost = distance(request.near, centreOf(rect));
      if (cost < least && isFree(rect)) [best, least] = [rect, cost];
    }
  }
  return best;
}
