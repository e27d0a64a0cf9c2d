/**
 * The defaults that turn a bare topology into a scenario that the user can play with:
 * - a service whose mode can be switched
 * - background traffic
 * - two user-driven clients ("phones")
 * - a predefined partition (a "cut")
 */
import { mumbai, partitionSidesOf, TRAFFIC_CROWDS } from '../../../engine/internal.ts';
import type {
  ClientSettings,
  NamedCut,
  Scenario,
  ServiceSettings,
  Site,
} from '../../../engine/internal.ts';
import { distanceInDegrees, sitesWithCoordinates } from '../map-frame.ts';

export const newService = (hosts: string[]): ServiceSettings => ({
  mode: 'cp',
  switchable: true,
  hosts,
  initial: { wallet: 600 },
});

/**
 * Returns the draft with the playground's background traffic (`crowd`). The traffic is stored in
 * the draft itself, so that an exported file produces the same run as the app does.
 */
export function withTraffic(draft: Scenario): Scenario {
  const crowd = structuredClone({ ...mumbai.crowd!, ...TRAFFIC_CROWDS.round, key: 'wallet' });
  const main = { ...draft.services['main']!, initial: { wallet: crowd.balance } };
  return { ...draft, services: { main }, crowd };
}

/** Returns the draft with a default service on all of its hosts, and with background traffic. */
export const withFirstService = (draft: Scenario): Scenario =>
  withTraffic({
    ...draft,
    services: { main: newService(draft.hosts.map(({ id }) => id)) },
    invariants: draft.invariants ?? structuredClone(mumbai.invariants!),
  });

const replicaAt = ({ hosts, services }: Scenario, place: Site) =>
  hosts.find(({ id, site }) => site === place.id && services['main']?.hosts.includes(id));

/**
 * Returns the sites that have a replica, sorted from one end of the topology to the other. The ends
 * are the two sites that are farthest apart.
 */
function replicaSitesInLine(draft: Scenario): Site[] {
  const places = sitesWithCoordinates(draft).filter((place) => replicaAt(draft, place));
  const [ends] = places
    .flatMap((a, i) => places.slice(i + 1).map((b) => ({ a, b, apart: distanceInDegrees(a, b) })))
    .sort((pair, other) => other.apart - pair.apart);
  if (!ends) return places;
  const along = (place: Site) =>
    distanceInDegrees(place, ends.a) ** 2 - distanceInDegrees(place, ends.b) ** 2;
  return places.sort((a, b) => along(a) - along(b));
}

/**
 * The ids of the default clients. The usual clients, Asha and Ravi, are not used here: their labels
 * mention where they live, but a default client can be placed at any site.
 */
const PEOPLE = ['meera', 'kabir'];

function defaultPhones(draft: Scenario): ClientSettings[] {
  const places = replicaSitesInLine(draft);
  const [key] = Object.keys(draft.services['main']?.initial ?? {});
  if (places.length === 0 || key === undefined) return [];
  return [places[0]!, places.at(-1)!].map((place, i) => ({
    id: PEOPLE[i]!,
    site: place.id,
    service: 'main',
    host: replicaAt(draft, place)!.id,
    access: { kind: 'uniform', min: 1000, max: 2000 },
    deadline: 1_000_000,
    key,
  }));
}

const DEFAULT_CUT_ID = 'half-map';

/**
 * Returns a partition that separates the two default clients. One side starts as just the first
 * client's site. It then grows, one site at a time, until it has half of the replica sites. A site
 * is skipped if adding it would split the network into more than two parts.
 */
function defaultCuts(draft: Scenario): NamedCut[] {
  const places = replicaSitesInLine(draft).map(({ id }) => id);
  const around = (side: readonly string[]) =>
    draft.fibres.filter(({ a, b }) => side.includes(a) !== side.includes(b)).map(({ id }) => id);
  const side = places.slice(0, 1);
  while (side.length < Math.floor(places.length / 2)) {
    const next = places
      .slice(0, -1)
      .find(
        (id) => !side.includes(id) && partitionSidesOf(draft, around([...side, id])).length === 2,
      );
    if (next === undefined) break;
    side.push(next);
  }
  const fibres = around(side);
  return fibres.length > 0 ? [{ id: DEFAULT_CUT_ID, fibres, groups: [] }] : [];
}

const isSameJson = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Regenerates the default clients and the default partition after a topology edit. Defaults that
 * the user has changed are left alone.
 */
export function syncDefaults(before: Scenario, after: Scenario): Scenario {
  if ((['sites', 'hosts', 'fibres'] as const).every((list) => before[list] === after[list]))
    return after;
  return {
    ...after,
    ...(isSameJson(before.clients, defaultPhones(before)) && { clients: defaultPhones(after) }),
    ...(before.cuts.every(({ id }) => id === DEFAULT_CUT_ID) &&
      isSameJson(before.cuts, defaultCuts(before)) && { cuts: defaultCuts(after) }),
  };
}
