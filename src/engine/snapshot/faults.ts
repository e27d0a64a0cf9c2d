/** Builds the parts of a snapshot that list the active faults, and the clients that they cut off. */
import { faultSpansOf } from '../analysis/fault-timeline.ts';
import { connectedComponentBySite } from '../measure/world.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import type { ClientSettings } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ActiveFault, CutOffClients } from './types.ts';

const stopsHost = (kind: string): boolean => kind === 'crash' || kind === 'pause';

export function activeFaultsOf({ scenario, played, now, faults }: Simulation): ActiveFault[] {
  const spans = faultSpansOf(scenario, playedInterventions(scenario, played));
  // A system's strategies share their faults, so a stopped host may run nothing in this strategy.
  const usedHosts = new Set(Object.values(scenario.services).flatMap(({ hosts }) => hosts));
  const active = spans
    .filter(({ since, until }) => since <= now && now < until)
    .filter(({ kind, target }) => !stopsHost(kind) || usedHosts.has(target));
  // A storm's span names no fibres, so they are taken from the network's state.
  const inStorm = Object.keys(faults.fibres).filter((id) => faults.fibres[id]!.stormUntil !== null);
  return [...new Set(active.map(({ kind }) => kind))].map((kind) => ({
    kind,
    targets:
      kind === 'storm'
        ? inStorm
        : active.filter((span) => span.kind === kind).map(({ target }) => target),
  }));
}

/**
 * The number of recent requests to examine. Even under heavy traffic, this many include a request
 * to every replica.
 */
const LATEST_REQUESTS = 200;

/** Returns the clients that a cut separates from `service`, judged by their requests from `since` on. */
export function cutOffClientsOf(
  { scenario, operations, cuts, requests }: Simulation,
  service: string,
  since: number,
): CutOffClients {
  const cut = new Set(cuts.flatMap((where, index) => (where < 0 ? [] : index)));
  const sideOfSite = connectedComponentBySite(requests.measurer.world, cut);
  if (new Set(sideOfSite).size < 2) return { strandedSites: [], unreachedHosts: [] };
  const { sites, clients } = scenario;
  const { hosts } = scenario.services[service]!;
  const sideOfHost = new Map(
    scenario.hosts.map(({ id, site }) => [id, sideOfSite[sites.findIndex((s) => s.id === site)]]),
  );
  const sidesWithReplica = new Set(hosts.map((host) => sideOfHost.get(host)));
  const sidesWithHost = new Set(sideOfHost.values());
  // A client is stranded if its side of the partition has no host that it can use. A client of the
  // displayed service needs one of that service's hosts. For other clients, any host counts.
  const strandedSites = sites.flatMap(({ id }, index) => {
    const isStranded = (client: ClientSettings): boolean =>
      client.site === id &&
      !(client.service === service ? sidesWithReplica : sidesWithHost).has(sideOfSite[index]);
    return clients.some(isStranded) ? id : [];
  });
  const askedInVain = new Set<string>();
  for (let back = 1; back <= Math.min(operations.length, LATEST_REQUESTS); back++) {
    const request = operations.at(operations.length - back)!;
    if (request.invokedAt < since) break;
    const host = hosts[request.replica]!;
    const side = sideOfSite[request.place];
    if (request.service === service && sidesWithReplica.has(side) && side !== sideOfHost.get(host))
      askedInVain.add(host);
  }
  return { strandedSites, unreachedHosts: hosts.filter((host) => askedInVain.has(host)) };
}
