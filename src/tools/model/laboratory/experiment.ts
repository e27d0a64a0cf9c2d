import type { Scenario } from '../../../engine/scenario/types.ts';
import { simulateSeries } from './series.ts';
import { estimateStatistic } from './statistic.ts';
import type { SampleEstimate, Statistic } from './statistic.ts';
import type { ExperimentQuantity } from './subject.ts';

/** Values observed in one run, keyed by `scenario/series`. Times are in ms. */
export type ExperimentSample = Readonly<Record<string, readonly number[]>>;

/** One quantity that an experiment reports, and how to compute it from the samples. */
export interface ExperimentRow {
  readonly row: string;
  readonly subject: ExperimentQuantity;
  readonly unit: 'ms' | 'share' | 'versions';
  readonly series: string;
  readonly statistic: Statistic;
}

export interface PublishedResult extends ExperimentRow {
  readonly value: number;
  /** Allowed relative deviation from `value`, apart from sampling error; 0 means exact. */
  readonly tolerance: number;
}

export interface MeasuredResult {
  readonly row: string;
  readonly estimate: SampleEstimate | null;
}

export interface Experiment {
  readonly id: string;
  /** Short labels for the cited paper and the section within it. */
  readonly source: { readonly paper: string; readonly where: string };
  readonly published: readonly PublishedResult[];
  /**
   * The number of runs when the experiment is run in the browser. It may be too few to measure rare
   * events.
   */
  readonly runs: number;
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

/**
 * Simulates each of the experiment's scenarios once with `seed`, and returns the observed values.
 */
export function runExperiment(
  { scenarios }: Pick<Experiment, 'scenarios'>,
  seed: number,
): ExperimentSample {
  const sample: Record<string, readonly number[]> = {};
  for (const [name, scenario] of Object.entries(scenarios)) {
    for (const [series, values] of Object.entries(simulateSeries(scenario, seed))) {
      sample[`${name}/${series}`] = values;
    }
  }
  return sample;
}

/**
 * Estimates each quantity from the samples so far. `deviations` sets the width of the confidence
 * interval, in standard deviations.
 */
export function estimateRows(
  { published }: { readonly published: readonly ExperimentRow[] },
  samples: readonly ExperimentSample[],
  deviations = 2,
): MeasuredResult[] {
  const ascending = new Map<string, Float64Array>();
  const all = (series: string): Float64Array => {
    const known = ascending.get(series);
    if (known) return known;
    const values = Float64Array.from(samples.flatMap((sample) => sample[series] ?? [])).sort();
    ascending.set(series, values);
    return values;
  };
  return published.map(({ row, series, statistic }) => ({
    row,
    estimate: estimateStatistic(statistic, all(series), deviations),
  }));
}

/**
 * Whether a measurement matches the published value. `open` means that the sampling error is still
 * too large to decide.
 */
export type ExperimentFit = 'fits' | 'differs' | 'open';

/**
 * Compares an estimate with the accepted range, which is the published value ± its relative
 * tolerance. The result is:
 * - `fits` if the estimate is in the range, and its confidence interval is no wider than the range.
 * - `differs` if the whole confidence interval is outside the range.
 * - `open` otherwise.
 */
export function compareWithPublished(
  { value, tolerance }: PublishedResult,
  { estimate: seen }: MeasuredResult,
): ExperimentFit {
  if (seen === null) return 'open';
  if (tolerance === 0) return seen.value === value ? 'fits' : 'differs';
  const from = value * (1 - tolerance);
  const to = value * (1 + tolerance);
  if (seen.low > to || seen.high < from) return 'differs';
  const sure = seen.high - seen.low <= to - from;
  return sure && seen.value >= from && seen.value <= to ? 'fits' : 'open';
}
