/** Places tags: small badges attached to a replica's value label on the map, such as "leader" or a queue length. */
import { clashesOf } from './clear-signs.ts';
import type { Surroundings } from './clear-signs.ts';
import { grown, squareAround } from './geometry.ts';
import type { Rect } from './geometry.ts';
import type { MapLayout, SignBox, ViewportSize } from './layout.ts';

const AIR = 3;
/** How many of a badge's candidate positions touch the replica's label. They are listed first and preferred. */
const TOUCHING = 12;

/**
 * Finds the best position for a badge beside a replica's label (`sign`). In the result, `isFree` is true if the badge
 * hides nothing there, not counting cables.
 */
export function tagSpot(
  sign: Rect,
  { width, height }: ViewportSize,
  around: Surroundings,
  taken: readonly Rect[],
  /** How far sideways the badge may move from the replica's label, if no spot next to the label is free. */
  reach = 0,
): { readonly rect: Rect; readonly isFree: boolean } {
  const [right, bottom] = [sign.x + sign.width, sign.y + sign.height];
  const inside = (x: number): number => Math.max(1, Math.min(around.width - width - 1, x));
  const corners = [
    ...[sign.y - height - AIR, bottom + AIR].flatMap((y) =>
      [sign.x, right - width, sign.x - width / 2, right - width / 2].map((x) => ({
        x: inside(x),
        y,
      })),
    ),
    ...[sign.y, bottom - height].flatMap((y) =>
      [right + AIR, sign.x - width - AIR].map((x) => ({ x, y })),
    ),
    ...(reach > 0 ? [bottom - height, sign.y] : []).flatMap((y) =>
      [right + reach, sign.x - width - reach].map((x) => ({ x, y })),
    ),
  ];
  const conflicts = clashesOf(around);
  const spots = corners.map((corner, order) => {
    const rect = { ...corner, width, height };
    const { hidden, crossed } = conflicts(rect, taken);
    return {
      rect,
      isFree: hidden === 0,
      cost: 1000 * hidden + (order < TOUCHING ? 0 : 500) + 10 * crossed + order,
    };
  });
  return spots.reduce((best, spot) => (spot.cost < best.cost ? spot : best));
}

/** The focus ring lies 5 px outside the label, or nearer where the edge of the map would cut it off. */
export function focusRingOf(rect: Rect, { width, height }: ViewportSize): Rect {
  const [right, bottom] = [rect.x + rect.width, rect.y + rect.height];
  return grown(rect, Math.max(0, Math.min(5, rect.x, rect.y, width - right, height - bottom)));
}

/** A small square at the centre of a replica's map button. Assistive tools click there, so nothing may cover it. */
export function buttonCentre(sign: Omit<SignBox, 'leaderBadge'>, around: Surroundings): Rect {
  const [rect, node, { unitPx }] = [focusRingOf(sign.rect, around), sign.connectorLine[0], around];
  const middle = (from: number, length: number, at: number): number =>
    (Math.min(from, at - 0.9 * unitPx) + Math.max(from + length, at + 0.9 * unitPx)) / 2;
  return squareAround(
    { x: middle(rect.x, rect.width, node.x), y: middle(rect.y, rect.height, node.y) },
    2,
  );
}

/** The square at the end of a label's name band, where the leader's flag stands if its badge has no room. A label that is all band has it outside. */
export const flagInBand = ({ rect, headerHeight }: Omit<SignBox, 'leaderBadge'>): Rect => ({
  x: rect.x + rect.width - (rect.height > headerHeight ? headerHeight : 0),
  y: rect.y,
  width: headerHeight,
  height: headerHeight,
});

/** Finds the place of each replica's "leader" badge of the given size. Without a size, all flags stand in the band. */
export function withFlags(
  signs: readonly Omit<SignBox, 'leaderBadge'>[],
  around: Surroundings & Pick<MapLayout, 'kind'>,
  size: ViewportSize | null,
): SignBox[] {
  const boards = signs.flatMap((sign) => [sign.rect, buttonCentre(sign, around)]);
  return signs.map((sign) => {
    // A badge that touches another label would be read as that one's.
    const others = signs.filter((other) => other !== sign).map(({ rect }) => grown(rect, 2 * AIR));
    const spot = size && tagSpot(sign.rect, size, around, [...boards, ...others]);
    // On a phone a badge over a link would hide its cut.
    const fits =
      spot?.isFree && (around.kind === 'wide' || clashesOf(around)(spot.rect, []).crossed === 0);
    return { ...sign, leaderBadge: fits ? spot.rect : flagInBand(sign) };
  });
}
