import { centreOf, contains, distance, grown, holds, lerpPoint, overlaps } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout } from './layout.ts';
import { middleOf } from './plates.ts';
import type { PlacedChip, Plates } from './plates.ts';
import { freeSpot, obstaclesOf, onCable, pointRect } from './spots.ts';

/**
 * Returns the map positions of these hosts and of the points along the cables between them. The order is the same at
 * every zoom level, so an index identifies the same point in each layout.
 */
const ownPoints = ({ nodes, cables }: MapLayout, hosts: readonly string[]): Point[] => [
  ...hosts.flatMap((host) => nodes[host] ?? []),
  ...cables
    .filter(({ a, b }) => hosts.includes(a) && hosts.includes(b))
    .flatMap(({ points }) => points),
];

/**
 * Moves a label from one map layout to another. The label keeps its offset from the nearest anchor: one of `hosts`, or
 * a point on a cable between two of them.
 */
const carried = (rect: Rect, hosts: readonly string[], from: MapLayout, to: MapLayout): Rect => {
  const centre = centreOf(rect);
  const far = ownPoints(from, hosts).map((p) => distance(p, centre));
  const nearest = far.indexOf(Math.min(...far));
  const [was, is] = [from, to].map((layout) => ownPoints(layout, hosts)[nearest]);
  return was && is ? { ...rect, x: rect.x + (is.x - was.x), y: rect.y + (is.y - was.y) } : rect;
};

export const carriedPlates = (
  { sideLabels, quorumCounter }: Plates,
  host: string | undefined,
  from: MapLayout,
  to: MapLayout,
): Plates => ({
  sideLabels: sideLabels.map((placed) => ({
    ...placed,
    rect: carried(placed.rect, placed.chip.hosts, from, to),
  })),
  quorumCounter:
    quorumCounter && carried(quorumCounter, host === undefined ? [] : [host], from, to),
});

const viewportOf = ({ width, height }: MapLayout): Rect => ({ x: 0, y: 0, width, height });

/** Returns a partition side's visible nodes or, if there are none, the visible points of its cables. */
const seenOf = (layout: MapLayout, hosts: readonly string[]): Point[] => {
  const seen = (p: Point): boolean => holds(viewportOf(layout), p);
  const places = hosts.flatMap((host) => layout.nodes[host] ?? []).filter(seen);
  return places.length > 0 ? places : ownPoints(layout, hosts).filter(seen);
};

/** Adds more points to a zoomed map's cables. Labels are tested for overlap against points, not whole curves. */
const closelySampled = (layout: MapLayout): MapLayout => ({
  ...layout,
  cables: layout.cables.map((cable) => ({
    ...cable,
    points: cable.points.flatMap((p, i) => {
      const next = cable.points[i + 1];
      if (!next) return [p];
      const parts = Math.ceil(layout.zoom);
      return Array.from({ length: parts }, (_, part) => lerpPoint(p, next, part / parts));
    }),
  })),
});

type Settle = (rect: Rect, own: readonly Point[], foreign: readonly Point[]) => Rect | null;

/** Returns a function that places labels on the zoomed map one by one. A label keeps its position if it fits there. */
const settler = (shown: MapLayout, reserved: readonly Rect[]): Settle => {
  const layout = closelySampled(shown);
  const inner = grown(viewportOf(layout), -layout.minLabelGap);
  const taken: Rect[] = [...obstaclesOf(layout), ...reserved];
  const fits = (rect: Rect): boolean =>
    contains(inner, rect) &&
    !taken.some((other) => overlaps(grown(other, layout.minLabelGap), rect)) &&
    !onCable(layout, rect);
  return (rect, own, foreign) => {
    const spot = fits(rect)
      ? rect
      : freeSpot(layout, {
          size: { width: rect.width, height: rect.height },
          near: middleOf(own),
          subjectRects: own.map(pointRect),
          unrelatedRects: foreign.map(pointRect),
          obstacles: taken,
        });
    if (spot) taken.push(spot);
    return spot;
  };
};

/**
 * Repositions the partition labels after a zoom or pan, avoiding `reserved` areas. A partition side that is off screen
 * gets no label.
 */
export const settledPlates = (
  layout: MapLayout,
  { sideLabels, quorumCounter }: Plates,
  host: string | undefined,
  reserved: readonly Rect[],
): Plates => {
  if (layout.zoom === 1) return { sideLabels, quorumCounter };
  const settle = settler(layout, reserved);
  const node = layout.nodes[host ?? ''];
  const { unitPx } = layout;
  const seen = node && holds(viewportOf(layout), node);
  const beside = node && { x: node.x + unitPx, y: node.y + 1.75 * unitPx };
  const settleChip = (placed: PlacedChip): PlacedChip[] => {
    const { hosts } = placed.chip;
    const own = seenOf(layout, hosts);
    if (own.length === 0) return [];
    const foreign = Object.entries(layout.nodes).flatMap(([other, p]) =>
      hosts.includes(other) ? [] : [p],
    );
    const rect = settle(placed.rect, own, foreign);
    return rect ? [{ ...placed, rect }] : [];
  };
  return {
    quorumCounter:
      quorumCounter && seen && beside ? settle(quorumCounter, [beside], []) : quorumCounter,
    sideLabels: sideLabels.flatMap(settleChip),
  };
};
