/**
 * Positions rows of the given `height` so that they do not overlap. Each row stays within `[least,
 * most]`, and as close as possible to its position in `wanted`. `wanted` must be in ascending
 * order.
 */
export function nonOverlappingRowPositions(
  wanted: readonly number[],
  height: number,
  least: number,
  most: number,
): number[] {
  // Merge overlapping rows into groups, and centre each group on the mean of its rows' wanted
  // positions.
  const groups: { sum: number; count: number }[] = [];
  const meanOf = ({ sum, count }: (typeof groups)[number]): number => sum / count;
  for (const [at, position] of wanted.entries()) {
    let group = { sum: position - at * height, count: 1 };
    while (groups.length > 0 && meanOf(groups.at(-1)!) > meanOf(group)) {
      const { sum, count } = groups.pop()!;
      group = { sum: sum + group.sum, count: count + group.count };
    }
    groups.push(group);
  }
  const latestStart = most - (wanted.length - 1) * height;
  return groups
    .flatMap((group) => Array.from({ length: group.count }, () => meanOf(group)))
    .map((start, at) => Math.max(least, Math.min(latestStart, start)) + at * height);
}
