/** Compares a replica's fields before and after a step. */
import type { StateChange } from './types.ts';

/** The JSON of each field, by its name. */
type Fields = ReadonlyMap<string, string>;

const VALUE_MAX = 80;
const OUTLINED_MAX = 24;
/** How much of a long value may precede its first difference. */
const CONTEXT_MAX = 40;
/** Removing the first item of an array changes all the others, which one excerpt shows better. */
const MEMBERS_MAX = 4;

const accessor = (key: string): string =>
  /^[a-z_$][\w$]*$/i.test(key)
    ? `.${key}`
    : `[${/^(?:0|[1-9]\d*)$/.test(key) ? key : JSON.stringify(key)}]`;

/** The members of a value, each with the code that reads it. The sandbox stores a Set or Map under a key of its own. */
function membersOf(value: unknown): [code: string, member: unknown][] {
  if (typeof value !== 'object' || value === null || 'new Set' in value) return [];
  const entries = 'new Map' in value && value['new Map'];
  return Array.isArray(entries) && entries.every((entry) => Array.isArray(entry))
    ? entries.map(([key, member]) => [`.get(${JSON.stringify(key)})`, member])
    : Object.entries(value).map(([key, member]) => [accessor(key), member]);
}

const fieldsWithin = (field: string, json: string): Fields =>
  new Map(
    membersOf(JSON.parse(json)).map(([code, member]) => [field + code, JSON.stringify(member)]),
  );

/** The fields of `node.state` or `node.disk`. One that is itself a number or a Set is a single field. */
export function topFields(owner: string, json: string): Fields {
  const fields = fieldsWithin(owner, json);
  return fields.size > 0 || json === '{}' ? fields : new Map([[owner, json]]);
}

const changedNames = (before: Fields, after: Fields): string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter(
    (name) => before.get(name) !== after.get(name),
  );

/** Empty if the value is better shown as a whole. */
function changedMembers(field: string, before: string, after: string): StateChange[] {
  const old = fieldsWithin(field, before);
  const current = fieldsWithin(field, after);
  const isReplaced = ![...old.keys()].some((name) => current.has(name));
  // The limit on a name also bounds the recursion.
  if (isReplaced || changedNames(old, current).some(({ length }) => length > VALUE_MAX)) return [];
  const changes = changesBetween(old, current);
  return changes.length <= MEMBERS_MAX ? changes : [];
}

/** Where to begin showing two long values: at an item shortly before they differ. */
function excerptStart(before: string, after: string): number {
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  if (same <= CONTEXT_MAX) return 0;
  const earliest = same - CONTEXT_MAX;
  return earliest + before.slice(earliest, same).indexOf(',') + 1;
}

function excerpt(json: string | undefined, from: number): string | undefined {
  if (json === undefined) return undefined;
  const to = from + VALUE_MAX;
  return `${from > 0 ? '…' : ''}${json.slice(from, to)}${json.length > to ? '…' : ''}`;
}

const isObject = (json = ''): boolean => json.startsWith('{');

/** A long object with its long members left out, so that the first of them does not hide all the others. */
function outline(json: string | undefined): string | undefined {
  if (!json || !isObject(json) || json.length <= VALUE_MAX) return json;
  const members = Object.entries(JSON.parse(json) as object).map(([key, member]) => {
    const text = JSON.stringify(member);
    return `${JSON.stringify(key)}:${text.length > OUTLINED_MAX ? `${text[0]}…${text.at(-1)}` : text}`;
  });
  return members.length > 1 ? `{${members.join(',')}}` : json;
}

/** A long value gives one change for each member that differs. */
export function changesBetween(before: Fields, after: Fields): StateChange[] {
  return changedNames(before, after).flatMap((field) => {
    const old = before.get(field);
    const current = after.get(field);
    if (isObject(old) !== isObject(current))
      return { field, before: excerpt(outline(old), 0), after: excerpt(outline(current), 0) };
    const isLong = old && current && Math.max(old.length, current.length) > VALUE_MAX;
    const members = isLong ? changedMembers(field, old, current) : [];
    if (members.length > 0) return members;
    const from = isLong ? excerptStart(old, current) : 0;
    return { field, before: excerpt(old, from), after: excerpt(current, from) };
  });
}

/** The list's length does not show that an entry was overwritten. Later entries went with the first. */
export function overwrittenEntry(
  before: readonly string[],
  after: readonly string[],
): StateChange[] {
  const at = before.findIndex((entry, index) => index < after.length && entry !== after[index]);
  const entryOf = (list: readonly string[]): Fields => new Map([[`list.get(${at})`, list[at]!]]);
  return at < 0 ? [] : changesBetween(entryOf(before), entryOf(after));
}
