/** Reads the end of a list that grows with the run, without copying the whole list. */
import type { Growing } from '../../history/chunked-list.ts';

export function latestOf<T>(list: Pick<Growing<T>, 'length' | 'at'>, most: number): T[] {
  const from = Math.max(0, list.length - most);
  return Array.from({ length: list.length - from }, (_, offset) => list.at(from + offset)!);
}
