import { expectedDelay } from '../kernel/delay.ts';
import { distancesToSite } from './routing.ts';
import type { FibreSpec } from './routing.ts';

/**
 * Returns the indices in `targets` of the sites that are nearest to the site `from`. The result is
 * empty if no target is reachable.
 */
export function nearestSites(
  siteCount: number,
  fibres: readonly Pick<FibreSpec, 'a' | 'b' | 'latency'>[],
  from: number,
  targets: readonly number[],
): number[] {
  const open = fibres.map(({ a, b, latency }) => ({ a, b, cost: expectedDelay(latency) }));
  const distance = distancesToSite(siteCount, open, from);
  const least = Math.min(...targets.map((site) => distance[site]!));
  return targets.flatMap((site, i) => (least < Infinity && distance[site] === least ? i : []));
}
