/** Rejects oversized lists with a quick JSON.parse, before the much slower full parse and validation. */
import { visit } from 'jsonc-parser';
import { LIMITS } from '../../engine/internal.ts';
import type { Problem } from '../../engine/internal.ts';

/** The most items that a list in a scenario file may have. The lists in `NAMED` have their own, lower limits. */
const LONGEST = LIMITS.timeline;
const NAMED = [
  'sites',
  'hosts',
  'fibres',
  'clients',
  'keys',
  'cuts',
  'interventions',
  'settings',
] as const;

function firstIn(value: unknown, path: readonly string[]): readonly string[] | null {
  if (typeof value !== 'object' || value === null || path.length > LIMITS.depth) return null;
  if (Array.isArray(value) && value.length > LONGEST) return path;
  for (const [name, part] of Object.entries(value)) {
    const found = typeof part === 'object' && firstIn(part, [...path, name]);
    if (found) return found;
  }
  return null;
}

function lineOfList(text: string, path: string): number | null {
  let line: number | null = null;
  try {
    visit(text, {
      onArrayBegin: (_offset, _length, startLine, _column, pathOf) => {
        if (pathOf().join('.') !== path) return;
        line = startLine + 1;
        throw new Error('found');
      },
    });
  } catch {
    // The throw above is deliberate: it is the only way to stop `visit` early.
  }
  return line;
}

/** Returns a problem if the JSON holds a list that is too long. Text that is not strict JSON is not checked. */
export function overlongList(text: string): Problem | null {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return null;
  }
  const found = firstIn(value, []);
  const line = found && lineOfList(text, found.join('.'));
  if (!found || line === null) return null;
  const name = NAMED.find((each) => each === found.at(-1));
  const limit = name ? LIMITS[name] : LONGEST;
  return { kind: 'too-large', path: found.join('.'), parameters: { limit, of: 'items', line } };
}
