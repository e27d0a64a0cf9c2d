/** Compares a replica's fields before and after a step. */
import type { StateChange } from './types.ts';

const VALUE_MAX = 80;
/** How much of a long value may precede its first difference. */
const CONTEXT_MAX = 40;

/** Where to begin showing two long values: at the last key or item before they differ. */
function excerptStart(before: string, after: string): number {
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  if (same <= CONTEXT_MAX) return 0;
  const earliest = same - CONTEXT_MAX;
  const context = before.slice(earliest, same);
  // A Set or Map is stored under a key of the sandbox's, which the user does not know.
  const key = [...context.matchAll(/"(?!new (?:Set|Map)")[^"]*":/g)].at(-1);
  return earliest + (key?.index ?? context.indexOf(',') + 1);
}

function excerpt(json: string | undefined, from: number): string | undefined {
  if (json === undefined) return undefined;
  const to = from + VALUE_MAX;
  return `${from > 0 ? '…' : ''}${json.slice(from, to)}${json.length > to ? '…' : ''}`;
}

/** Each map has a field's JSON by its name. */
export function changesBetween(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): StateChange[] {
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((field) => {
    const [old, current] = [before.get(field), after.get(field)];
    if (old === current) return [];
    const isLong = old && current && Math.max(old.length, current.length) > VALUE_MAX;
    const from = isLong ? excerptStart(old, current) : 0;
    return { field, before: excerpt(old, from), after: excerpt(current, from) };
  });
}
