/**
 * Moves a sign (a replica's value label on the map) to another side of its node if it would cover something or lie
 * under an overlay.
 */
import type { SignSpot } from '../atlas/mumbai.ts';
import { contains, distance, grown, holds, overlaps, squareAround } from './geometry.ts';
import type { Rect } from './geometry.ts';
import type { MapLayout, SignBox } from './layout.ts';

type Placed = Omit<SignBox, 'flag'>;

export interface UnplacedSign {
  readonly usual: SignSpot;
  readonly at: (spot: SignSpot) => Placed;
}

export type Surroundings = Pick<
  MapLayout,
  'width' | 'height' | 'unit' | 'gap' | 'nodes' | 'cables' | 'people' | 'overlays'
>;

/**
 * Returns a function that counts the objects a rectangle covers (plus one if it leaves the viewport) and the
 * cables it crosses.
 */
export function clashesOf({ width, height, unit, nodes, cables, people, overlays }: Surroundings) {
  const viewport = { x: 0, y: 0, width, height };
  const things = [
    ...Object.values(nodes).map((node) => squareAround(node, 0.5 * unit)),
    ...people.map(({ pin }) => squareAround(pin, 0.82 * unit)),
    ...overlays,
  ];
  return (rect: Rect, others: readonly Rect[]) => ({
    hidden:
      [...things, ...others].filter((thing) => overlaps(thing, rect)).length +
      (contains(viewport, rect) ? 0 : 1),
    crossed: cables.filter(({ points }) => points.some((point) => holds(rect, point))).length,
  });
}

/** Cables shorter than this many drawing units join the hosts of one city. */
const LONG_CABLE = 4;

/** How many long cables have their middle, where a scripted cut is drawn, under the rectangle. */
export const cutsUnder = (rect: Rect, { cables, unit }: Surroundings): number =>
  cables.filter(
    ({ points }) =>
      holds(rect, points[points.length >> 1]!) &&
      distance(points[0]!, points.at(-1)!) > LONG_CABLE * unit,
  ).length;

const sharedArea = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/** The share of a sign that cannot be read: outside the viewport, under an overlay, or shared with another sign. */
export function buriedShare(
  rect: Rect,
  { width, height, overlays }: Surroundings,
  others: readonly Rect[],
): number {
  const viewport = { x: 0, y: 0, width, height };
  const area = rect.width * rect.height;
  const outside = contains(viewport, rect) ? 0 : area - sharedArea(rect, viewport);
  return [...overlays, ...others].reduce((sum, one) => sum + sharedArea(rect, one), outside) / area;
}

/** Placement penalties, relative to a cost of 1 per step away from the default position. */
const COSTS = { unreadable: 10_000, hidden: 1000, crossed: 20 } as const;
/**
 * Maximum number of placement passes. Several are needed because moving one label can obstruct a label placed
 * earlier.
 */
const ROUNDS = 4;

const DISTANCES = [0, 1.6, 3.2, 4.8];

/** Well above or below the node's level, for a sign that is unreadable where it is. */
const FAR_SPOTS = DISTANCES.flatMap((out) =>
  [-2.4, 2.4, -3.6, 3.6].flatMap((dy): SignSpot[] => [
    { side: 'west', dx: -out, dy },
    { side: 'east', dx: out, dy },
  ]),
);

/**
 * Candidate positions for a value label around its node, nearest first. Offsets and the label's `width` are in
 * drawing units.
 */
const spotsAround = (width: number): readonly SignSpot[] =>
  DISTANCES.flatMap((out) => [
    ...[0, -1.2, 1.2].flatMap((dy): SignSpot[] => [
      { side: 'west', dx: -out, dy },
      { side: 'east', dx: out, dy },
    ]),
    ...[-width / 2, -1, 1 - width].flatMap((dx): SignSpot[] => [
      { side: 'north', dx, dy: -1 - out },
      { side: 'south', dx, dy: 1 + out },
    ]),
  ]);

export const clearSigns = (
  all: readonly UnplacedSign[],
  around: Surroundings,
): readonly Placed[] => {
  const { unit, gap } = around;
  const clashes = clashesOf(around);
  const signs = all.map(({ usual, at }) => at(usual));
  const costOf = ({ host, rect }: Placed): number => {
    const others = signs.filter((sign) => sign.host !== host);
    const { hidden, crossed } = clashes(
      rect,
      others.map((sign) => grown(sign.rect, gap / 2)),
    );
    const buried = buriedShare(
      rect,
      around,
      others.map((sign) => sign.rect),
    );
    const unreadable = buried > 0 ? COSTS.unreadable * (1 + 10 * buried) : 0;
    return unreadable + COSTS.hidden * (hidden + cutsUnder(rect, around)) + COSTS.crossed * crossed;
  };
  for (let round = 0; round < ROUNDS; round++) {
    let moved = false;
    for (const [i, { at }] of all.entries()) {
      const now = signs[i]!;
      let least = costOf(now);
      if (least < COSTS.hidden) continue;
      const spots = spotsAround(now.rect.width / unit);
      for (const [steps, spot] of (least < COSTS.unreadable
        ? spots
        : [...spots, ...FAR_SPOTS]
      ).entries()) {
        const sign = at(spot);
        const cost = costOf(sign) + steps;
        if (cost >= least) continue;
        [signs[i], least, moved] = [sign, cost, true];
      }
    }
    if (!moved) break;
  }
  return signs;
};
