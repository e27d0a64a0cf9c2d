/**
 * Finds the sides of a network partition, which are the groups of hosts that can still reach each
 * other, and gives each side a name to display.
 */

import type { Availability, ReachabilityPeriod } from '../measure/measures.ts';
import type { Scenario, Site } from './types.ts';

/** One side of a partition: a group of hosts that can still reach each other. */
export interface HostSide {
  /** The side's name from the scenario, such as "north", or else its regions and sites joined by '+'. */
  readonly name: string;
  readonly hosts: readonly string[];
}

/**
 * Finds the connected components of the network without the fibres (network connections) in `cut`.
 * Maps each site to the site that represents its component.
 */
export function connectedComponentsOf(
  scenario: Scenario,
  cut: ReadonlySet<string>,
): Map<string, string> {
  const root = new Map(scenario.sites.map((site) => [site.id, site.id]));
  for (const fibre of scenario.fibres) {
    if (cut.has(fibre.id)) continue;
    const a = root.get(fibre.a);
    const b = root.get(fibre.b);
    if (a === b || a === undefined || b === undefined) continue;
    for (const [site, of] of root) if (of === b) root.set(site, a);
  }
  return root;
}

/**
 * Returns the name of one side of a partition, if a group in the scenario's `cuts` lists exactly
 * that side's sites. `component` maps each site to the site that represents its side, and `root`
 * represents the side to name.
 */
const nameBySites = (
  { cuts }: Scenario,
  component: ReadonlyMap<string, string>,
  root: string | undefined,
): string | undefined =>
  cuts
    .flatMap(({ groups }) => groups)
    .find(
      ({ sites }) =>
        sites && [...component].every(([site, of]) => sites.includes(site) === (of === root)),
    )?.name;

function nameOf(scenario: Scenario, hosts: readonly string[]): string {
  const key = [...hosts].sort().join();
  const named = scenario.cuts
    .flatMap(({ groups }) => groups)
    .find((group) => !group.sites && [...group.hosts].sort().join() === key);
  const places = placesOf(scenario, hosts).join('+');
  if (!named) return places;
  if (!Object.hasOwn(COMPASS, named.name)) return named.name;
  return directionOf(scenario, hosts, named.name) ?? places;
}

/** For each compass direction, a site's coordinate along it. Directions are tested in this order. */
const COMPASS: Readonly<Record<string, (site: Site) => number>> = {
  north: ({ lat }) => lat,
  south: ({ lat }) => -lat,
  east: ({ lon }) => lon,
  west: ({ lon }) => -lon,
};

/**
 * Returns the compass direction of `hosts`, such as "north" if each of them is north of every other
 * host, or null if no direction fits. The direction `claimed` is tried first.
 */
function directionOf(
  { sites, hosts: all }: Scenario,
  hosts: readonly string[],
  claimed: string,
): string | null {
  const farthest = (direction: string, here: boolean): readonly number[] =>
    all
      .filter(({ id }) => hosts.includes(id) === here)
      .flatMap(({ site }) => sites.filter(({ id }) => id === site).map(COMPASS[direction]!));
  const lies = (direction: string): boolean =>
    Math.min(...farthest(direction, true)) > Math.max(...farthest(direction, false));
  return [claimed, ...Object.keys(COMPASS)].find(lies) ?? null;
}

/** Lists the hosts' sites. If all sites of a region are among them, the region's name replaces those sites. */
function placesOf({ sites, hosts: all }: Scenario, hosts: readonly string[]): readonly string[] {
  const siteOf = new Map(all.map(({ id, site }) => [id, site]));
  const here = new Set(hosts.map((host) => siteOf.get(host)!));
  const hosted = sites.filter(({ id }) => all.some(({ site }) => site === id));
  const names = [...here].map((id) => {
    const region = sites.find((site) => site.id === id)?.region;
    const others = region ? hosted.filter((site) => site.region === region) : [];
    const whole = others.length > 1 && others.every((site) => here.has(site.id));
    return whole ? region! : id;
  });
  return [...new Set(names)];
}

/** Returns the partition's sides in host order. There is a single side if nothing is cut off. */
export function partitionSidesOf(scenario: Scenario, cut: readonly string[]): HostSide[] {
  const component = connectedComponentsOf(scenario, new Set(cut));
  const members = new Map<string, string[]>();
  for (const host of scenario.hosts) {
    const key = component.get(host.site) ?? host.site;
    members.set(key, [...(members.get(key) ?? []), host.id]);
  }
  return [...members].map(([root, hosts]) => ({
    name: nameBySites(scenario, component, root) ?? nameOf(scenario, hosts),
    hosts,
  }));
}

/**
 * Returns the side that a site is on, or undefined if the site can reach no host. A client is on
 * its site's side, whichever replica it contacts.
 */
export function partitionSideAtSite<S extends HostSide>(
  scenario: Scenario,
  cut: readonly string[],
  sides: readonly S[],
  site: string,
): S | undefined {
  const component = connectedComponentsOf(scenario, new Set(cut));
  const near = scenario.hosts.find((host) => component.get(host.site) === component.get(site));
  return near && sides.find(({ hosts }) => hosts.includes(near.id));
}

/** A partition side with its request counts. A side with no hosts holds only cut-off clients. */
export interface SideWithAvailability extends HostSide, Availability {
  readonly id: number;
}

/**
 * A period during which the partition did not change, with the name and request counts of each
 * side.
 */
export interface PeriodWithNamedSides extends Pick<
  ReachabilityPeriod,
  'since' | 'until' | 'byPlace'
> {
  readonly sides: readonly SideWithAvailability[];
}

/**
 * Caches each partition's sides. The key is the array of cut fibres, which the clones of a
 * simulation share.
 */
const named = new WeakMap<
  ReachabilityPeriod['cut'],
  readonly (HostSide & { readonly id: number })[]
>();

/** Returns the partition's sides: first those with hosts, in host order, then those with only clients. */
export function sidesWithIds(
  scenario: Scenario,
  fibres: ReachabilityPeriod['cut'],
): (HostSide & { id: number })[] {
  const cut = fibres.map((fibre) => scenario.fibres[fibre]!.id);
  const component = connectedComponentsOf(scenario, new Set(cut));
  const idOf = (site: string): number =>
    scenario.sites.findIndex(({ id }) => component.get(id) === component.get(site));
  const sides = partitionSidesOf(scenario, cut).map((side) => {
    const { site } = scenario.hosts.find(({ id }) => id === side.hosts[0])!;
    return { ...side, id: idOf(site) };
  });
  const places = [...new Set(scenario.clients.map(({ site }) => site))];
  const stranded = [...new Set(places.map(idOf))].filter((id) => !sides.some((s) => s.id === id));
  const nameOfPlaces = (id: number): string =>
    nameBySites(scenario, component, component.get(scenario.sites[id]!.id)) ??
    places.filter((site) => idOf(site) === id).join('+');
  return [...sides, ...stranded.map((id) => ({ id, name: nameOfPlaces(id), hosts: [] }))];
}

export function withNamedSides(
  scenario: Scenario,
  periods: readonly ReachabilityPeriod[],
): PeriodWithNamedSides[] {
  return periods.map(({ since, until, cut, sides: counts, byPlace }) => {
    let sides = named.get(cut);
    if (!sides) named.set(cut, (sides = sidesWithIds(scenario, cut)));
    const counted = sides.map((side) => ({ ...side, ...counts.find(({ id }) => id === side.id)! }));
    return { since, until, sides: counted, byPlace };
  });
}

/**
 * Returns the current partition, or else the most recent partition. Returns undefined if there has
 * been none.
 */
export const latestPartition = <P extends PeriodWithNamedSides>(
  periods: readonly P[],
): P | undefined => periods.findLast(({ sides }) => sides.length > 1);
