import { least, sum } from 'd3';
import type { ListedRequest } from '../../../engine/internal.ts';

/** With more clients than this, those of one site share a lane, except for the ones that the user operates. */
const MOST_LANES = 8;

export interface Lane {
  readonly key: string;
  readonly placeIndex: number;
  readonly partitionSide: number | undefined;
  readonly clientIds: readonly number[];
  readonly requestIndices: readonly number[];
}

/** Groups requests by client, and orders the lanes by side and site. A client that moved has a lane at each site. */
export function lanesOf(requests: readonly ListedRequest[]): Lane[] {
  const isCrowded = new Set(requests.map(({ client }) => client)).size > MOST_LANES;
  const byHand = new Set(
    requests.filter(({ record }) => record?.byHand).map(({ client }) => client),
  );
  const lanes = new Map<string, Lane & { clientIds: number[]; requestIndices: number[] }>();
  for (const [index, { client, siteIndex, sideId }] of requests.entries()) {
    const key = [sideId, siteIndex, isCrowded && !byHand.has(client) ? '' : client].join();
    if (!lanes.has(key))
      lanes.set(key, {
        key,
        placeIndex: siteIndex,
        partitionSide: sideId,
        clientIds: [],
        requestIndices: [],
      });
    const { clientIds, requestIndices } = lanes.get(key)!;
    if (!clientIds.includes(client)) clientIds.push(client);
    requestIndices.push(index);
  }
  for (const { clientIds } of lanes.values()) clientIds.sort((a, b) => a - b);
  return [...lanes.values()].sort(
    (a, b) =>
      (b.partitionSide ?? 0) - (a.partitionSide ?? 0) ||
      a.placeIndex - b.placeIndex ||
      a.clientIds[0]! - b.clientIds[0]!,
  );
}

interface PixelExtent {
  readonly left: number;
  readonly right: number;
  readonly isWrite: boolean;
}

/**
 * Puts each bar of a lane on the middle line (0), or above (-1) or below it (1) where it would cover another. Writes
 * are taller, so they choose first. If no line is free, a bar takes the one where it covers least.
 */
export function linesOf(bars: readonly PixelExtent[]): number[] {
  const lines = [0, 1, -1].map((offset) => ({ offset, placed: new Set<PixelExtent>() }));
  for (const bar of bars.toSorted((a, b) => Number(b.isWrite) - Number(a.isWrite))) {
    const overlap = ({ left, right }: PixelExtent): number =>
      Math.max(0, Math.min(right, bar.right) - Math.max(left, bar.left));
    least(lines, ({ placed }) => sum(placed, overlap))!.placed.add(bar);
  }
  return bars.map((bar) => lines.find(({ placed }) => placed.has(bar))!.offset);
}
