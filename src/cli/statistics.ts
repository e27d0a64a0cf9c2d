import { mean, quantileSorted } from 'd3-array';

export interface SummaryStatistics {
  count: number;
  mean: number;
  min: number;
  p1: number;
  p5: number;
  p10: number;
  p50: number;
  p75: number;
  p90: number;
  p95: number;
  p99: number;
  p999: number;
  max: number;
}

/**
 * Returns the mean, extremes and percentiles of the values, or null if there are none. Percentiles
 * interpolate between the two nearest ranks.
 */
export function summaryStatisticsOf(values: readonly number[]): SummaryStatistics | null {
  if (values.length === 0) return null;
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): number => quantileSorted(sorted, share)!;
  return {
    count: sorted.length,
    mean: mean(sorted)!,
    min: sorted[0]!,
    p1: at(0.01),
    p5: at(0.05),
    p10: at(0.1),
    p50: at(0.5),
    p75: at(0.75),
    p90: at(0.9),
    p95: at(0.95),
    p99: at(0.99),
    p999: at(0.999),
    max: sorted.at(-1)!,
  };
}

/**
 * Flattens a report into a map from dotted paths, such as `messages.sent`, to numbers. A list item
 * appears in the path under its `name`. The entries of `metrics` appear without the `metrics.`
 * prefix. Null values are skipped.
 */
export function numericLeaves(report: object): Map<string, number> {
  const leaves = new Map<string, number>();
  const walk = (value: unknown, path: string): void => {
    if (typeof value === 'number') leaves.set(path, value);
    if (typeof value !== 'object' || value === null) return;
    for (const [name, part] of Object.entries(value)) {
      const label = Array.isArray(value) ? (part as { readonly name?: string }).name : name;
      // Skip array items that have no `name`. Numbers from different runs are matched by path, and
      // an item appears in a path only by its name.
      if (label === undefined) continue;
      walk(part, path === '' || path === 'metrics' ? label : `${path}.${label}`);
    }
  };
  walk(report, '');
  return leaves;
}
