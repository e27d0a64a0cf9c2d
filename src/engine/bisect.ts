/**
 * Finds by binary search the first index from `from` up to, but not including, `end` for which
 * `test` returns true. Returns `end` if there is no such index. Once `test` is true for an index,
 * it must be true for all later indices.
 */
export function binarySearchFirst(
  from: number,
  end: number,
  test: (position: number) => boolean,
): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
