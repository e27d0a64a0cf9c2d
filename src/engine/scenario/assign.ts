/** Fields of a scenario by their paths, as settings name them. */
import { refused } from '../format/problem.ts';
import type { Setting } from './types.ts';

/** What the lists of a scenario hold, as problems name it. */
const THINGS: Partial<Record<string, string>> = {
  sites: 'site',
  fibres: 'fibre',
  hosts: 'host',
  services: 'service',
  clients: 'client',
  timeline: 'timeline-entry',
};

/**
 * Sets one field. A segment is a field's name, an index of a list, or the `id` of a list's item
 * (`fibres.harbour.loss`). Optional objects on the way are made; the schema then judges the result.
 */
export function assign(
  root: object,
  path: string,
  value: Setting['value'],
): ReturnType<typeof refused> | null {
  const segments = path.split('.');
  let at = root as Record<string, unknown>;
  for (const [depth, segment] of segments.entries()) {
    const name = Array.isArray(at) ? indexIn(at, segment) : segment;
    const what = depth === 1 ? THINGS[segments[0]!] : undefined;
    if (what !== undefined && (name === null || !Object.hasOwn(at, name))) {
      return refused('unknown-reference', path, { what, id: segment });
    }
    if (name === null || name === '' || name in Object.prototype) {
      return refused('unknown-field', path);
    }
    if (depth === segments.length - 1) {
      // A later setting may change an item of the list.
      at[name] = Array.isArray(value) ? [...value] : value;
      return null;
    }
    if (!Object.hasOwn(at, name)) at[name] = {};
    const next = at[name];
    if (typeof next !== 'object' || next === null) return refused('unknown-field', path);
    at = next as Record<string, unknown>;
  }
  return refused('unknown-field', path);
}

export function valueAt(root: object, path: string): unknown {
  let at: unknown = root;
  for (const segment of path.split('.')) {
    const name = Array.isArray(at) ? indexIn(at, segment) : segment;
    if (name === null || typeof at !== 'object' || at === null) return undefined;
    at = (at as Record<string, unknown>)[name];
  }
  return at;
}

function indexIn(list: readonly unknown[], segment: string): string | null {
  const byId = list.findIndex((item) => (item as { id?: unknown } | null)?.id === segment);
  if (byId >= 0) return String(byId);
  return /^\d{1,4}$/.test(segment) && Number(segment) < list.length ? segment : null;
}
