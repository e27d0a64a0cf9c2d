/**
 * Moves a sign (a replica's value label on the map) to another side of its node if it would cover something or lie
 * under an overlay.
 */
import type { SignSpot } from '../atlas/mumbai.ts';
import { contains, grown, holds, overlaps, squareAround } from './geometry.ts';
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

/** Placement penalties, relative to a cost of 1 per step away from the default position. */
const COSTS = { hidden: 1000, crossed: 20 } as const;
/**
 * Maximum number of placement passes. Several are needed because moving one label can obstruct a label placed
 * earlier.
 */
const ROUNDS = 4;

/**
 * Candidate positions for a value label around its node, nearest first. Offsets and the label's `width` are in
 * drawing units.
 */
const spotsAround = (width: number): readonly SignSpot[] =>
  [0, 1.6, 3.2, 4.8].flatMap((out) => [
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
    return COSTS.hidden * hidden + COSTS.crossed * crossed;
  };
  for (let round = 0; round < ROUNDS; round++) {
    let moved = false;
    for (const [i, { at }] of all.entries()) {
      const now = signs[i]!;
      let least = costOf(now);
      if (least < COSTS.hidden) continue;
      for (const [steps, spot] of spotsAround(now.rect.width / unit).entries()) {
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
