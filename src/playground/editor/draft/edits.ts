/**
 * Edits of a draft scenario. Each function returns a copy and leaves its argument unchanged.
 *
 * Renaming and removing share one code path: an `IdRenamer` function maps each id to its new id, or
 * to null for a removed entity, and is applied to every reference. Removal cascades, so that no
 * reference to a missing entity remains. For example, removing a site also removes its hosts,
 * fibres (network connections) and clients, and the interventions that target them.
 */
import {
  parseSetInterventionPath,
  formatSetInterventionPath,
  withIdRenamedInSystem,
} from '../../../engine/internal.ts';
import type { ClientSettings, Intervention, NamedCut, Scenario } from '../../../engine/internal.ts';
import { renameHostsInService } from './service-hosts.ts';
import { fitStrategiesToHosts } from './strategy-hosts.ts';
import { keepWildcardTargets, renameInStrategies } from './strategies.ts';
import type { IdRenamer } from './strategies.ts';

export type FieldPath = readonly (string | number)[];
type Bag = Record<string | number, unknown>;

/** Returns a copy with `value` at `path`. `undefined` removes the field or array item. */
export function withValue<T>(root: T, path: FieldPath, value: unknown): T {
  const [name, ...rest] = path;
  if (name === undefined) return value as T;
  const copy = (Array.isArray(root) ? [...root] : { ...root }) as Bag;
  const next = rest.length === 0 ? value : withValue(copy[name] ?? {}, rest, value);
  if (next !== undefined) copy[name] = next;
  else if (Array.isArray(copy)) copy.splice(Number(name), 1);
  else delete copy[name];
  return copy as T;
}

/** The scenario field that lists the entities of each kind. */
export const ENTITY_LIST_FIELDS = {
  site: 'sites',
  fibre: 'fibres',
  host: 'hosts',
  client: 'clients',
  cut: 'cuts',
} as const;
export type EntityKind = keyof typeof ENTITY_LIST_FIELDS;

export function renameEntity(
  draft: Scenario,
  what: EntityKind,
  from: string,
  to: string,
): Scenario {
  const list = ENTITY_LIST_FIELDS[what];
  const items = draft[list].map((item) => (item.id === from ? { ...item, id: to } : item));
  const updated = keepWildcardTargets(draft, list, from, to);
  const next = withIdRenamedInSystem({ ...updated, [list]: items }, what, from, to);
  return updateReferences(next, what, (id) => (id === from ? to : id));
}

export function removeEntity(draft: Scenario, what: EntityKind, gone: string): Scenario {
  const list = ENTITY_LIST_FIELDS[what];
  const items = draft[list].filter(({ id }) => id !== gone);
  const updated = keepWildcardTargets(draft, list, gone, null);
  const next = updateReferences({ ...updated, [list]: items }, what, (id) =>
    id === gone ? null : id,
  );
  return what === 'host' ? fitStrategiesToHosts(draft, next) : next;
}

function updateReferences(before: Scenario, what: EntityKind, rename: IdRenamer): Scenario {
  const draft = renameInStrategies(before, ENTITY_LIST_FIELDS[what], rename);
  if (what === 'site') return updateSiteReferences(draft, rename);
  if (what === 'fibre') return updateFibreReferences(draft, rename);
  if (what === 'host') return updateHostReferences(draft, rename);
  // Nothing else refers to a named partition (`cut`), so there are no references to update.
  if (what === 'cut') return draft;
  const clients = draft.clients.map((client) => renameFollowedClient(client, rename));
  return { ...draft, clients, timeline: renameInTimeline(draft, { client: rename }) };
}

/** Updates `client.follows` when the followed client is renamed, and drops it when that client is removed. */
export function renameFollowedClient(client: ClientSettings, rename: IdRenamer): ClientSettings {
  const { follows, ...rest } = client;
  if (follows === undefined) return client;
  const followed = rename(follows.client);
  return followed === null ? rest : { ...rest, follows: { ...follows, client: followed } };
}

function updateSiteReferences(draft: Scenario, rename: IdRenamer): Scenario {
  const renamedSite = <T extends { site: string }>(item: T): T[] => {
    const site = rename(item.site);
    return site === null ? [] : [{ ...item, site }];
  };
  const removedIds = <T extends { id: string }>(
    before: readonly T[],
    after: readonly T[],
  ): string[] =>
    before.filter(({ id }) => !after.some((item) => item.id === id)).map(({ id }) => id);
  const fibres = draft.fibres.flatMap((fibre) => {
    const a = rename(fibre.a);
    const b = rename(fibre.b);
    return a === null || b === null ? [] : [{ ...fibre, a, b }];
  });
  const hosts = draft.hosts.flatMap(renamedSite);
  const clients = draft.clients.flatMap(renamedSite);
  const paths = draft.paths?.flatMap((path) => {
    const from = rename(path.from);
    const to = rename(path.to);
    return from === null || to === null ? [] : [{ ...path, from, to }];
  });
  const at = draft.crowd?.at?.flatMap(renamedSite);
  const cuts = draft.cuts.map((cut) => ({
    ...cut,
    groups: cut.groups
      .map((group) =>
        group.sites ? { ...group, sites: group.sites.flatMap((id) => rename(id) ?? []) } : group,
      )
      .filter(({ sites }) => sites?.length !== 0),
  }));
  let next: Scenario = {
    ...draft,
    cuts,
    ...(paths && { paths }),
    ...(draft.crowd && { crowd: crowdAt(draft.crowd, at) }),
  };
  for (const id of removedIds(draft.clients, clients)) next = removeEntity(next, 'client', id);
  for (const id of removedIds(draft.fibres, fibres)) next = removeEntity(next, 'fibre', id);
  for (const id of removedIds(draft.hosts, hosts)) next = removeEntity(next, 'host', id);
  return { ...next, fibres, hosts, clients: next.clients.flatMap(renamedSite) };
}

function crowdAt(
  crowd: NonNullable<Scenario['crowd']>,
  at: NonNullable<Scenario['crowd']>['at'],
): NonNullable<Scenario['crowd']> {
  const { at: _, ...rest } = crowd;
  return at && at.length > 0 ? { ...rest, at } : rest;
}

function updateFibreReferences(draft: Scenario, rename: IdRenamer): Scenario {
  return {
    ...draft,
    cuts: draft.cuts.flatMap((cut) => renameFibresIn(cut, rename)),
    timeline: renameInTimeline(draft, { fibre: rename }),
  };
}

/**
 * Renames or removes the ids in `item.fibres`, and keeps the parallel list of cut positions
 * (`item.where`) aligned. Returns the updated item in an array, or [] if no fibre is left.
 */
function renameFibresIn<T extends { fibres: string[]; where?: number[] }>(
  item: T,
  rename: IdRenamer,
): T[] {
  const left = item.fibres.flatMap((id, index) => {
    const fibre = rename(id);
    return fibre === null ? [] : [{ fibre, where: item.where?.[index] ?? 500 }];
  });
  if (left.length === 0) return [];
  const fibres = left.map(({ fibre }) => fibre);
  return [{ ...item, fibres, ...(item.where && { where: left.map(({ where }) => where) }) }];
}

function updateHostReferences(draft: Scenario, rename: IdRenamer): Scenario {
  const all = (ids: readonly string[]): string[] => ids.flatMap((id) => rename(id) ?? []);
  const services = Object.fromEntries(
    Object.entries(draft.services).map(([id, settings]) => [
      id,
      renameHostsInService(settings, rename),
    ]),
  );
  // A client whose host was removed moves to another host of its service.
  const clients = draft.clients.flatMap((client): ClientSettings[] => {
    const host = rename(client.host) ?? services[client.service]?.hosts[0];
    return host === undefined ? [] : [{ ...client, host }];
  });
  const at = draft.crowd?.at?.flatMap((place) => {
    const host = rename(place.host);
    return host === null ? [] : [{ ...place, host }];
  });
  const cuts = draft.cuts.map((cut): NamedCut => ({
    ...cut,
    groups: cut.groups
      .map((group) => ({ ...group, hosts: all(group.hosts) }))
      .filter(({ hosts, sites }) => hosts.length > 0 || sites),
  }));
  const next = {
    ...draft,
    services,
    clients,
    cuts,
    ...(draft.crowd && { crowd: crowdAt(draft.crowd, at) }),
  };
  const stranded = draft.clients.filter(({ id }) => !clients.some((client) => client.id === id));
  return stranded.reduce((left, { id }) => removeEntity(left, 'client', id), {
    ...next,
    timeline: renameInTimeline(next, { host: rename }),
  });
}

interface Renames {
  readonly fibre?: IdRenamer;
  readonly host?: IdRenamer;
  readonly client?: IdRenamer;
}

function renameInTimeline({ timeline }: Scenario, renames: Renames): Intervention[] {
  return timeline.flatMap((entry) => renameInIntervention(entry, renames));
}

const same: IdRenamer = (id) => id;

function renameInIntervention(entry: Intervention, renames: Renames): Intervention[] {
  const { fibre = same, host = same, client = same } = renames;
  if ('fibres' in entry) return renameFibresIn(entry, fibre);
  if ('pairs' in entry) {
    const pairs = entry.pairs.flatMap(([from, to]): [string, string][] => {
      const a = host(from);
      const b = host(to);
      return a === null || b === null ? [] : [[a, b]];
    });
    return pairs.length === 0 ? [] : [{ ...entry, pairs }];
  }
  if (entry.kind === 'set') {
    const target = parseSetInterventionPath(entry.path);
    const id = target && (target.what === 'disk' ? host : fibre)(target.id);
    // Keep the entry unchanged if its path is invalid, which validation will report. Also keep it
    // if the path is `rate`, which names no host or fibre to rename.
    if (!target || target.what === 'rate') return [entry];
    return id === null
      ? []
      : [{ ...entry, path: formatSetInterventionPath({ what: target.what, id }) }];
  }
  if (entry.kind === 'members') {
    const hosts = entry.hosts.flatMap((id) => host(id) ?? []);
    return hosts.length === 0 ? [] : [{ ...entry, hosts }];
  }
  const who = 'client' in entry ? client(entry.client) : '';
  const where = 'host' in entry ? host(entry.host) : '';
  if (who === null || where === null) return [];
  return [
    {
      ...entry,
      ...('client' in entry && { client: who }),
      ...('host' in entry && { host: where }),
      // `hosts` lists the Raft voters. Replace a deleted voter with `entry.host`, so that the list
      // never becomes empty.
      ...('hosts' in entry && { hosts: [...new Set(entry.hosts.map((id) => host(id) ?? where))] }),
    },
  ];
}

/** Returns the first id of the form `stem-1`, `stem-2` … that none of `items` has. */
export function freshId(items: readonly { readonly id: string }[], stem: string): string {
  const taken = new Set(items.map(({ id }) => id));
  let n = 1;
  while (taken.has(`${stem}-${n}`)) n += 1;
  return `${stem}-${n}`;
}
