/** Reads the end of a list that grows with the run, without copying the whole list. */
import type { ReadonlyChunkedList } from '../../history/chunked-list.ts';

export function lastItemsOf<T>(
  list: Pick<ReadonlyChunkedList<T>, 'length' | 'at'>,
  most: number,
): T[] {
  const from = Math.max(0, list.length - most);
  return Array.from({ length: list.length - from }, (_, offset) => list.at(from + offset)!);
}
