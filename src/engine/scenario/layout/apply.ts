/**
 * Applies a layout (the number of replicas in each place) to the scenario of a built-in map. The
 * clients keep their sites and their order, so they make the same requests in every layout.
 */
import { nearestSites } from '../../network/nearest.ts';
import { connectedComponentsOf } from '../sides.ts';
import type { ClientPlace, NamedCut, Scenario } from '../types.ts';
import type { ReplicaLayout } from './counts.ts';
import { possibleMachinesIn, rackFibreIdOf } from './maps.ts';

/**
 * Applies the layout by mutating `draft`, which must be an unmodified copy of the map's scenario.
 */
export function applyLayout(draft: Scenario, { map, counts }: ReplicaLayout): void {
  const places = map.places.map((id, i) => {
    const all = possibleMachinesIn(map, id);
    return { id, all, used: all.slice(0, counts[i]) };
  });
  const placeOf = (machine: string) => places.find(({ all }) => all.includes(machine))!;
  const usualHosts = draft.hosts;
  draft.hosts = places.flatMap(({ id: place, used }) =>
    used.map((id) => ({ id, site: map.hasRacks ? id : place })),
  );
  if (map.hasRacks) {
    const gone = places.flatMap(({ all, used }) => all.slice(used.length));
    draft.sites = draft.sites.filter(({ id }) => !gone.includes(id));
    draft.fibres = draft.fibres.filter(({ id }) => !gone.map(rackFibreIdOf).includes(id));
  }
  for (const service of Object.values(draft.services)) {
    service.hosts = draft.hosts.map(({ id }) => id);
    delete service.dynamo?.perRegion;
  }
  /**
   * Assigns a client to a host in its place, or to one of the nearest hosts if that place has none
   * in the new layout. `turn` is an offset into those candidates, which spreads clients evenly over
   * them.
   */
  const withNewHost = <C extends ClientPlace>(client: C, turn = 0): C => {
    const { all, used } = placeOf(client.host);
    const hosts = used.length > 0 ? used : nearestHosts(draft, client.site);
    const host = hosts[(all.indexOf(client.host) + turn) % hosts.length]!;
    return { ...client, host, ...(used.length === 0 && { routesAroundCuts: true }) };
  };
  draft.clients = draft.clients.map((client) => withNewHost(client));
  if (draft.crowd) {
    draft.crowd.at =
      draft.crowd.at?.map((place) => withNewHost(place)) ??
      [0, 1, 2].flatMap((turn) =>
        usualHosts.map(({ id, site }) => withNewHost({ site, host: id }, turn)),
      );
  }
  draft.cuts = draft.cuts
    .filter(({ fibres }) => fibres.every((fibre) => draft.fibres.some(({ id }) => id === fibre)))
    .map((cut) => withSidesBySite(draft, cut, (machine) => placeOf(machine).id));
}

function nearestHosts({ sites, fibres, hosts }: Scenario, from: string): string[] {
  const indexOf = (site: string): number => sites.findIndex(({ id }) => id === site);
  const links = fibres.map(({ a, b, latency }) => ({ a: indexOf(a), b: indexOf(b), latency }));
  const targets = hosts.map(({ site }) => indexOf(site));
  return nearestSites(sites.length, links, indexOf(from), targets).map((i) => hosts[i]!.id);
}

/**
 * A named cut is a predefined partition that lists the hosts on each side. This function identifies
 * each side by its sites instead, so that the side keeps its name even in a layout that gives it no
 * machines.
 */
function withSidesBySite(
  scenario: Scenario,
  cut: NamedCut,
  placeOf: (machine: string) => string,
): NamedCut {
  const component = connectedComponentsOf(scenario, new Set(cut.fibres));
  const groups = cut.groups.map(({ name, hosts: [first = ''] }) => {
    const own = component.get(first) ?? component.get(placeOf(first));
    const sites = scenario.sites.map(({ id }) => id).filter((id) => component.get(id) === own);
    const hosts = scenario.hosts.filter(({ site }) => sites.includes(site)).map(({ id }) => id);
    return { name, hosts, sites };
  });
  return { ...cut, groups };
}
