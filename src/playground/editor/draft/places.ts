/**
 * Adds a site to a draft, together with a replica and fibres (network connections) to the nearest
 * sites.
 */
import { REPLICA_COUNT_FIELDS } from '../../../app/run/tuning.ts';
import { mumbai } from '../../../engine/internal.ts';
import type { Fibre, NamedCut, Scenario, Site } from '../../../engine/internal.ts';
import {
  distanceInDegrees,
  boundsAround,
  MAP_SIZE,
  coordinatesAt,
  sitesWithCoordinates,
} from '../map-frame.ts';
import type { Coordinates } from '../map-frame.ts';
import { withFirstService } from './defaults.ts';
import { defaultFibre } from './draft.ts';
import { freshId, withValue } from './edits.ts';
import { areConfusableIds } from './same-name.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'.split('');
const GRID = [0.5, 0.35, 0.65, 0.2, 0.8];

/**
 * Returns a free position for a new site. Tries a grid of points over the map, and picks the point
 * that is farthest from the existing sites.
 */
function freeSpot(draft: Scenario): Coordinates {
  const places = sitesWithCoordinates(draft);
  const frame = boundsAround(places);
  const clearance = (spot: Coordinates) =>
    Math.min(...places.map((place) => distanceInDegrees(place, spot)));
  return GRID.flatMap((x) =>
    GRID.map((y) => coordinatesAt(frame, x * MAP_SIZE.width, y * MAP_SIZE.height)),
  ).reduce((best, spot) => (clearance(spot) > clearance(best) ? spot : best));
}

/** Creates a custom site. Its name is a single letter, which needs no translation. */
export function newCustomSite(draft: Scenario, at = freeSpot(draft)): Site {
  const letter = LETTERS.find(
    (candidate) => !draft.sites.some(({ id }) => areConfusableIds(id, candidate)),
  );
  return { id: letter ?? freshId(draft.sites, 'place'), ...at };
}

/**
 * Suggests the next site to add: the first site of the playground's Mumbai scenario that the draft
 * lacks. Returns undefined if the draft has a site that is not in that scenario.
 */
export const suggestedSiteId = ({ sites }: Scenario): string | undefined =>
  sites.every(({ id }) => mumbai.sites.some((site) => site.id === id))
    ? mumbai.sites.find(({ id }) => !sites.some((site) => site.id === id))?.id
    : undefined;

/**
 * Adds a host at `site`, and puts a replica of the first service on the host. A host without a
 * replica would do nothing.
 */
export function withReplica(draft: Scenario, site: string): Scenario {
  const id = draft.hosts.some((host) => host.id === site) ? freshId(draft.hosts, 'machine') : site;
  const next = { ...draft, hosts: [...draft.hosts, { id, site }] };
  const [first] = Object.entries(draft.services);
  if (!first) return withFirstService(next);
  const [name, { hosts }] = first;
  const joined = withValue(next, ['services', name, 'hosts'], [...hosts, id]);
  const { at, service = name } = draft.crowd ?? {};
  return at && service === name && !at.some((placement) => placement.site === site)
    ? withValue(joined, ['crowd', 'at'], [...at, { site, host: id }])
    : joined;
}

function isConnected(fibres: readonly Fibre[], ends: Fibre): boolean {
  const reached = new Set([ends.a]);
  for (const site of reached)
    for (const { a, b } of fibres) if (a === site || b === site) reached.add(a).add(b);
  return reached.has(ends.b);
}

/**
 * Adds the fibre `cable` to the draft. If it would connect the two sides of a cut (a partition), it
 * is added to that cut, and to the intervention that heals the cut.
 */
function withCable(draft: Scenario, cable: Fibre): Scenario {
  const fibres = [...draft.fibres, cable];
  if (!isConnected(draft.fibres, cable)) return { ...draft, fibres };
  const widened = <T extends Pick<NamedCut, 'fibres' | 'where'>>(cut: T): T => {
    const left = draft.fibres.filter(({ id }) => !cut.fibres.includes(id));
    if (isConnected(left, cable)) return cut;
    return {
      ...cut,
      fibres: [...cut.fibres, cable.id],
      ...(cut.where && { where: [...cut.where, 500] }),
    };
  };
  const timeline = draft.timeline.map((entry) =>
    entry.kind === 'cut' || entry.kind === 'heal' ? widened(entry) : entry,
  );
  return {
    ...draft,
    fibres,
    timeline,
    cuts: draft.cuts.map((cut) => (cut.oneWay ? cut : widened(cut))),
  };
}

const isRack = ({ sites }: Scenario, { id }: Site): boolean =>
  sites.some((city) => city.id === /^(.+)-\d$/.exec(id)?.[1]);

/**
 * A service can require several replicas per region. If `site` is in a new region, that region will
 * have only one host, and cannot meet the requirement. In that case, resets the first service's
 * replica counts to their defaults.
 */
function withCopiesFitting(draft: Scenario, site: Site): Scenario {
  const [name = '', service] = Object.entries(draft.services)[0] ?? [];
  const isNew = !draft.sites.some(({ region }) => region === site.region);
  if (!isNew || (service?.dynamo?.perRegion ?? 1) === 1) return draft;
  return REPLICA_COUNT_FIELDS.reduce(
    (next, field) => withValue(next, ['services', name, ...field.split('.')], undefined),
    draft,
  );
}

/** Adds `site` to the draft, together with a replica and fibres to the two nearest sites. */
export function withConnectedSite(draft: Scenario, site: Site): Scenario {
  const nearest = sitesWithCoordinates(draft)
    .filter((other) => !isRack(draft, other))
    .sort((a, b) => distanceInDegrees(a, site) - distanceInDegrees(b, site))
    .slice(0, 2);
  return nearest.reduce(
    (next, { id }) => withCable(next, defaultFibre(next, id, site.id)),
    withReplica({ ...withCopiesFitting(draft, site), sites: [...draft.sites, site] }, site.id),
  );
}
