/**
 * Computes a short, readable diff of a replica's state before and after one call of an event
 * handler. Values are compared as JSON. A long value is reduced to the members that changed, or
 * else to an excerpt around the first difference.
 */
import type { StateChange } from './types.ts';

/** A map from each field's name to its value as JSON. */
type Fields = ReadonlyMap<string, string>;

/** The most characters that are shown of a value. */
const VALUE_MAX = 80;
/** The most characters of a member that `outline` shows in full. */
const OUTLINED_MAX = 24;
/** The most characters that are shown before the first difference in a long value. */
const CONTEXT_MAX = 40;
/**
 * The maximum number of changed members (properties or array items) that are listed separately. If
 * more have changed, a single excerpt is clearer. For example, removing an array's first item
 * changes all the others.
 */
const MEMBERS_MAX = 4;

const accessor = (key: string): string =>
  /^[a-z_$][\w$]*$/i.test(key)
    ? `.${key}`
    : `[${/^(?:0|[1-9]\d*)$/.test(key) ? key : JSON.stringify(key)}]`;

/**
 * Returns the members of a value, each with the JavaScript accessor that reads it, such as `.term`
 * or `[3]`. The sandbox serializes a Set or Map as an object with the key `new Set` or `new Map`.
 */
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

/**
 * Splits the JSON of `node.state` or `node.disk` into its fields. `owner` is the name of that
 * object. A value without fields, such as a number or a Set, is returned as a single field named
 * `owner`.
 */
export function topLevelFields(owner: string, json: string): Fields {
  const fields = fieldsWithin(owner, json);
  return fields.size > 0 || json === '{}' ? fields : new Map([[owner, json]]);
}

const changedNames = (before: Fields, after: Fields): string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter(
    (name) => before.get(name) !== after.get(name),
  );

/**
 * Returns the changes to the members of a long value, or an empty list if the value is better shown
 * as a whole.
 */
function changedMembers(field: string, before: string, after: string): StateChange[] {
  const old = fieldsWithin(field, before);
  const current = fieldsWithin(field, after);
  const isReplaced = ![...old.keys()].some((name) => current.has(name));
  // Show the value as a whole if it has none of its old members, or if a member's name is too long.
  // Names grow with nesting, so the length limit also bounds the recursion.
  if (isReplaced || changedNames(old, current).some(({ length }) => length > VALUE_MAX)) return [];
  const changes = diffFields(old, current);
  return changes.length <= MEMBERS_MAX ? changes : [];
}

/**
 * Returns the offset at which to start the excerpts of two long values. The excerpts start at the
 * beginning of an item, shortly before the first difference between the values.
 */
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

/**
 * Abbreviates each long member of a long object, so that the first member does not push all the
 * others out of the excerpt.
 */
function outline(json: string | undefined): string | undefined {
  if (!json || !isObject(json) || json.length <= VALUE_MAX) return json;
  const members = Object.entries(JSON.parse(json) as object).map(([key, member]) => {
    const text = JSON.stringify(member);
    return `${JSON.stringify(key)}:${text.length > OUTLINED_MAX ? `${text[0]}…${text.at(-1)}` : text}`;
  });
  return members.length > 1 ? `{${members.join(',')}}` : json;
}

/**
 * Returns the fields that differ, with their old and new values. A long value is reported as one
 * change for each member that differs.
 */
export function diffFields(before: Fields, after: Fields): StateChange[] {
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

/**
 * Returns the change to the first log entry that was overwritten, if any. The diff otherwise shows
 * only the log's length, which would not reveal an overwrite. Later entries are not reported,
 * because they were truncated together with the first.
 */
export function diffOverwrittenEntry(
  before: readonly string[],
  after: readonly string[],
): StateChange[] {
  const at = before.findIndex((entry, index) => index < after.length && entry !== after[index]);
  const entryOf = (list: readonly string[]): Fields => new Map([[`list.get(${at})`, list[at]!]]);
  return at < 0 ? [] : diffFields(entryOf(before), entryOf(after));
}
