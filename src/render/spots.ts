import {
  holds,
  overlaps,
  centreOf,
  distance,
  distanceToRect,
  grown,
  squareAround,
} from './geometry.ts';
import { landRows, onLand } from './coast.ts';
import type { LandRows } from './coast.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout, ViewportSize } from './layout.ts';

/** Grid spacing of candidate positions, in drawing units. */
const STEP = 0.5;
export const obstaclesOf = (layout: MapLayout, leaders: readonly string[]): Rect[] => [
  ...layout.signs.map(({ rect }) => rect),
  ...layout.signs.filter(({ host }) => leaders.includes(host)).map(({ flag }) => flag),
  ...layout.people.map(({ pin }) => squareAround(pin, layout.unit)),
  ...Object.values(layout.nodes).map((node) => squareAround(node, 0.6 * layout.unit)),
];

export const onCable = (layout: MapLayout, rect: Rect): boolean => {
  const wide = grown(rect, 0.4 * layout.unit);
  return layout.cables.some(({ points }) => points.some((p) => holds(wide, p)));
};

/** Estimates the fraction of `rect` that lies on land, from six sample points. */
const landShare = (rows: LandRows, rect: Rect): number => {
  const probes = [0.05, 0.5, 0.95].flatMap((i) =>
    [0.1, 0.9].map((j) => ({ x: rect.x + rect.width * i, y: rect.y + rect.height * j })),
  );
  return probes.filter((p) => onLand(rows, p)).length / probes.length;
};

const reach = (points: readonly Point[], rect: Rect): number =>
  points.reduce((least, p) => Math.min(least, distanceToRect(p, rect)), Infinity);

export const landOf = (layout: MapLayout): LandRows =>
  landRows(
    layout.lands.map(({ ring }) => ring),
    layout.height,
    0.5 * STEP * layout.unit,
  );

export interface SpotRequest {
  readonly size: ViewportSize;
  readonly near: Point;
  /** `own`: the nodes that the label describes. `foreign`: nodes that it must not appear to describe. */
  readonly own: readonly Point[];
  readonly foreign: readonly Point[];
  /** Maximum distance in pixels from the nearest node in `own`. Undefined means unlimited. */
  readonly within?: number;
  readonly avoid: readonly Rect[];
  /** Penalty for a position on land, expressed as pixels of extra distance. */
  readonly onLand: number;
  /** Cost added per pixel of a label's x position, which pushes labels west, towards the sea. */
  readonly westward: number;
}

/** Finds the best position for a label, clear of cables and obstacles. Returns null if there is none. */
export const freeSpot = (layout: MapLayout, rows: LandRows, request: SpotRequest): Rect | null => {
  const { within = Infinity } = request;
  const { width, height } = request.size;
  const margin = layout.gap;
  const obstacles = request.avoid.map((rect) => grown(rect, layout.gap));
  const open: { rect: Rect; cost: number }[] = [];
  const step = STEP * layout.unit;
  // A label may be up to this many pixels closer to other nodes than to the nodes that it describes.
  const tolerance = step;
  for (let y = margin; y + height <= layout.height - margin; y += step) {
    for (let x = margin; x + width <= layout.width - margin; x += step) {
      const rect = { x, y, width, height };
      if (obstacles.some((obstacle) => overlaps(obstacle, rect))) continue;
      const centre = centreOf(rect);
      const far = reach(request.own, rect);
      // Skip positions too far from the partition side being labelled, or clearly nearer to another side.
      if (far > within || reach(request.foreign, rect) < far - tolerance) continue;
      open.push({ rect, cost: distance(request.near, centre) + x * request.westward });
    }
  }
  open.sort((a, b) => a.cost - b.cost);
  let best: { rect: Rect; cost: number } | null = null;
  for (const { rect, cost } of open) {
    if (best !== null && cost >= best.cost) break;
    if (onCable(layout, rect)) continue;
    const total = cost + (request.onLand > 0 ? landShare(rows, rect) * request.onLand : 0);
    if (best === null || total < best.cost) best = { rect, cost: total };
  }
  return best?.rect ?? null;
};
