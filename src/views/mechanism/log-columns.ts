/** The positions after `from`, up to and including `to`. More than one is drawn as an ellipsis. */
export interface LogColumn {
  readonly from: number;
  readonly to: number;
}

/**
 * Fits a log of any length into about `most` columns. No column crosses an edge, so each has one state in every row.
 * The entries next to the edges get columns of their own first.
 */
export function logColumns(edges: readonly number[], most: number): LogColumn[] {
  const cuts = new Set([0, ...edges]);
  const latestFirst = [...cuts].filter((edge) => edge > 0).toSorted((a, b) => b - a);
  const end = latestFirst[0] ?? 0;
  for (let distance = 1; distance <= most; distance++) {
    const near = [-distance, distance].flatMap((step) => latestFirst.map((edge) => edge + step));
    for (const cut of near) if (cuts.size <= most && cut > 0 && cut < end) cuts.add(cut);
  }
  const sorted = [...cuts].toSorted((a, b) => a - b);
  return sorted.slice(1).map((to, at) => ({ from: sorted[at]!, to }));
}
