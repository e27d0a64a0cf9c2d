import { validationFailure } from '../validation/problem.ts';
import type { Setting } from './types.ts';

/** The singular noun for each scenario list, for error messages. */
const ITEM_NOUNS: Partial<Record<string, string>> = {
  sites: 'site',
  fibres: 'fibre',
  hosts: 'host',
  services: 'service',
  clients: 'client',
  timeline: 'timeline-entry',
};

/**
 * Sets the field at `path`, creating missing objects on the way, but does not validate the value.
 * Each segment of the path is a field name, a list index, an item's `id` (as in
 * `fibres.harbour.loss`) or an id prefix that ends in `*`. Returns a failure if the path is
 * invalid, and null otherwise.
 */
export function assignAtPath(
  root: object,
  path: string,
  value: Setting['value'],
): ReturnType<typeof validationFailure> | null {
  const segments = path.split('.');
  let at = root as Record<string, unknown>;
  for (const [depth, segment] of segments.entries()) {
    const group = Array.isArray(at) ? idsByPrefix(at, segment) : [];
    if (group.length > 0) {
      const problems = group.map((id) =>
        assignAtPath(root, segments.with(depth, id).join('.'), value),
      );
      return problems.find((problem) => problem !== null) ?? null;
    }
    const name = Array.isArray(at) ? indexIn(at, segment) : segment;
    const what = depth === 1 ? ITEM_NOUNS[segments[0]!] : undefined;
    if (what !== undefined && (name === null || !Object.hasOwn(at, name))) {
      return validationFailure('unknown-reference', path, { what, id: segment });
    }
    if (name === null || name === '' || name in Object.prototype) {
      return validationFailure('unknown-field', path);
    }
    if (depth === segments.length - 1) {
      // Copy the array, because a later setting may mutate one of its items.
      at[name] = Array.isArray(value) ? [...value] : value;
      return null;
    }
    if (!Object.hasOwn(at, name)) at[name] = {};
    const next = at[name];
    if (typeof next !== 'object' || next === null) return validationFailure('unknown-field', path);
    at = next as Record<string, unknown>;
  }
  return validationFailure('unknown-field', path);
}

/**
 * Returns the value at a setting path. For a path with `*`, returns the value in the first matching
 * item.
 */
export function valueAtPath(root: object, path: string): unknown {
  let at: unknown = root;
  for (const segment of path.split('.')) {
    const name = Array.isArray(at) ? indexIn(at, segment) : segment;
    if (name === null || typeof at !== 'object' || at === null) return undefined;
    at = (at as Record<string, unknown>)[name];
  }
  return at;
}

/**
 * Returns the ids of the list items that match a path segment of the form `prefix-*`. Returns an
 * empty list for any other segment.
 */
function idsByPrefix(list: readonly unknown[], segment: string): string[] {
  if (!segment.endsWith('*')) return [];
  const ids = list.map((item) => (item as { id?: unknown } | null)?.id);
  return ids.filter(
    (id): id is string =>
      typeof id === 'string' && /^[\w-]+$/.test(id) && id.startsWith(segment.slice(0, -1)),
  );
}

function indexIn(list: readonly unknown[], segment: string): string | null {
  const [id = segment] = idsByPrefix(list, segment);
  const byId = list.findIndex((item) => (item as { id?: unknown } | null)?.id === id);
  if (byId >= 0) return String(byId);
  return /^\d{1,4}$/.test(segment) && Number(segment) < list.length ? segment : null;
}
