/**
 * The types of readings. A reading is a named number measured from a run, and is defined as plain
 * JSON. docs/system-fields.md describes each measure and filter.
 */
import type { LostWrite } from '../measure/measures.ts';
import type { Micros, OperationId, Outcome, OutcomeReason } from '../model.ts';
import type { ScenarioFocus, Mode } from '../scenario/types.ts';

/** One id, or a list of alternative ids. A trailing `*` matches all ids with that prefix. */
export type NamePatterns = string | readonly string[];

/**
 * A time in microseconds, or a symbolic time: the run's first cut (`partition`), its last repair
 * (`heal`) or its first crash (`crash`).
 */
export type SymbolicTime = Micros | 'partition' | 'heal' | 'crash';

export interface KeyFilter {
  readonly service?: NamePatterns;
  readonly key?: NamePatterns;
}

export interface ReplicaFilter extends KeyFilter {
  readonly host?: NamePatterns;
}

/** Selects the operations that match every field. */
export interface OperationFilter extends ReplicaFilter {
  readonly site?: NamePatterns;
  readonly client?: NamePatterns;
  readonly payee?: NamePatterns;
  readonly operation?: 'read' | 'write';
  readonly change?: 'pay' | 'add' | 'act';
  /** Matches operations invoked by the user or a script, rather than by a generated workload. */
  readonly manual?: boolean;
  readonly outcome?: Outcome;
  readonly reason?: OutcomeReason;
  /** Matches operations invoked at `from` or later, and before `to`. */
  readonly from?: SymbolicTime;
  readonly to?: SymbolicTime;
  /** Matches operations invoked at most this long before the current time. */
  readonly last?: Micros;
  /** Matches operations that finished within this time of their invocation. */
  readonly within?: Micros;
  /** Matches payments of more than this amount. */
  readonly above?: number;
  /** Matches multi-step payments that are currently in one of these stages. */
  readonly stage?: NamePatterns;
  /** Matches multi-step payments in which all these named calls succeeded. */
  readonly calls?: readonly string[];
  /** Matches multi-step payments in which all these named calls took effect and were not undone. */
  readonly applied?: readonly string[];
  /** Matches multi-step payments in which each of these named service calls either never took effect or was undone. */
  readonly notApplied?: readonly string[];
  /** Matches multi-step payments in which any of these named calls took effect more than once. */
  readonly duplicated?: readonly string[];
  /** Matches sales that a card terminal approved without reaching the issuer. */
  readonly offline?: boolean;
  /** Matches operations sent to a host in a minority partition, one that lacks a majority of all hosts. */
  readonly minority?: boolean;
  /** Matches every attempt of each request that the client retried because its first attempt got no answer. */
  readonly retried?: boolean;
}

/** The measures whose only parameter is an `OperationFilter`. */
export const OPERATION_MEASURES = [
  'requests',
  'ok',
  'unanswered',
  'availability',
  'amount',
  'keys',
  'age',
  'staleReads',
  'atRisk',
  'staleness',
  'ageViolations',
  'violations',
  'regressions',
  'largestRise',
  'largestDrop',
  'longestUnchanged',
  'violatingAnswers',
  'open',
  'sites',
  'lastRead',
  'lastLatency',
  'inProgress',
  'pending',
  'posted',
  'resolutionTime',
  'notificationDelay',
  'recoveryPoint',
  'longestOutage',
  'repeatedDebits',
] as const;

/**
 * The invariants whose violations the `breaches` measure counts. Bank account invariants have
 * separate measures.
 */
export const COUNTED_INVARIANTS = ['no-double-spend', 'converged', 'nothing-lost'] as const;

export interface DiscrepancyFilter extends KeyFilter {
  readonly kind?: 'overdraft' | 'lost' | 'declined' | 'unposted' | 'unacknowledged' | 'late';
  readonly above?: number;
}

export type PolicyFilter = Pick<ReplicaFilter, 'service' | 'host'>;
export const POLICY_VERDICTS = ['needless', 'late', 'blind'] as const;

export interface MeasureParameters extends Record<
  (typeof OPERATION_MEASURES)[number],
  OperationFilter
> {
  latency: OperationFilter & { readonly percentile: number };
  valueAge: OperationFilter & { readonly percentile: number };
  lostWrites: OperationFilter & { readonly cause?: LostWrite['cause'] };
  erased: MeasureParameters['lostWrites'];
  lostMerges: { readonly service: string };
  splitBrainTime: { readonly service?: string };
  replicationLag: { readonly service: string; readonly host?: NamePatterns };
  blocks: { readonly service: string; readonly forked?: boolean };
  largestSide: { readonly service: string };
  readable: ScenarioFocus;
  displayed: ScenarioFocus & { readonly host: string };
  missedWrites: ScenarioFocus & { readonly host: string };
  debited: ScenarioFocus & { readonly client: string };
  prepared: OperationFilter & { readonly participant?: NamePatterns };
  completionTime: OperationFilter & { readonly since?: SymbolicTime };
  stored: ReplicaFilter;
  siblings: ReplicaFilter;
  replicas: ReplicaFilter & {
    readonly holding?: number | readonly string[];
    readonly containing?: readonly string[];
  };
  discrepancies: DiscrepancyFilter;
  discrepancyAmount: DiscrepancyFilter;
  covered: KeyFilter;
  postingDelay: KeyFilter;
  policyChanges: PolicyFilter;
  policyOscillations: PolicyFilter;
  /**
   * Counts how often an adaptive policy acted needlessly, acted late or missed an outage (`blind`).
   * The run is compared with a rerun without the policy. `strategy` names the settings for that
   * rerun.
   */
  policyVerdicts: PolicyFilter & {
    readonly verdict: (typeof POLICY_VERDICTS)[number];
    readonly strategy: string;
  };
  partitionTime: unknown;
  waiting: Pick<OperationFilter, 'service'>;
  moneyCreated: unknown;
  moneyInTransit: unknown;
  cancelledCreditSpent: unknown;
  breaches: { readonly invariant: (typeof COUNTED_INVARIANTS)[number] };
  convergenceTime: { readonly since: SymbolicTime };
  elapsed: { readonly since: SymbolicTime };
}

export type MeasureName = keyof MeasureParameters;

/**
 * Options for measuring a reading on a rerun with another mode or strategy, but the same seed and
 * interventions.
 */
export interface RerunOptions {
  readonly strategy?: string;
  readonly mode?: Mode;
}

/** One measure, such as `latency`, with its parameters. */
export type Measurement = {
  [M in MeasureName]: { readonly measure: M } & RerunOptions & MeasureParameters[M];
}[MeasureName];

/**
 * The definition of a number to measure: either one measurement of a run, or an arithmetic
 * combination of other readings.
 */
export type Reading =
  | Measurement
  | {
      readonly op: 'plus' | 'minus' | 'times' | 'min' | 'max';
      readonly of: readonly ReadingOperand[];
      /**
       * Set on a `times` operation whose last operand is a price. It names the reading whose
       * `price` field supplies that operand, so that the operand changes when the user edits the
       * price.
       */
      readonly priceOf?: string;
    }
  | { readonly op: 'ratio'; readonly of: readonly [ReadingOperand, ReadingOperand] };

export type ReadingOperand = Reading | number;

export const READING_UNITS = ['count', 'share', 'ms', 'rupees', 'metres'] as const;

/** A reading with the unit in which it is displayed. */
export type NamedReading = Reading & {
  /** The reading's unit. It affects only how the value is displayed, not how it is computed. */
  readonly unit: (typeof READING_UNITS)[number];
  /** An assumed cost in rupees per unit of the value, which the user can change. */
  readonly price?: number;
};

/** The definitions of readings, by name. They say what to measure, and hold no measured values. */
export type Readings = Readonly<Record<string, NamedReading>>;

/** A reading's value, and the operations behind that value. */
export interface ReadingResult {
  /**
   * The measured value, or null if there is nothing to measure, such as the latency of zero
   * operations.
   */
  readonly value: number | null;
  /**
   * The operations behind the reading's value: all those that it counted, or the single operation
   * that determined it.
   */
  readonly operations: readonly OperationId[];
}
