import { nearestPlace } from './cable-curve.ts';
import { contains, distance, grown, holds, squareAround } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout } from './layout.ts';

/** Outcome of a client's last request. `none`: no reply yet. `overdrawn`: its balance is negative. */
export type ClientOutcome = 'none' | 'answered' | 'declined' | 'refused' | 'unknown' | 'overdrawn';

export interface CrowdSpots {
  readonly radius: number;
  /** Positions of the small symbols that stand for background clients on the map, by node. */
  readonly spots: ReadonlyMap<string, readonly Point[]>;
}

/** All client symbols are drawn smaller if any node has more background clients than this. */
const FEW = 8;
/**
 * On small screens, all client symbols are drawn extra small if any node has more background clients than this. That
 * keeps the symbols from overlapping neighbouring cities.
 */
const MANY = 100;
/** Distance between neighbouring client symbols, in multiples of their radius. */
const PITCH = 2.55;
const RINGS = 22;

/** Points of a hexagonal lattice with pitch 1, sorted by distance from the centre. */
const LATTICE: readonly Point[] = Array.from({ length: (2 * RINGS + 1) ** 2 }, (_, i) => {
  const [column, row] = [(i % (2 * RINGS + 1)) - RINGS, Math.floor(i / (2 * RINGS + 1)) - RINGS];
  return { x: column + (row % 2 === 0 ? 0 : 0.5), y: (row * Math.sqrt(3)) / 2 };
}).toSorted((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y));

/** Places background clients' symbols near their nodes, avoiding labels and `taken`. `counts` is clients per node. */
export function crowdSpots(
  layout: MapLayout,
  counts: ReadonlyMap<string, number>,
  taken: readonly Rect[],
): CrowdSpots {
  const { unitPx, nodes } = layout;
  const most = Math.max(...counts.values());
  const radius =
    (most > MANY && layout.kind === 'phone'
      ? 0.13
      : most > FEW || layout.kind === 'phone'
        ? 0.19
        : 0.25) * unitPx;
  const viewport = { x: 0, y: 0, width: layout.width, height: layout.height };
  const solid = [
    ...taken,
    ...layout.signs.map(({ rect }) => rect),
    ...layout.clients.map(({ pin }) => squareAround(pin, 0.85 * unitPx)),
  ].map((rect) => grown(rect, radius + 2));
  const rings = Object.values(nodes);
  const homes = [...counts.keys()].flatMap((node) => nodes[node] ?? []);
  const spots = new Map<string, Point[]>();
  for (const [node, count] of counts) {
    const home = nodes[node];
    if (!home || !holds(viewport, home)) continue;
    const own: Point[] = [];
    for (const { x, y } of LATTICE) {
      if (own.length === count) break;
      const at = { x: home.x + x * PITCH * radius, y: home.y + y * PITCH * radius };
      const isFree =
        contains(viewport, squareAround(at, radius)) &&
        !solid.some((rect) => holds(rect, at)) &&
        rings.every(
          (ring) => distance(ring, at) > (layout.collapsedInto ? 0.9 : 0.6) * unitPx + radius,
        ) &&
        // Keep each client's symbol clearly nearest to its own node, or it would seem to belong to another.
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

/** The SVG path of a background client's marker, whose shape shows the outcome. */
export function clientMark(outcome: ClientOutcome, at: Point, radius: number): string {
  const short = (n: number): number => Math.round(10 * n) / 10;
  const [x, y, r, arm] = [short(at.x), short(at.y), short(radius), short(1.6 * radius)];
  const d = 2 * r;
  if (outcome === 'refused')
    return `M${x} ${y}m${-arm / 2} ${-arm / 2}l${arm} ${arm}m0 ${-arm}l${-arm} ${arm}`;
  if (outcome === 'overdrawn') return `M${x} ${y}m-${r} -${r}h${d}v${d}h-${d}Z`;
  if (outcome === 'declined') return `M${x} ${y}m-${r} ${-r / 2}h${d}v${r}h-${d}Z`;
  if (outcome === 'unknown') return `M${x} ${y}m0 -${r}l${r} ${d}h-${d}Z`;
  return `M${x} ${y}m-${r} 0a${r} ${r} 0 1 0 ${d} 0a${r} ${r} 0 1 0 -${d} 0`;
}
