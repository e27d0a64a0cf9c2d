/** Who is up, and who hears whom. */
import { siteComponents } from '../../engine/internal.ts';
import type { Simulation } from '../../engine/internal.ts';

export interface Reach {
  /** The hosts that have crashed or are paused. */
  readonly down: readonly string[];
  /** By site index. Sites that cables still join have the same number. */
  readonly sideOfSite: readonly number[];
  readonly sideOf: (host: string) => number;
  /** Those of `among` that are up and whose messages reach `host`, itself included. */
  readonly heardBy: (host: string, among: readonly string[]) => string[];
  /** Those of `heardBy` that also hear `host`. A quorum takes a round trip. */
  readonly peersOf: (host: string, among: readonly string[]) => string[];
}

export function reachIn({ scenario, replicas, cuts, faults, requests }: Simulation): Reach {
  const { hosts, sites } = scenario;
  const down = replicas.flatMap(({ up, paused, host }) => (up && !paused ? [] : hosts[host]!.id));
  const cut = new Set(cuts.flatMap((where, index) => (where < 0 ? [] : index)));
  const sideOfSite = siteComponents(requests.measurer.world, cut);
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
    heardBy: (host, among) => among.filter((other) => arrives(other, host)),
    peersOf: (host, among) => among.filter((other) => arrives(other, host) && arrives(host, other)),
  };
}
