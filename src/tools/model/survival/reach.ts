import { expectedDelay } from '../../../engine/kernel/delay.ts';
import type { IndexedScenario } from '../../../engine/measure/world.ts';
import { distancesToSite, routingTable } from '../../../engine/network/routing.ts';
import type { Intervention, Scenario } from '../../../engine/scenario/types.ts';

/** Computes which machines are reachable, and at what distance, while `faults` are in effect. */
export function reachabilityUnder(
  { sites, fibres, hosts }: Scenario,
  faults: readonly Intervention[],
) {
  const indexes = new Map(sites.map(({ id }, index) => [id, index]));
  const siteOf = new Map(hosts.map(({ id, site }) => [id, site]));
  const cut = faults.flatMap((fault) => (fault.kind === 'cut' ? fault.fibres : []));
  const down = new Set(faults.flatMap((fault) => ('host' in fault ? fault.host : [])));
  const blocked = new Set(
    faults.flatMap((fault) => ('pairs' in fault ? fault.pairs.map(String) : [])),
  );
  const open = fibres
    .filter(({ id }) => !cut.includes(id))
    .map(({ a, b, latency, classes }) => ({
      a: indexes.get(a)!,
      b: indexes.get(b)!,
      cost: expectedDelay(classes?.request ?? latency),
    }));
  const known: Float64Array[] = [];
  /**
   * Returns the expected one-way latency from a site to a machine, or Infinity if the machine is
   * down or has no route.
   */
  const distance = (site: string, host: string): number => {
    const from = indexes.get(site)!;
    known[from] ??= distancesToSite(sites.length, open, from);
    return down.has(host) ? Infinity : known[from][indexes.get(siteOf.get(host)!)!]!;
  };
  const canTalk = (a: string, b: string): boolean =>
    !down.has(a) &&
    distance(siteOf.get(a)!, b) < Infinity &&
    !blocked.has(String([a, b])) &&
    !blocked.has(String([b, a]));
  return { down, distance, canTalk };
}

export type MachineReachability = ReturnType<typeof reachabilityUnder>;

/**
 * Returns the longest round trip from any client or machine to a machine that it can reach while
 * `faults` are in effect.
 */
export function longestRoundTripOf(scenario: Scenario, faults: readonly Intervention[] = []) {
  const { distance } = reachabilityUnder(scenario, faults);
  const { hosts, clients } = scenario;
  const trips = [...hosts, ...clients].flatMap(({ site }) =>
    hosts.map(({ id }) => distance(site, id)),
  );
  return Math.ceil(2 * Math.max(0, ...trips.filter(Number.isFinite)));
}

/**
 * Returns the pairs of sites between which no message arrives, because their route includes one of
 * the `deadLinks`: fibres that lose every packet. Routing avoids the `cutLinks`, but does not
 * notice packet loss. Each pair is encoded as `from * world.sites + to`.
 */
export function blackholedRoutes(
  world: Pick<IndexedScenario, 'sites' | 'fibres'>,
  { fibres }: Scenario,
  deadLinks: ReadonlySet<number>,
  cutLinks: ReadonlySet<number>,
): ReadonlySet<number> {
  const silenced = new Set<number>();
  if (deadLinks.size === 0) return silenced;
  const { sites } = world;
  const links = world.fibres.map((ends, i) => ({ ...ends, latency: fibres[i]!.latency, loss: 0 }));
  const table = routingTable(sites, links, (fibre) => cutLinks.has(fibre));
  for (let pair = 0; pair < sites * sites; pair++) {
    const to = pair % sites;
    let site = Math.floor(pair / sites);
    for (let next = table[to * sites + site]!; next >= 0; next = table[to * sites + site]!) {
      if (deadLinks.has(next)) silenced.add(pair);
      site = links[next]!.a === site ? links[next]!.b : links[next]!.a;
    }
  }
  return silenced;
}
