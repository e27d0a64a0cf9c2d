import { namedPeriods } from '../../engine/internal.ts';
import type {
  LiveOutcomes,
  Measures,
  Micros,
  NamedPeriod,
  NamedSide,
  Scenario,
  Availability,
  Outcomes,
  OutcomeSecond,
  RunOutcomes,
} from '../../engine/internal.ts';
import { patternsOf } from './groups.ts';
import type { Group, RunSummary } from './summary-types.ts';
import type { StockSales } from './sold.ts';

interface ShownSide extends NamedSide {
  readonly sideColour: Group['sideColour'];
}

/** A period with unchanged network connectivity. More than one side means a partition. */
export interface ShownPeriod extends NamedPeriod {
  readonly sides: readonly ShownSide[];
}

export type ShownOutcomes = Outcomes<ShownSide>;

export interface Figures extends RunOutcomes<ShownSide> {
  readonly time: Micros;
  readonly series: readonly OutcomeSecond[];
  readonly live: LiveOutcomes;
  /** The run so far, divided into periods of unchanged network connectivity. The last period is the current one. */
  readonly periods: readonly ShownPeriod[];
  readonly breaksInvariant: boolean;
  readonly promisesLinearizability: boolean;
  /** How many hosts store the key on display. */
  readonly replicaCount: number;
}

/** The counts of the window that the user has chosen. */
export const outcomesIn = (
  figures: Pick<Figures, 'outcomes' | 'wholeRun'>,
  isWholeRun: boolean,
): ShownOutcomes => (isWholeRun ? figures.wholeRun : figures.outcomes);

/** The availability of reads alone in the window of `outcomes`. */
export const readsIn = ({ reads }: Figures, { window }: Outcomes): Availability =>
  window.kind === 'run' ? reads.wholeRun : reads.outcomes;

export const mediansIn = ({ medians }: Figures, { window }: Outcomes) =>
  window.kind === 'run' ? medians.wholeRun : medians.outcomes;

export interface Metrics extends Figures, Pick<Measures, 'agree' | 'samples'> {
  /** If a stock counter (a CRDT) was oversold, the amounts sold and available. Otherwise null. */
  readonly oversold: StockSales | null;
  /** True if merging has taken a CRDT value below zero on some replica. */
  readonly wentBelowZero: boolean;
}

export function shownPeriods(scenario: Scenario, periods: Measures['periods']): ShownPeriod[] {
  return namedPeriods(scenario, periods).map((period) => {
    // Order the sides smallest first, as on the map.
    const sides = [...patternsOf(scenario, period.sides)]
      .toReversed()
      .map(([side, sideColour]) => ({ ...side, sideColour }));
    return { ...period, sides };
  });
}

type Source = Pick<RunSummary, keyof Figures | 'agree' | 'stockSales'>;
type Meters = Pick<Measures, 'samples' | 'belowZero'>;

export const metricsFrom = (source: Source, meters: Meters): Metrics => ({
  time: source.time,
  periods: source.periods,
  outcomes: source.outcomes,
  wholeRun: source.wholeRun,
  medians: source.medians,
  series: source.series,
  live: source.live,
  faultyStretches: source.faultyStretches,
  breaksInvariant: source.breaksInvariant,
  faultsChangedAt: source.faultsChangedAt,
  reads: source.reads,
  promisesLinearizability: source.promisesLinearizability,
  replicaCount: source.replicaCount,
  agree: source.agree,
  samples: meters.samples,
  oversold:
    source.stockSales && source.stockSales.sold > source.stockSales.available
      ? source.stockSales
      : null,
  wentBelowZero: (meters.belowZero ?? 0) > 0,
});

const known = new WeakMap<RunSummary, Metrics>();

/** Returns a run summary's metrics. Memoized, so that it can be used in a store selector. */
export function metricsOf(summary: RunSummary): Metrics {
  let metrics = known.get(summary);
  if (!metrics) known.set(summary, (metrics = metricsFrom(summary, summary.meters)));
  return metrics;
}
