/** Shortest-path routing tables by expected latency. Ties go to the lower link index, for determinism. */
import { expected } from '../kernel/delay.ts';
import type { Delay } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import type { ClassDelays } from './latency.ts';

export interface FibreSpec {
  /** Site indices of the link's two ends. */
  readonly a: number;
  readonly b: number;
  readonly latency: Delay;
  /** Latency from `b` to `a`, if different. Routing uses only `latency`. */
  readonly reverse?: Delay;
  /** Overrides `latency` and `reverse` by message class. */
  readonly classes?: ClassDelays;
  /** Extra delay for a link between regions. */
  readonly remote?: Micros;
  /** Probability that a message entering the link is lost. */
  readonly loss: number;
  /** Probability that a replica-to-replica message is duplicated if this is its first link. */
  readonly duplication?: number;
  /** Bytes per second. Absent means unlimited. */
  readonly capacity?: number;
}

/** The next link from `site` to `destination`, at [destination * sites + site]; -1 if there is no route. */
export type RoutingTable = Int16Array;

export function routingTable(
  sites: number,
  fibres: readonly FibreSpec[],
  isDown: (fibre: number) => boolean,
): RoutingTable {
  const table = new Int16Array(sites * sites).fill(-1);
  const open = fibres
    .map(({ a, b, latency }, index) => ({ a, b, index, cost: Math.max(1, expected(latency)) }))
    .filter(({ index }) => !isDown(index));
  for (let destination = 0; destination < sites; destination++) {
    const distance = distances(sites, open, destination);
    const next = table.subarray(destination * sites, (destination + 1) * sites);
    const best = new Float64Array(sites).fill(Infinity);
    for (const { a, b, index, cost } of open) {
      for (const [from, to] of [
        [a, b],
        [b, a],
      ] as const) {
        const through = distance[to]! + cost;
        if (from !== destination && through < best[from]!) {
          best[from] = through;
          next[from] = index;
        }
      }
    }
  }
  return table;
}

/**
 * Computes each site's distance to `destination`. Bellman-Ford is fast enough, as topologies are small and routes
 * change only after cuts.
 */
export function distances(
  sites: number,
  open: readonly { readonly a: number; readonly b: number; readonly cost: number }[],
  destination: number,
): Float64Array {
  const distance = new Float64Array(sites).fill(Infinity);
  distance[destination] = 0;
  for (let changed = true; changed;) {
    changed = false;
    for (const { a, b, cost } of open) {
      if (distance[b]! + cost < distance[a]!) {
        distance[a] = distance[b]! + cost;
        changed = true;
      }
      if (distance[a]! + cost < distance[b]!) {
        distance[b] = distance[a]! + cost;
        changed = true;
      }
    }
  }
  return distance;
}
