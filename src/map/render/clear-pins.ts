import { contains, distance, holds, lerpPoint, overlaps, squareAround } from './geometry.ts';
import type { Point } from './geometry.ts';
import type { MapLayout, PersonSpot } from './layout.ts';

type PinSurroundings = Pick<MapLayout, 'width' | 'height' | 'unitPx' | 'nodes' | 'overlays'>;

/** Half the width of a pin (a client's marker on the map), in drawing units. */
const RADIUS = 0.8;

const rings = (radii: readonly number[], directions: number): Point[] =>
  radii.flatMap((far) =>
    Array.from({ length: directions }, (_, i) => ({
      x: far * Math.cos((2 * Math.PI * i) / directions),
      y: far * Math.sin((2 * Math.PI * i) / directions),
    })),
  );

/** Candidate offsets of a client's pin from its default position, in drawing units, nearest first. */
const OFFSETS = rings([1, 1.7, 2.5, 3.4, 4.4, 5.5, 7], 12);
/** A covered pin cannot stay, so it also tries the narrow gaps of a crowded map. */
const OFFSETS_IF_COVERED = [...OFFSETS, ...rings([2, 3, 4, 5, 6, 7, 8, 9, 10], 48)];

/** Radius of the clickable circle around a client's marker, in drawing units. */
export const HIT_RADIUS = 1.3;
/** Radius of the dot that marks a client's location, in drawing units. */
export const FOOT_RADIUS = 0.17;

/** The centre of a client's button, which covers both its marker (`pin`) and its map location (`foot`). */
function buttonCentreOf(foot: Point, pin: Point, unit: number): Point {
  const [dot, hit] = [FOOT_RADIUS * unit, HIT_RADIUS * unit];
  const middle = (from: number, to: number): number =>
    (Math.min(from - dot, to - hit) + Math.max(from + dot, to + hit)) / 2;
  return { x: middle(foot.x, pin.x), y: middle(foot.y, pin.y) };
}

export function clearPins(
  usual: readonly PersonSpot[],
  surroundings: PinSurroundings,
): PersonSpot[] {
  const { unitPx, width, height, overlays } = surroundings;
  const boxOf = (pin: Point) => squareAround(pin, RADIUS * unitPx);
  const nodes = Object.values(surroundings.nodes).map((node) => squareAround(node, 0.5 * unitPx));
  const placed: PersonSpot[] = [];
  const isCovered = (pin: Point): boolean =>
    [...overlays, ...placed.map((other) => boxOf(other.pin))].some((rect) =>
      overlaps(rect, boxOf(pin)),
    );
  const crossesPin = (foot: Point, pin: Point): boolean =>
    [0.2, 0.4, 0.6, 0.8].some((part) =>
      placed.some((other) => distance(other.pin, lerpPoint(foot, pin, part)) < RADIUS * unitPx),
    );
  for (const spot of usual) {
    // A client's marker is misplaced if something covers it. It is also misplaced if it lies on another client's map
    // location (`foot`), because it would seem to belong to that client.
    const isMisplaced = (pin: Point): boolean =>
      isCovered(pin) ||
      usual.some(
        ({ anchor }) =>
          distance(anchor, spot.anchor) > RADIUS * unitPx &&
          distance(anchor, pin) < RADIUS * unitPx,
      ) ||
      [...overlays, ...nodes].some((rect) => holds(rect, buttonCentreOf(spot.anchor, pin, unitPx)));
    const isFree = (pin: Point): boolean =>
      contains({ x: 0, y: 0, width, height }, boxOf(pin)) &&
      !isMisplaced(pin) &&
      !nodes.some((node) => overlaps(node, boxOf(pin))) &&
      !crossesPin(spot.anchor, pin);
    const moved = ({ x, y }: Point): Point => ({
      x: spot.pin.x + x * unitPx,
      y: spot.pin.y + y * unitPx,
    });
    const offsets = isCovered(spot.pin) ? OFFSETS_IF_COVERED : OFFSETS;
    const pin = isMisplaced(spot.pin) ? offsets.map(moved).find(isFree) : undefined;
    placed.push(pin ? { ...spot, pin } : spot);
  }
  return placed;
}
