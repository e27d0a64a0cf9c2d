import type { ListedRequest } from '../../../engine/internal.ts';

/** With more clients than this, those of one site share a lane, except for the ones that the user operates. */
const MOST_LANES = 8;

export interface Lane {
  readonly key: string;
  readonly place: number;
  readonly side: number | undefined;
  readonly clients: readonly number[];
  /** Indices into the requests. */
  readonly bars: readonly number[];
}

/** Groups requests by client, and orders the lanes by side and site. A client that moved has a lane at each site. */
export function lanesOf(requests: readonly ListedRequest[]): Lane[] {
  const isCrowded = new Set(requests.map(({ client }) => client)).size > MOST_LANES;
  const byHand = new Set(
    requests.filter(({ record }) => record?.byHand).map(({ client }) => client),
  );
  const lanes = new Map<string, Lane & { clients: number[]; bars: number[] }>();
  for (const [index, { client, place, side }] of requests.entries()) {
    const key = [side, place, isCrowded && !byHand.has(client) ? '' : client].join();
    if (!lanes.has(key)) lanes.set(key, { key, place, side, clients: [], bars: [] });
    const { clients, bars } = lanes.get(key)!;
    if (!clients.includes(client)) clients.push(client);
    bars.push(index);
  }
  for (const { clients } of lanes.values()) clients.sort((a, b) => a - b);
  return [...lanes.values()].sort(
    (a, b) => (b.side ?? 0) - (a.side ?? 0) || a.place - b.place || a.clients[0]! - b.clients[0]!,
  );
}
