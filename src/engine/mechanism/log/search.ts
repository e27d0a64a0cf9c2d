/** Reads a little of a list that grows with the run. */
import type { Growing } from '../../history/chunked-list.ts';

export function latestOf<T>(list: Pick<Growing<T>, 'length' | 'at'>, most: number): T[] {
  const from = Math.max(0, list.length - most);
  return Array.from({ length: list.length - from }, (_, offset) => list.at(from + offset)!);
}

/** The first of the positions from `from` up to `end` that passes `test`, or `end`. All later ones must pass too. */
export function firstWhere(from: number, end: number, test: (position: number) => boolean): number {
  let [low, high] = [from, end];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
