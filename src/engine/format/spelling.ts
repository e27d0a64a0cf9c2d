/**
 * Values as people type them: a fixed word in another letter case, spaces around a text, a number in quotes.
 * The schema says what is expected at each place, so a field added to it needs nothing here.
 */
import * as v from 'valibot';
import { LIMITS } from './limits.ts';

/** The members of valibot's schemas that hold other schemas or fixed words. A pipe has its first item's. */
export type Schema = v.GenericSchema &
  (
    | { readonly type: 'strict_object'; readonly entries: Readonly<Record<string, Schema>> }
    | { readonly type: 'variant'; readonly key: string; readonly options: readonly Schema[] }
    | { readonly type: 'union'; readonly options: readonly Schema[] }
    | { readonly type: 'record'; readonly key: Schema; readonly value: Schema }
    | { readonly type: 'array'; readonly item: Schema }
    | { readonly type: 'strict_tuple'; readonly items: readonly Schema[] }
    | { readonly type: 'exact_optional'; readonly wrapped: Schema }
    | { readonly type: 'lazy'; readonly getter: (input: unknown) => Schema }
    | { readonly type: 'picklist'; readonly options: readonly unknown[] }
    | { readonly type: 'literal'; readonly literal: unknown }
    | { readonly type: 'boolean' | 'number' | 'string' }
  );

export type Fields = Readonly<Record<string, unknown>>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const LONGEST = Math.max(LIMITS.timeline, LIMITS.sites * LIMITS.sites, LIMITS.hosts * LIMITS.hosts);

/** Whether it has more items than any list or group of a scenario may have. */
export const isOverlong = (data: object): boolean =>
  (Array.isArray(data) ? data : Object.keys(data)).length > LONGEST;

const spaced = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** NFKC turns the full-width letters and digits of East Asian keyboards into plain ones. */
const folded = (text: string): string => spaced(text.normalize('NFKC')).toLowerCase();

/** Finds the choice that a text is, or the only one that it spells differently; else undefined. */
export function matcher<T>(choices: Iterable<T>): (text: string) => T | undefined {
  const exact = new Set<unknown>(choices);
  let byFolded: Map<string, T | undefined> | undefined;
  return (text) => {
    if (exact.has(text)) return text as T;
    if (!byFolded) {
      byFolded = new Map();
      for (const choice of exact) {
        const key = folded(String(choice));
        byFolded.set(key, byFolded.has(key) ? undefined : (choice as T));
      }
    }
    return byFolded.get(folded(text));
  };
}

/** No comma: "1,500" is one and a half to some, and a thousand times that to others. */
const NUMBER = /^[+-]?(\d+(\.\d+)?|\.\d+)(e[+-]?\d+)?$/;

/**
 * `data` in the spelling that `schema` accepts, wherever it can mean only one thing. What fits already, and
 * what fits in no spelling, stays as it is. Recurses as deep as `data` is nested.
 */
export function respelled(given: v.GenericSchema, data: unknown): unknown {
  // Only a text can be misspelled: alone, inside something, or as the name of a field.
  if (data === null || (typeof data !== 'string' && typeof data !== 'object')) return data;
  // It is refused in any spelling, and must not cost more than that.
  if (typeof data === 'object' && isOverlong(data)) return data;
  const schema = given as Schema;
  switch (schema.type) {
    case 'exact_optional':
      return respelled(schema.wrapped, data);
    case 'lazy':
      return respelled(schema.getter(data), data);
    case 'array':
      return Array.isArray(data) ? data.map((item) => respelled(schema.item, item)) : data;
    case 'strict_tuple':
      return Array.isArray(data)
        ? data.map((item, i) => (schema.items[i] ? respelled(schema.items[i], item) : item))
        : data;
    case 'strict_object':
      return isFields(data) ? inObject(schema.entries, data) : data;
    case 'record':
      return isFields(data)
        ? mapFields(
            data,
            (name) => respelled(schema.key, name) as string,
            (value) => respelled(schema.value, value),
          )
        : data;
    case 'variant':
      return isFields(data) ? inVariant(schema.key, schema.options, data) : data;
    case 'union':
      return inUnion(schema.options, data);
    case 'picklist':
    case 'literal':
    case 'boolean':
    case 'number':
    case 'string':
      return typeof data === 'string' ? ofText(schema, data) : data;
    default:
      return data;
  }
}

/** A field keeps its name where the new one is taken: it is then refused, not merged with the other. */
export function mapFields(
  data: Fields,
  rename: (name: string) => string | undefined,
  change: (value: unknown, name: string) => unknown,
): Fields {
  const taken = new Set(Object.keys(data));
  return Object.fromEntries(
    Object.entries(data).map(([written, value]) => {
      const meant = rename(written) ?? written;
      const name = taken.has(meant) ? written : meant;
      taken.add(name);
      return [name, change(value, name)];
    }),
  );
}

function inObject(entries: Readonly<Record<string, Schema>>, data: Fields): Fields {
  const has = (name: string): boolean => Object.hasOwn(entries, name);
  return mapFields(
    data,
    (name) => (has(name) ? name : matcher(Object.keys(entries))(name)),
    (value, name) => (has(name) ? respelled(entries[name]!, value) : value),
  );
}

function inVariant(key: string, options: readonly Schema[], data: Fields): unknown {
  const written = data[matcher(Object.keys(data))(key) ?? key];
  const withKind = (kind: unknown) =>
    options.find(
      (option) => option.type === 'strict_object' && wordsOf(option.entries[key]!).includes(kind),
    );
  const option = withKind(written) ?? (typeof written === 'string' && withKind(folded(written)));
  return option ? respelled(option, data) : data;
}

function inUnion(options: readonly Schema[], data: unknown): unknown {
  if (options.some((option) => v.is(option, data))) return data;
  const readings = options.map((option) => respelled(option, data));
  // Where none fits, a number in quotes is still a number: the refusal then names its limits.
  return (
    readings.find((reading, i) => v.is(options[i]!, reading)) ??
    readings.find((reading) => reading !== data) ??
    data
  );
}

export function wordsOf(schema: Schema): readonly unknown[] {
  if (schema.type === 'picklist') return schema.options;
  return schema.type === 'literal' ? [schema.literal] : [true, false];
}

function ofText(schema: Schema, text: string): unknown {
  if (schema.type === 'number') return NUMBER.test(folded(text)) ? Number(folded(text)) : text;
  if (schema.type !== 'string') return matcher(wordsOf(schema))(text) ?? text;
  if (v.safeParse(schema, text).success) return text;
  const spellings = [spaced(text), spaced(text.normalize('NFKC')), folded(text)];
  return spellings.find((spelling) => v.is(schema, spelling)) ?? text;
}

/** The fields of what `schema` describes; of a variant, those of all its options. */
function entriesOf(schema: Schema): (readonly [string, Schema])[] {
  if (schema.type === 'strict_object') return Object.entries(schema.entries);
  return schema.type === 'variant' ? schema.options.flatMap(entriesOf) : [];
}

function unwrapped(schema: Schema): Schema {
  if (schema.type === 'exact_optional') return unwrapped(schema.wrapped);
  return schema.type === 'lazy' ? schema.getter({}) : schema;
}

/** One step along a path, by a field's name, or by the index or `id` of a list's item. */
function step(schemas: readonly Schema[], data: unknown, written: string) {
  const [first] = schemas;
  if (first?.type === 'array') {
    const items: readonly unknown[] = Array.isArray(data) ? data : [];
    const ids = items.map((item) => (isFields(item) ? item['id'] : undefined));
    const name = matcher(ids.filter((id) => typeof id === 'string'))(written) ?? written;
    const inner = items[ids.includes(name) ? ids.indexOf(name) : Number(name)];
    return { name, inner, schemas: [first.item] };
  }
  const fields = isFields(data) ? data : {};
  if (first?.type === 'record') {
    const name = matcher(Object.keys(fields))(written) ?? written;
    return { name, inner: fields[name], schemas: [first.value] };
  }
  const entries = schemas.flatMap(entriesOf);
  const name = matcher(entries.map(([field]) => field))(written) ?? written;
  const found = entries.flatMap(([field, schema]) => (field === name ? [schema] : []));
  return { name, inner: fields[name], schemas: found };
}

/** The same for a value that is to be put into `data` at a dotted path, and for that path. */
export function respelledAt(root: v.GenericSchema, data: unknown, path: string, value: unknown) {
  let at = { inner: data, schemas: [root as Schema] };
  const names = path.split('.').map((written) => {
    const { name, ...next } = step(at.schemas.map(unwrapped), at.inner, written);
    at = next;
    return name;
  });
  return { path: names.join('.'), value: inUnion(at.schemas, value) };
}
