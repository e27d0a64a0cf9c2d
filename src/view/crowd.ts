/** Background clients on the map: a mark each, on the free ground nearest to their place. */
import { nearestPlace } from './cable-curve.ts';
import { contains, distance, grown, holds, squareAround } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout } from './layout.ts';

/** What became of a client's last request; `none` before its first answer. `overdrawn`: its key is below zero. */
export type ClientOutcome = 'none' | 'answered' | 'refused' | 'unknown' | 'overdrawn';

export interface CrowdSpots {
  readonly radius: number;
  /** By node, one for each of its clients. */
  readonly spots: ReadonlyMap<string, readonly Point[]>;
}

/** Marks are smaller where a place has more clients than this. */
const FEW = 8;
/** From a mark to the next, in radii. */
const PITCH = 2.55;
const RINGS = 22;

/** A hexagonal lattice of pitch 1, nearest to its middle first. */
const LATTICE: readonly Point[] = Array.from({ length: (2 * RINGS + 1) ** 2 }, (_, i) => {
  const [column, row] = [(i % (2 * RINGS + 1)) - RINGS, Math.floor(i / (2 * RINGS + 1)) - RINGS];
  return { x: column + (row % 2 === 0 ? 0 : 0.5), y: (row * Math.sqrt(3)) / 2 };
}).toSorted((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y));

/** `counts`: clients by node. `taken`: tags and plates, which marks avoid as they do signs. */
export function crowdSpots(
  layout: MapLayout,
  counts: ReadonlyMap<string, number>,
  taken: readonly Rect[],
): CrowdSpots {
  const { unit, nodes } = layout;
  const radius = (Math.max(...counts.values()) > FEW ? 0.19 : 0.33) * unit;
  const stage = { x: 0, y: 0, width: layout.width, height: layout.height };
  const solid = [
    ...taken,
    ...layout.signs.map(({ rect }) => rect),
    ...layout.people.map(({ pin }) => squareAround(pin, 0.85 * unit)),
  ].map((rect) => grown(rect, radius + 2));
  const rings = Object.values(nodes);
  const homes = [...counts.keys()].flatMap((node) => nodes[node] ?? []);
  const spots = new Map<string, Point[]>();
  for (const [node, count] of counts) {
    const home = nodes[node];
    if (!home || !holds(stage, home)) continue;
    const own: Point[] = [];
    for (const { x, y } of LATTICE) {
      if (own.length === count) break;
      const at = { x: home.x + x * PITCH * radius, y: home.y + y * PITCH * radius };
      const isFree =
        contains(stage, squareAround(at, radius)) &&
        !solid.some((rect) => holds(rect, at)) &&
        rings.every((ring) => distance(ring, at) > 0.6 * unit + radius) &&
        // Nearer to another place it would seem to be there.
        homes.every(
          (other) => other === home || distance(other, at) > distance(home, at) + 2 * radius,
        ) &&
        layout.cables.every(
          (cable) => nearestPlace(cable, at).distance > radius + layout.cableWidth,
        );
      if (isFree) own.push(at);
    }
    spots.set(node, own);
  }
  return { radius, spots };
}

/** An SVG path of one mark: a disc, a cross for a refusal, a triangle for an unknown outcome. */
export function clientMark(outcome: ClientOutcome, at: Point, radius: number): string {
  const short = (n: number): number => Math.round(10 * n) / 10;
  const [x, y, r, arm] = [short(at.x), short(at.y), short(radius), short(1.6 * radius)];
  const d = 2 * r;
  if (outcome === 'refused')
    return `M${x} ${y}m${-arm / 2} ${-arm / 2}l${arm} ${arm}m0 ${-arm}l${-arm} ${arm}`;
  if (outcome === 'overdrawn') return `M${x} ${y}m-${r} -${r}h${d}v${d}h-${d}Z`;
  if (outcome === 'unknown') return `M${x} ${y}m0 -${r}l${r} ${d}h-${d}Z`;
  return `M${x} ${y}m-${r} 0a${r} ${r} 0 1 0 ${d} 0a${r} ${r} 0 1 0 -${d} 0`;
}
