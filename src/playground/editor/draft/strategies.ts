/**
 * Keeps a draft's strategies valid when an entity such as a host is renamed or removed.
 *
 * A strategy is a named list of settings. Each setting overrides one value of the scenario, and
 * locates that value with a dotted path such as `clients.asha.host`. Ids can occur in both the path
 * and the value. A path segment can also be a list index, or a wildcard such as `fan-*`.
 *
 * After an edit, every setting must apply to the same items as before. A setting whose target was
 * removed must be dropped.
 */
import { SWITCHABLE_MODES } from '../../../engine/internal.ts';
import type { Scenario, Setting } from '../../../engine/internal.ts';
import { HOST_KEYED_PATHS } from './service-hosts.ts';

/** Maps an id to its new id, or to null if the entity was removed. */
export type IdRenamer = (id: string) => string | null;

type List = 'sites' | 'fibres' | 'hosts' | 'clients' | 'cuts' | 'services';

/** Maps each scenario field that holds an id, such as `site`, to the list that defines that id, such as `sites`. */
const LIST_BY_ID_FIELD: Readonly<Partial<Record<string, List>>> = {
  site: 'sites',
  a: 'sites',
  b: 'sites',
  from: 'sites',
  to: 'sites',
  fibres: 'fibres',
  host: 'hosts',
  hosts: 'hosts',
  members: 'hosts',
  silent: 'hosts',
  byzantine: 'hosts',
  pairs: 'hosts',
  service: 'services',
  client: 'clients',
};

const fieldOf = (steps: readonly string[]): string =>
  steps.findLast((step) => !/^\d+$/.test(step)) ?? '';

/**
 * Replaces each setting of each strategy with the settings that the callback `now` returns. If a
 * strategy becomes empty, removes it and all references to it.
 */
export function mapStrategySettings(
  draft: Scenario,
  now: (setting: Setting, all: readonly Setting[]) => readonly Setting[],
): Scenario {
  const { strategies, ...rest } = draft;
  if (!strategies) return draft;
  const all = Object.entries(strategies).map(
    ([name, settings]) => [name, settings.flatMap((setting) => now(setting, settings))] as const,
  );
  const left = all.filter(([, settings]) => settings.length > 0);
  const rules = new Set<string>([...SWITCHABLE_MODES, ...left.map(([name]) => name)]);
  const invariants = draft.invariants?.map((invariant) => ({
    ...invariant,
    guaranteedIn: invariant.guaranteedIn.filter(
      (invariant) => rules.has(invariant) || !Object.hasOwn(strategies, invariant),
    ),
  }));
  return {
    ...rest,
    ...(invariants && { invariants }),
    ...(left.length > 0 && { strategies: Object.fromEntries(left) }),
  };
}

/**
 * Renames an id, or each id in a list. An id that `rename` maps to null is dropped. Returns null if every id was
 * dropped.
 */
function renameIds(value: Setting['value'], rename: IdRenamer): Setting['value'] | null {
  if (!Array.isArray(value)) return typeof value === 'string' ? rename(value) : value;
  const left = value.flatMap((item) => (typeof item === 'string' ? rename(item) : item) ?? []);
  return left.length === 0 && value.length > 0 ? null : left;
}

/**
 * Renames the ids of `list` (e.g. `hosts`) in a setting's path and value. Returns the setting in an
 * array, or [] if its target was removed.
 */
export function renameInSetting(
  { path, value }: Setting,
  list: List,
  rename: IdRenamer,
): Setting[] {
  const steps = path.split('.');
  const isNamed = (at: number): boolean =>
    at === 1
      ? steps[0] === list
      : list === 'hosts' && at === 4 && HOST_KEYED_PATHS.includes(steps.slice(2, 4).join('.'));
  const named = steps.map((step, at) => (isNamed(at) ? rename(step) : step));
  const now = LIST_BY_ID_FIELD[fieldOf(steps)] === list ? renameIds(value, rename) : value;
  return now === null || named.includes(null) ? [] : [{ path: named.join('.'), value: now }];
}

export const renameInStrategies = (draft: Scenario, list: List, rename: IdRenamer): Scenario =>
  mapStrategySettings(draft, (setting) => renameInSetting(setting, list, rename));

/**
 * Returns true if the path segment `step` matches `id`. The segment is either an id or a wildcard
 * such as `fan-*`.
 */
export const matchesId = (step: string, id: string): boolean =>
  step.endsWith('*') ? id.startsWith(step.slice(0, -1)) : step === id;

/**
 * Rewrites wildcard settings such as `clients.fan-*`, so that they match the same items after a
 * rename as before. `from` is the item's old id. `to` is its new id, or null if the item is being
 * removed. Call this function before the rename.
 */
export function keepWildcardTargets(
  draft: Scenario,
  list: Exclude<List, 'services'>,
  from: string,
  to: string | null,
): Scenario {
  const redundant = new Set<Setting>();
  return mapStrategySettings(draft, (setting, all) => {
    if (redundant.has(setting)) return [];
    const [first, step = '', ...rest] = setting.path.split('.');
    if (first !== list || !step.endsWith('*')) return [setting];
    const only = (id: string): Setting => ({ ...setting, path: [list, id, ...rest].join('.') });
    const was = matchesId(step, from);
    const is = to !== null && matchesId(step, to);
    if (was === is) return [setting];
    const others = draft[list]
      .map(({ id }) => id)
      .filter((id) => id !== from && matchesId(step, id));
    if (was) return [...(others.length > 0 ? [setting] : []), only(from)];
    // The item's new id matches this wildcard, but its old id did not. The setting must not start
    // to apply to the item, so replace the wildcard with the ids that it matched before the rename.
    //
    // Exception: a later setting (`own`) may already give the item the same value. Then the
    // wildcard can stay, and `own` becomes redundant.
    const own = all
      .slice(all.indexOf(setting))
      .find(({ path, value }) => path === only(from).path && value === setting.value);
    if (!own) return others.map(only);
    redundant.add(own);
    return [setting];
  });
}

/** Returns the longest of `prefixes` that `key` starts with. */
export const longestMatchingPrefix = (
  prefixes: readonly string[],
  key: string,
): string | undefined =>
  prefixes.filter((prefix) => key.startsWith(prefix)).toSorted((a, b) => b.length - a.length)[0];

/**
 * Updates the strategies when a service's key is renamed from `from` to `to`. A null `to` means
 * that the key is removed. `draft` must still have the old key.
 */
export function renameKeyInStrategies(
  draft: Scenario,
  service: string,
  from: string,
  to: string | null,
): Scenario {
  const { initial, keys = {} } = draft.services[service]!;
  const left = [
    ...Object.keys(initial).filter((key) => key !== from),
    ...(to === null ? [] : [to]),
  ];
  /**
   * Key settings are stored by key prefix, and `own` is a setting for the prefix `group`. Returns
   * the prefixes that need this setting after the rename:
   * - `group`, if some key still starts with it.
   * - The renamed key's new name, if that key would otherwise lose the setting.
   */
  const groupsNow = (group: string, all: readonly Setting[], own: Setting): string[] => {
    const strategyPrefixes = all.flatMap(({ path }) => {
      const [list, id, field, prefix] = path.split('.');
      return list === 'services' && id === service && field === 'keys' ? (prefix ?? []) : [];
    });
    const prefixes = [...Object.keys(keys), ...strategyPrefixes];
    const joins = to === null ? undefined : longestMatchingPrefix(prefixes, to);
    // After the rename, the key uses the settings of `joins`, the longest prefix that matches its
    // new name. If `joins` already has this setting with the same value (`isSet`), the key needs no
    // prefix of its own.
    const there = own.path.replace(`.keys.${group}.`, `.keys.${joins}.`);
    const isSet = all.some(({ path, value }) => path === there && value === own.value);
    const leaves = to !== null && longestMatchingPrefix(prefixes, from) === group && !isSet;
    const stays = left.some((key) => key.startsWith(group));
    return [...(stays ? [group] : []), ...(leaves ? [to] : [])];
  };
  return mapStrategySettings(draft, (setting, all) => {
    const { path, value } = setting;
    const [list, id, field, key = '', ...rest] = path.split('.');
    if (list === 'services' && id === service && (field === 'initial' || field === 'keys')) {
      const now = field === 'keys' ? groupsNow(key, all, setting) : key === from ? (to ?? []) : key;
      return [now].flat().map((newKey) => ({
        path: [list, id, field, newKey, ...rest].join('.'),
        value,
      }));
    }
    if (serviceOfKeyAt(draft, path, all) !== service) return [setting];
    const now = renameIds(value, (name) => (name === from ? to : name));
    return now === null ? [] : [{ path, value: now }];
  });
}

/**
 * Some settings select a key, e.g. `clients.asha.key`. If the setting at `path` does, returns the
 * id of the service that holds the key.
 */
function serviceOfKeyAt(
  { clients, shown }: Scenario,
  path: string,
  all: readonly Setting[],
): Setting['value'] | undefined {
  const steps = path.split('.');
  const [list, id] = steps;
  if (!['key', 'keys'].includes(fieldOf(steps))) return undefined;
  if (list !== 'clients' && list !== 'shown') return undefined;
  const who = list === 'shown' ? list : `${list}.${id}`;
  const setting = all.findLast((candidate) => candidate.path === `${who}.service`);
  if (setting) return setting.value;
  if (list === 'shown') return shown?.service;
  return (clients.find((client) => matchesId(id ?? '', client.id)) ?? clients[Number(id)])?.service;
}

type Bag = Readonly<Record<string, unknown>>;

const isSame = (a: unknown, b: unknown): boolean =>
  a !== null && typeof a === 'object' && 'id' in a
    ? a.id === (b as Bag | null)?.['id']
    : JSON.stringify(a) === JSON.stringify(b);

function indexAfterEdit(
  at: number,
  before: readonly unknown[],
  after: readonly unknown[],
): number | null {
  const item = before[at];
  const stays = before.length === after.length;
  if (stays && isSame(item, after[at])) return at;
  const place = after.findIndex((other) => isSame(item, other));
  if (place >= 0) return place;
  // No item in the new list equals the old item. If the list's length is unchanged, assume that the
  // item was edited in place. Otherwise it was removed.
  return stays ? at : null;
}

/**
 * Rewrites a path so that it points to the same item after the edit. Returns null if the item was
 * removed.
 */
function pathAfterEdit(steps: readonly string[], before: unknown, after: unknown): string[] | null {
  const [step, ...rest] = steps;
  if (step === undefined) return [];
  if (!before || !after || typeof before !== 'object' || typeof after !== 'object')
    return [...steps];
  const into = (whole: object, name: string): unknown =>
    Array.isArray(whole)
      ? (whole.find((item: Bag | null) => item?.['id'] === name) ?? whole[Number(name)])
      : (whole as Bag)[name];
  const isIndex =
    Array.isArray(before) &&
    Array.isArray(after) &&
    /^\d+$/.test(step) &&
    Number(step) < before.length &&
    !before.some((item: Bag | null) => item?.['id'] === step);
  const now = isIndex ? indexAfterEdit(Number(step), before, after) : step;
  if (now === null) return null;
  const left = pathAfterEdit(rest, into(before, step), into(after, String(now)));
  return left && [String(now), ...left];
}

/**
 * Keeps the paths of the strategies' settings valid after an edit: renumbers list indexes, and
 * drops the settings of deleted timeline events.
 */
export function syncStrategyPaths(before: Scenario, after: Scenario): Scenario {
  const named = Object.values(after.strategies ?? {}).flat();
  if (!named.some(({ path }) => /^timeline\.|\.\d+(\.|$)/.test(path))) return after;
  const hasEvent = ({ timeline }: Scenario, step: string): boolean =>
    timeline.some(({ id }) => id !== undefined && matchesId(step, id));
  return mapStrategySettings(after, ({ path, value }) => {
    const steps = path.split('.');
    const [list, step = ''] = steps;
    if (list === 'timeline' && hasEvent(before, step) && !hasEvent(after, step)) return [];
    const now = pathAfterEdit(steps, before, after);
    return now ? [{ path: now.join('.'), value }] : [];
  });
}
