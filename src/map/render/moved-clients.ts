import { distance, distanceToRect, holds } from './geometry.ts';
import type { Point } from './geometry.ts';
import type { MapLayout, PersonSpot } from './layout.ts';

/** In drawing units: a moved client is drawn `FAR` from its new node, with `CLEAR` of free space around it. */
const FAR = 2.1;
const CLEAR = 1.1;
const DIRECTIONS = 16;

/** Distance from `at` to the nearest obstacle, capped at `CLEAR`. */
function clearanceAt(layout: MapLayout, others: readonly PersonSpot[], at: Point): number {
  const viewport = { x: 0, y: 0, width: layout.width, height: layout.height };
  if (!holds(viewport, at)) return -Infinity;
  const signs = layout.signs.flatMap(({ rect, leaderBadge }) => [
    distanceToRect(at, rect),
    distanceToRect(at, leaderBadge),
  ]);
  const pins = others.map(({ pin }) => distance(at, pin) - CLEAR * layout.unitPx);
  const cables = layout.cables.flatMap(({ points }) => points.map((p) => distance(at, p)));
  const nodes = Object.values(layout.nodes).map((node) => distance(at, node));
  return Math.min(CLEAR * layout.unitPx, ...signs, ...pins, ...cables, ...nodes);
}

/** Returns the layout with moved clients beside their hosts. `moved` maps client id to host id. */
export function withMovedClients(layout: MapLayout, moved: ReadonlyMap<string, string>): MapLayout {
  if (moved.size === 0) return layout;
  const settled = layout.clients.filter(({ client }) => !moved.has(client));
  for (const spot of layout.clients) {
    const anchor = layout.nodes[moved.get(spot.client) ?? ''];
    if (!anchor) {
      if (moved.has(spot.client)) settled.push(spot);
      continue;
    }
    const pins = Array.from({ length: DIRECTIONS }, (_, i): Point => {
      const turn = (2 * Math.PI * i) / DIRECTIONS;
      const far = FAR * layout.unitPx;
      return { x: anchor.x + far * Math.cos(turn), y: anchor.y + far * Math.sin(turn) };
    });
    const best = pins.reduce((a, b) =>
      clearanceAt(layout, settled, b) > clearanceAt(layout, settled, a) ? b : a,
    );
    settled.push({ client: spot.client, anchor, pin: best });
  }
  // Keep the clients' original order: React keys depend on it, as do the lines that join map pins to client panels.
  return {
    ...layout,
    clients: layout.clients.map(({ client }) => settled.find((spot) => spot.client === client)!),
  };
}
