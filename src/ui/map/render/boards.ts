/** Asks for a place for each replica's board. */
import {
  contains,
  distance,
  distanceToRect,
  grown,
  nearestOnSegment,
  overlaps,
  squareAround,
} from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { MapLayout } from './layout.ts';
import { nodeBoxes, pinBox } from './pins.ts';
import { COST, place } from './place.ts';
import type { BoxRequest, PlacedBox } from './place.ts';
import { buttonCentre, stemOf } from './sign-box.ts';

export type Network = Omit<MapLayout, 'signs' | 'lands' | 'lakes' | 'sameSiteLinks' | 'zoom'>;

/** A shorter link lies within one city, in drawing units. */
const LONG_CABLE = 2.5;

/** `rect` is where the atlas puts the board. */
export function placeBoards(
  network: Network,
  boards: readonly { readonly host: string; readonly rect: Rect }[],
): PlacedBox[] {
  const { unitPx, nodes, cables, minLabelGap } = network;
  const viewport = { x: 0, y: 0, width: network.width, height: network.height };
  // A scripted cut has its scissors in the middle of the link.
  const scissors = cables
    .filter(({ points }) => distance(points[0]!, points.at(-1)!) > LONG_CABLE * unitPx)
    .map(({ points }) => points[points.length >> 1]!);
  const requests = boards.map(({ host, rect: { width, height, ...home } }): BoxRequest => {
    const node = nodes[host]!;
    const rivals = boards.flatMap((other) => (other.host === host ? [] : nodes[other.host]!));
    const otherNodes = Object.values(nodes)
      .filter((other) => other !== node)
      .map((other) => squareAround(other, 0.4 * unitPx));
    const corners = [1.1, 1.8, 2.7].flatMap((units): Point[] => {
      const far = units * unitPx;
      const x = node.x - width / 2;
      const y = node.y - height / 2;
      return [
        { x: node.x - far - width, y },
        { x: node.x + far, y },
        { x, y: node.y - far - height },
        { x, y: node.y + far },
      ];
    });
    return {
      forms: [{ width, height }],
      home,
      subject: [squareAround(node, 0)],
      rivals: rivals.map((other) => squareAround(other, 0)),
      corners: () => corners,
      near: node,
      reach: 7,
      gap: 0,
      isRequired: true,
      extraCost(rect, others) {
        const centre = buttonCentre(rect, node, network);
        const stem = stemOf(node, rect, unitPx);
        const isObstructed = [...otherNodes, ...others].some((other) => overlaps(centre, other));
        // A board whose line passes through another board's node would be read as that node's.
        const misleads = rivals.some((at) => nearestOnSegment(at, ...stem).distance < 0.4 * unitPx);
        const touches = others.some((other) => overlaps(grown(rect, minLabelGap / 2), other));
        const hidesCut = scissors.some((at) => distanceToRect(at, rect) < 0.4 * unitPx);
        // The casing and its shadow reach beyond the board.
        const isClipped = !contains(viewport, grown(rect, 0.2 * unitPx));
        return isObstructed || misleads || touches || hidesCut || isClipped ? COST.blemish : 0;
      },
    };
  });
  const ground = {
    ...network,
    obstacles: [...nodeBoxes(network), ...network.overlays],
    // A pin can still make way.
    avoid: network.clients.map(({ pin }) => pinBox(network, pin)),
    lines: cables.map(({ points }) => points),
  };
  return place(ground, requests).map((box) => box!);
}
