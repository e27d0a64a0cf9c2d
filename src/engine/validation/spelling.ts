/** Normalises hand-typed input (letter case, spaces, quoted numbers), guided by the schema. */
import * as v from 'valibot';
import { LIMITS } from './limits.ts';

/**
 * A valibot schema, typed so that its nested schemas can be traversed. A `v.pipe` has the type of
 * its first schema.
 */
export type TraversableSchema = v.GenericSchema &
  (
    | {
        readonly type: 'strict_object';
        readonly entries: Readonly<Record<string, TraversableSchema>>;
      }
    | {
        readonly type: 'variant';
        readonly key: string;
        readonly options: readonly TraversableSchema[];
      }
    | { readonly type: 'union'; readonly options: readonly TraversableSchema[] }
    | {
        readonly type: 'record';
        readonly key: TraversableSchema;
        readonly value: TraversableSchema;
      }
    | { readonly type: 'array'; readonly item: TraversableSchema }
    | { readonly type: 'strict_tuple'; readonly items: readonly TraversableSchema[] }
    | { readonly type: 'exact_optional'; readonly wrapped: TraversableSchema }
    | { readonly type: 'lazy'; readonly getter: (input: unknown) => TraversableSchema }
    | { readonly type: 'picklist'; readonly options: readonly unknown[] }
    | { readonly type: 'literal'; readonly literal: unknown }
    | { readonly type: 'boolean' | 'number' | 'string' }
  );

/** An object whose fields have not been validated. */
export type UnknownFields = Readonly<Record<string, unknown>>;

export const isRecordObject = (value: unknown): value is UnknownFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const asRecordObject = (value: unknown): UnknownFields =>
  isRecordObject(value) ? value : {};

const LONGEST = Math.max(LIMITS.timeline, LIMITS.sites * LIMITS.sites, LIMITS.hosts * LIMITS.hosts);

/** Returns true if `data` has more items than any list or record in a scenario may have. */
export const hasTooManyItems = (data: object): boolean =>
  (Array.isArray(data) ? data : Object.keys(data)).length > LONGEST;

const spaced = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Normalizes text for matching. NFKC converts the full-width letters and digits of East Asian keyboards to ASCII. */
export const normalizeForMatching = (text: string): string =>
  spaced(text.normalize('NFKC')).toLowerCase();

/** Returns a lookup that finds a choice exactly or, if unambiguous, ignoring case and spacing. */
export function createLenientMatcher<T>(choices: Iterable<T>): (text: string) => T | undefined {
  const exact = new Set<unknown>(choices);
  let byFolded: Map<string, T | undefined> | undefined;
  return (text) => {
    if (exact.has(text)) return text as T;
    if (!byFolded) {
      byFolded = new Map();
      for (const choice of exact) {
        const key = normalizeForMatching(String(choice));
        byFolded.set(key, byFolded.has(key) ? undefined : (choice as T));
      }
    }
    return byFolded.get(normalizeForMatching(text));
  };
}

/**
 * Matches a decimal number. Commas are rejected because "1,500" is ambiguous: it is 1.5 or 1500,
 * depending on the locale.
 */
const NUMBER = /^[+-]?(\d+(\.\d+)?|\.\d+)(e[+-]?\d+)?$/;

/** Corrects letter case, spacing and quoted numbers in `data` to fit the schema, where unambiguous. */
export function normalizeSpelling(given: v.GenericSchema, data: unknown): unknown {
  // Only strings, and objects that may contain them, can be misspelled.
  if (data === null || (typeof data !== 'string' && typeof data !== 'object')) return data;
  // Oversized input is rejected anyway, so do not spend time on it.
  if (typeof data === 'object' && hasTooManyItems(data)) return data;
  const schema = given as TraversableSchema;
  switch (schema.type) {
    case 'exact_optional':
      return normalizeSpelling(schema.wrapped, data);
    case 'lazy':
      return normalizeSpelling(schema.getter(data), data);
    case 'array':
      return Array.isArray(data) ? data.map((item) => normalizeSpelling(schema.item, item)) : data;
    case 'strict_tuple':
      return Array.isArray(data)
        ? data.map((item, i) => (schema.items[i] ? normalizeSpelling(schema.items[i], item) : item))
        : data;
    case 'strict_object':
      return isRecordObject(data) ? inObject(schema.entries, data) : data;
    case 'record':
      return isRecordObject(data)
        ? mapFields(
            data,
            (name) => normalizeSpelling(schema.key, name) as string,
            (value) => normalizeSpelling(schema.value, value),
          )
        : data;
    case 'variant':
      return isRecordObject(data) ? inVariant(schema.key, schema.options, data) : data;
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

/**
 * Maps an object's field names and values. If a field's new name is already taken, the field keeps
 * its old name, so that validation rejects it.
 */
export function mapFields(
  data: UnknownFields,
  rename: (name: string) => string | undefined,
  change: (value: unknown, name: string) => unknown,
): UnknownFields {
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

function inObject(
  entries: Readonly<Record<string, TraversableSchema>>,
  data: UnknownFields,
): UnknownFields {
  const has = (name: string): boolean => Object.hasOwn(entries, name);
  return mapFields(
    data,
    (name) => (has(name) ? name : createLenientMatcher(Object.keys(entries))(name)),
    (value, name) => (has(name) ? normalizeSpelling(entries[name]!, value) : value),
  );
}

function inVariant(
  key: string,
  options: readonly TraversableSchema[],
  data: UnknownFields,
): unknown {
  const written = data[createLenientMatcher(Object.keys(data))(key) ?? key];
  const withKind = (kind: unknown) =>
    options.find(
      (option) =>
        option.type === 'strict_object' && allowedLiterals(option.entries[key]!).includes(kind),
    );
  const option =
    withKind(written) ?? (typeof written === 'string' && withKind(normalizeForMatching(written)));
  return option ? normalizeSpelling(option, data) : data;
}

function inUnion(options: readonly TraversableSchema[], data: unknown): unknown {
  if (options.some((option) => v.is(option, data))) return data;
  const readings = options.map((option) => normalizeSpelling(option, data));
  // `readings` holds the value as corrected for each option of the union. Prefer one that is valid,
  // and otherwise take any that changed. For example, "999" then becomes a number and is reported
  // as out of range, instead of as not being a number.
  return (
    readings.find((reading, i) => v.is(options[i]!, reading)) ??
    readings.find((reading) => reading !== data) ??
    data
  );
}

export function allowedLiterals(schema: TraversableSchema): readonly unknown[] {
  if (schema.type === 'picklist') return schema.options;
  return schema.type === 'literal' ? [schema.literal] : [true, false];
}

function ofText(schema: TraversableSchema, text: string): unknown {
  if (schema.type === 'number')
    return NUMBER.test(normalizeForMatching(text)) ? Number(normalizeForMatching(text)) : text;
  if (schema.type !== 'string') return createLenientMatcher(allowedLiterals(schema))(text) ?? text;
  if (v.safeParse(schema, text).success) return text;
  const spellings = [spaced(text), spaced(text.normalize('NFKC')), normalizeForMatching(text)];
  return spellings.find((spelling) => v.is(schema, spelling)) ?? text;
}

function entriesOf(schema: TraversableSchema): (readonly [string, TraversableSchema])[] {
  if (schema.type === 'strict_object') return Object.entries(schema.entries);
  return schema.type === 'variant' ? schema.options.flatMap(entriesOf) : [];
}

function unwrapped(schema: TraversableSchema): TraversableSchema {
  if (schema.type === 'exact_optional') return unwrapped(schema.wrapped);
  return schema.type === 'lazy' ? schema.getter({}) : schema;
}

/** Resolves one path segment: a field name, or a list item's index or `id`. */
function step(schemas: readonly TraversableSchema[], data: unknown, written: string) {
  const [first] = schemas;
  if (first?.type === 'array') {
    const items: readonly unknown[] = Array.isArray(data) ? data : [];
    const ids = items.map((item) => (isRecordObject(item) ? item['id'] : undefined));
    const name =
      createLenientMatcher(ids.filter((id) => typeof id === 'string'))(written) ?? written;
    const inner = items[ids.includes(name) ? ids.indexOf(name) : Number(name)];
    return { name, inner, schemas: [first.item] };
  }
  const fields = isRecordObject(data) ? data : {};
  if (first?.type === 'record') {
    const name = createLenientMatcher(Object.keys(fields))(written) ?? written;
    return { name, inner: fields[name], schemas: [first.value] };
  }
  const entries = schemas.flatMap(entriesOf);
  const name = createLenientMatcher(entries.map(([field]) => field))(written) ?? written;
  const found = entries.flatMap(([field, schema]) => (field === name ? [schema] : []));
  return { name, inner: fields[name], schemas: found };
}

/** Normalises the spelling of `path`, a dotted path within `data`, and of the `value` to be set at that path. */
export function normalizeSpellingAtPath(
  root: v.GenericSchema,
  data: unknown,
  path: string,
  value: unknown,
) {
  let at = { inner: data, schemas: [root as TraversableSchema] };
  const names = path.split('.').map((written) => {
    const { name, ...next } = step(at.schemas.map(unwrapped), at.inner, written);
    at = next;
    return name;
  });
  return { path: names.join('.'), value: inUnion(at.schemas, value) };
}
