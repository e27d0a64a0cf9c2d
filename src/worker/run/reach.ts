/**
 * Works out which hosts are running, and which hosts can exchange messages under the current
 * faults.
 */
import { connectedComponentBySite } from '../../engine/internal.ts';
import type { Simulation } from '../../engine/internal.ts';

export interface Reachability {
  /** The hosts that have crashed or are paused. */
  readonly down: readonly string[];
  /**
   * The number of each site's side of the partition, by site index. Sites that are still connected
   * have the same number.
   */
  readonly sideOfSite: readonly number[];
  readonly sideOf: (host: string) => number;
  /**
   * Returns the hosts in `among` that can exchange messages with `host` in both directions. Only
   * these count towards a quorum, which needs a round trip.
   */
  readonly peersOf: (host: string, among: readonly string[]) => string[];
}

export function reachabilityOf({
  scenario,
  replicas,
  cuts,
  faults,
  requests,
}: Simulation): Reachability {
  const { hosts, sites } = scenario;
  const down = replicas.flatMap(({ up, paused, host }) => (up && !paused ? [] : hosts[host]!.id));
  const cut = new Set(cuts.flatMap((where, index) => (where < 0 ? [] : index)));
  const sideOfSite = connectedComponentBySite(requests.measurer.world, cut);
  const sides = new Map(
    hosts.map((host) => [host.id, sideOfSite[sites.findIndex(({ id }) => id === host.site)]!]),
  );
  const sideOf = (host: string): number => sides.get(host)!;
  const blocked = new Set([...faults.blocked, ...faults.held].map((pair) => pair.join(' ')));
  const arrives = (from: string, to: string): boolean =>
    !down.includes(from) && sideOf(from) === sideOf(to) && !blocked.has(`${from} ${to}`);
  return {
    down: [...new Set(down)],
    sideOfSite,
    sideOf,
    peersOf: (host, among) => among.filter((other) => arrives(other, host) && arrives(host, other)),
  };
}
