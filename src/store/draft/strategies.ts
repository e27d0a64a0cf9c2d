/**
 * What a draft's strategies name: they set fields by paths, in which things stand by their names, and some
 * of the values are names themselves.
 */
import { MODES } from '../../engine/index.ts';
import type { Scenario, Setting } from '../../engine/index.ts';

/** A reference as it is now; null = what it named is gone. */
export type Rename = (id: string) => string | null;

type List = 'sites' | 'fibres' | 'hosts' | 'clients' | 'cuts' | 'services';

/** The fields that hold such names. */
const NAMING: Readonly<Partial<Record<string, List>>> = {
  site: 'sites',
  a: 'sites',
  b: 'sites',
  from: 'sites',
  to: 'sites',
  fibres: 'fibres',
  host: 'hosts',
  hosts: 'hosts',
  members: 'hosts',
  pairs: 'hosts',
  service: 'services',
  client: 'clients',
};

/** The last step of a path that is no place in a list. */
const fieldOf = (steps: readonly string[]): string =>
  steps.findLast((step) => !/^\d+$/.test(step)) ?? '';

/** With others in place of each setting. A strategy that sets nothing any more is gone, and owes nothing. */
function withSettings(
  draft: Scenario,
  now: (setting: Setting, all: readonly Setting[]) => readonly Setting[],
): Scenario {
  const { strategies, ...rest } = draft;
  if (!strategies) return draft;
  const all = Object.entries(strategies).map(
    ([name, settings]) => [name, settings.flatMap((each) => now(each, settings))] as const,
  );
  const left = all.filter(([, settings]) => settings.length > 0);
  const rules = new Set<string>([...MODES, ...left.map(([name]) => name)]);
  const invariants = draft.invariants?.map((each) => ({
    ...each,
    promisedIn: each.promisedIn.filter(
      (rule) => rules.has(rule) || !Object.hasOwn(strategies, rule),
    ),
  }));
  return {
    ...rest,
    ...(invariants && { invariants }),
    ...(left.length > 0 && { strategies: Object.fromEntries(left) }),
  };
}

/** A name, or each in a list of them; null: nothing is left. */
function renamed(value: Setting['value'], rename: Rename): Setting['value'] | null {
  if (!Array.isArray(value)) return typeof value === 'string' ? rename(value) : value;
  const left = value.flatMap((item) => (typeof item === 'string' ? rename(item) : item) ?? []);
  return left.length === 0 && value.length > 0 ? null : left;
}

/** Things of a list under the names they have now. */
export function strategiesNaming(draft: Scenario, list: List, rename: Rename): Scenario {
  return withSettings(draft, ({ path, value }) => {
    const steps = path.split('.');
    const isNamed = (at: number): boolean =>
      at === 1
        ? steps[0] === list
        : list === 'hosts' && at === 4 && steps.slice(2, 4).join('.') === 'raft.start';
    const named = steps.map((step, at) => (isNamed(at) ? rename(step) : step));
    const now = NAMING[fieldOf(steps)] === list ? renamed(value, rename) : value;
    return now === null || named.includes(null) ? [] : [{ path: named.join('.'), value: now }];
  });
}

/** Of the beginnings that kinds of data are told by, the one that counts for this key. */
export const groupAmong = (beginnings: readonly string[], key: string): string | undefined =>
  beginnings
    .filter((beginning) => key.startsWith(beginning))
    .toSorted((a, b) => b.length - a.length)[0];

/** A key of a service under its new name; null: it is gone. The draft still has it under the old one. */
export function strategiesOfKey(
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
  /** What is set of keys that begin so: of those that still do, and of the one that no longer does. */
  const groupsNow = (group: string, all: readonly Setting[], own: Setting): string[] => {
    const told = all.flatMap(({ path }) => {
      const [list, id, field, beginning] = path.split('.');
      return list === 'services' && id === service && field === 'keys' ? (beginning ?? []) : [];
    });
    const beginnings = [...Object.keys(keys), ...told];
    const joins = to === null ? undefined : groupAmong(beginnings, to);
    // The group that it joins may have the same setting already.
    const there = own.path.replace(`.keys.${group}.`, `.keys.${joins}.`);
    const isSet = all.some(({ path, value }) => path === there && value === own.value);
    const leaves = to !== null && groupAmong(beginnings, from) === group && !isSet;
    const stays = left.some((key) => key.startsWith(group));
    return [...(stays ? [group] : []), ...(leaves ? [to] : [])];
  };
  return withSettings(draft, (setting, all) => {
    const { path, value } = setting;
    const [list, id, field, key = '', ...rest] = path.split('.');
    if (list === 'services' && id === service && (field === 'initial' || field === 'keys')) {
      const now = field === 'keys' ? groupsNow(key, all, setting) : key === from ? (to ?? []) : key;
      return [now].flat().map((each) => ({
        path: [list, id, field, each, ...rest].join('.'),
        value,
      }));
    }
    if (serviceOfKeyAt(draft, path, all) !== service) return [setting];
    const now = renamed(value, (name) => (name === from ? to : name));
    return now === null ? [] : [{ path, value: now }];
  });
}

/** Whose key the value at this path names, if it names one. */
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
  const said = all.findLast((each) => each.path === `${who}.service`);
  if (said) return said.value;
  if (list === 'shown') return shown?.service;
  return (clients.find((each) => each.id === id) ?? clients[Number(id)])?.service;
}

type Bag = Readonly<Record<string, unknown>>;

const isSame = (a: unknown, b: unknown): boolean =>
  a !== null && typeof a === 'object' && 'id' in a
    ? a.id === (b as Bag | null)?.['id']
    : JSON.stringify(a) === JSON.stringify(b);

/** Where an item of a list stands now; null: it is gone. */
function placeNow(
  at: number,
  before: readonly unknown[],
  after: readonly unknown[],
): number | null {
  const item = before[at];
  const stays = before.length === after.length;
  if (stays && isSame(item, after[at])) return at;
  const place = after.findIndex((other) => isSame(item, other));
  if (place >= 0) return place;
  // It was changed where it stood.
  return stays ? at : null;
}

/** A path into what was there before, as it leads to the same now; null: that is gone. */
function pathNow(steps: readonly string[], before: unknown, after: unknown): string[] | null {
  const [step, ...rest] = steps;
  if (step === undefined) return [];
  if (!before || !after || typeof before !== 'object' || typeof after !== 'object')
    return [...steps];
  const into = (whole: object, name: string): unknown =>
    Array.isArray(whole)
      ? (whole.find((item: Bag | null) => item?.['id'] === name) ?? whole[Number(name)])
      : (whole as Bag)[name];
  const isPlace =
    Array.isArray(before) &&
    Array.isArray(after) &&
    /^\d+$/.test(step) &&
    Number(step) < before.length &&
    !before.some((item: Bag | null) => item?.['id'] === step);
  const now = isPlace ? placeNow(Number(step), before, after) : step;
  if (now === null) return null;
  const left = pathNow(rest, into(before, step), into(after, String(now)));
  return left && [String(now), ...left];
}

/** After an edit: what a strategy names by its place in a list it names by the place that it has now. */
export function strategiesFollowed(before: Scenario, after: Scenario): Scenario {
  const named = Object.values(after.strategies ?? {}).flat();
  if (!named.some(({ path }) => /\.\d+(\.|$)/.test(path))) return after;
  return withSettings(after, ({ path, value }) => {
    const now = pathNow(path.split('.'), before, after);
    return now ? [{ path: now.join('.'), value }] : [];
  });
}
