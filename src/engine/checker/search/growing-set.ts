/**
 * Checks the linearizability of a grow-only set in which each element is added only once. The set
 * only grows, so a read that saw fewer elements must come before a read that saw more. Sorting the
 * reads by size therefore gives their order. Each add belongs just before the first read that shows
 * its element.
 *
 * The resulting order must agree with real time. No search is needed, so the check is about as fast
 * as the sort.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import { SearchFreeCheck } from './incremental-search.ts';
import type { IncrementalSearch } from './incremental-search.ts';

/**
 * Returns a fast linearizability check for a grow-only set. Returns null if the history has a
 * removal or a duplicate add, in which case the caller must use the general search.
 */
export function createGrowOnlySetCheck(
  init: unknown,
  known: readonly RecordedOperation[],
): IncrementalSearch | null {
  const happened = known.filter(({ type }) => type !== 'fail');
  const first = new Set((init as readonly unknown[]).map((value) => JSON.stringify(value)));
  const adds = new Map<string, RecordedOperation>();
  for (const operation of happened) {
    if (operation.f === 'read') continue;
    const name = JSON.stringify(operation.asked);
    if (operation.f !== 'add' || adds.has(name) || first.has(name)) return null;
    adds.set(name, operation);
  }
  const reads = happened.filter(({ f, type }) => f === 'read' && type === 'ok');
  return new SearchFreeCheck(known.length, () => hasOrder(first, adds, reads));
}

function hasOrder(
  first: ReadonlySet<string>,
  adds: ReadonlyMap<string, RecordedOperation>,
  reads: readonly RecordedOperation[],
): boolean {
  const readsBySize = reads
    .filter(({ answered }) => answered !== null)
    .map((read) => ({ read, members: read.answered as readonly unknown[] }))
    .sort((a, b) => a.members.length - b.members.length);
  const seen = new Set<string>();
  let begun = -Infinity;
  let same = -Infinity;
  let sameBegun = -Infinity;
  for (const { read, members } of readsBySize) {
    const names = new Set(members.map((member) => JSON.stringify(member)));
    if (names.size < members.length) return false;
    for (const name of [...first, ...seen]) if (!names.has(name)) return false;
    // `begun` is the earliest event index at which this read can take effect. A read must follow
    // every read that saw fewer elements. So when the size of the result grows, advance `begun` to
    // the latest invocation among the smaller reads (`sameBegun`). Reads of equal size may come in
    // any order, so they do not advance it.
    if (names.size !== same) begun = Math.max(begun, sameBegun);
    same = names.size;
    let latestAdd = begun;
    for (const name of names) {
      if (seen.has(name) || first.has(name)) continue;
      const add = adds.get(name);
      if (!add || add.end < begun) return false;
      seen.add(name);
      latestAdd = Math.max(latestAdd, add.call);
    }
    begun = latestAdd;
    if (read.end < begun) return false;
    sameBegun = Math.max(sameBegun, read.call);
  }
  begun = Math.max(begun, sameBegun);
  return [...adds].every(([name, { end }]) => seen.has(name) || end > begun);
}
