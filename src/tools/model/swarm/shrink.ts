/**
 * Shrinks a list of items that together cause a failure. It tries to remove groups of items,
 * largest groups first, and keeps a removal if `stillFails` is true for the remaining items. It
 * calls `stillFails` at most `most` times.
 */
export function shrinkList<Item>(
  all: readonly Item[],
  stillFails: (items: readonly Item[]) => boolean,
  most: number,
): readonly Item[] {
  let items = all;
  let tries = 0;
  for (let size = Math.ceil(items.length / 2); size >= 1 && tries < most;) {
    let found = false;
    for (let from = 0; from < items.length && tries < most; tries++) {
      const fewer = items.toSpliced(from, size);
      if (stillFails(fewer)) {
        items = fewer;
        found = true;
      } else from += size;
    }
    if (size === 1 && !found) break;
    size = Math.ceil(size / 2);
  }
  return items;
}
