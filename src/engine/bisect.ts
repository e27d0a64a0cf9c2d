/** The first of the positions from `from` up to `end` that passes `test`, or `end`. All later ones must pass too. */
export function firstWhere(from: number, end: number, test: (position: number) => boolean): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
