/**
 * Computes shortest-path routing tables by expected latency. If two fibres (connections between
 * sites) tie, the one with the lower index wins, so that routing is deterministic.
 */
import { expectedDelay } from '../kernel/delay.ts';
import type { DelayDistribution } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import type { DelaysByLatencyClass } from './latency.ts';

export interface FibreSpec {
  /** The site index of one end of the fibre. `b` is the other end. */
  readonly a: number;
  readonly b: number;
  readonly latency: DelayDistribution;
  /** The latency from `b` to `a`, if it differs from `latency`. Routing uses only `latency`. */
  readonly reverse?: DelayDistribution;
  /** Latencies by message class, which override `latency` and `reverse`. */
  readonly classes?: DelaysByLatencyClass;
  /** The extra delay of a fibre between regions. */
  readonly remote?: Micros;
  /** The probability that a message entering the fibre is lost. */
  readonly loss: number;
  /**
   * The probability that a message between replicas is duplicated, if this fibre is the first on
   * its route.
   */
  readonly duplication?: number;
  /** The fibre's capacity in bytes per second. If absent, the capacity is unlimited. */
  readonly capacity?: number;
}

/**
 * A table of next hops. The entry at `destination * sites + site` is the fibre to take at `site`
 * towards `destination`, or -1 if there is no route.
 */
export type RoutingTable = Int16Array;

export function routingTable(
  sites: number,
  fibres: readonly FibreSpec[],
  isDown: (fibre: number) => boolean,
): RoutingTable {
  const table = new Int16Array(sites * sites).fill(-1);
  const open = fibres
    .map(({ a, b, latency }, index) => ({ a, b, index, cost: Math.max(1, expectedDelay(latency)) }))
    .filter(({ index }) => !isDown(index));
  for (let destination = 0; destination < sites; destination++) {
    const distance = distancesToSite(sites, open, destination);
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
export function distancesToSite(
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
