import { least, sum } from 'd3';
import type { ListedRequest } from '../../../engine/internal.ts';

/** With more clients than this, those of one site share a lane, except for the ones that the user operates. */
const MOST_LANES = 8;

export interface Lane {
  readonly key: string;
  readonly place: number;
  readonly side: number | undefined;
  readonly clients: readonly number[];
  readonly requestIndices: readonly number[];
}

/** Groups requests by client, and orders the lanes by side and site. A client that moved has a lane at each site. */
export function lanesOf(requests: readonly ListedRequest[]): Lane[] {
  const isCrowded = new Set(requests.map(({ client }) => client)).size > MOST_LANES;
  const byHand = new Set(
    requests.filter(({ record }) => record?.byHand).map(({ client }) => client),
  );
  const lanes = new Map<string, Lane & { clients: number[]; requestIndices: number[] }>();
  for (const [index, { client, siteIndex, sideId }] of requests.entries()) {
    const key = [sideId, siteIndex, isCrowded && !byHand.has(client) ? '' : client].join();
    if (!lanes.has(key))
      lanes.set(key, { key, place: siteIndex, side: sideId, clients: [], requestIndices: [] });
    const { clients, requestIndices } = lanes.get(key)!;
    if (!clients.includes(client)) clients.push(client);
    requestIndices.push(index);
  }
  for (const { clients } of lanes.values()) clients.sort((a, b) => a - b);
  return [...lanes.values()].sort(
    (a, b) => (b.side ?? 0) - (a.side ?? 0) || a.place - b.place || a.clients[0]! - b.clients[0]!,
  );
}

interface Extent {
  readonly left: number;
  readonly right: number;
  readonly isWrite: boolean;
}

/**
 * Puts each bar of a lane on the middle line (0), or above (-1) or below it (1) where it would cover another. Writes
 * are taller, so they choose first. If no line is free, a bar takes the one where it covers least.
 */
export function linesOf(bars: readonly Extent[]): number[] {
  const lines = [0, 1, -1].map((offset) => ({ offset, placed: new Set<Extent>() }));
  for (const bar of bars.toSorted((a, b) => Number(b.isWrite) - Number(a.isWrite))) {
    const overlap = ({ left, right }: Extent): number =>
      Math.max(0, Math.min(right, bar.right) - Math.max(left, bar.left));
    least(lines, ({ placed }) => sum(placed, overlap))!.placed.add(bar);
  }
  return bars.map((bar) => lines.find(({ placed }) => placed.has(bar))!.offset);
}
