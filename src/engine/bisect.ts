/**
 * Returns the first index for which `test` returns true, or `end` if there is none. The binary
 * search covers the indices `from` to `end - 1`. Once `test` is true for an index, it must be true
 * for all later indices.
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
