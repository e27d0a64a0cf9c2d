/** A reading names a number of a run, as plain JSON. README.md defines each measure and filter. */
import type { LostWrite } from '../measure/measures.ts';
import type { Micros, OperationId, Outcome, Why } from '../model.ts';
import type { ScenarioFocus, Mode } from '../scenario/types.ts';

/** An id, or any of several. One that ends in `*` stands for all ids that begin so. */
export type Names = string | readonly string[];

/** A time, or that of the run's first cut, last heal or first crash. */
export type Moment = Micros | 'partition' | 'heal' | 'crash';

export interface KeyFilter {
  readonly service?: Names;
  readonly key?: Names;
}

export interface ReplicaFilter extends KeyFilter {
  readonly host?: Names;
}

/** Selects the operations that meet all of its fields. */
export interface Filter extends ReplicaFilter {
  readonly site?: Names;
  readonly client?: Names;
  readonly payee?: Names;
  readonly operation?: 'read' | 'write';
  /** An update with a change of this kind. */
  readonly change?: 'pay' | 'add' | 'act';
  /** Invoked by an intervention, not by a workload. */
  readonly manual?: boolean;
  readonly outcome?: Outcome;
  readonly reason?: Why;
  /** Invoked at `from` or later, and before `to`. */
  readonly from?: Moment;
  readonly to?: Moment;
  /** Invoked at most this long ago. */
  readonly last?: Micros;
  /** Finished this soon after its invocation. */
  readonly within?: Micros;
  /** For more than this amount. */
  readonly above?: number;
  /** The stage that its flow is in now. */
  readonly stage?: Names;
  /** Each of these calls of its flow has succeeded. */
  readonly calls?: readonly string[];
  /** Approved by a card terminal without the issuer. */
  readonly offline?: boolean;
  /** Sent to a host that cuts had left on a side without a majority of all hosts. */
  readonly minority?: boolean;
}

/** The measures that take a `Filter` and nothing else. */
export const OPERATION_MEASURES = [
  'requests',
  'ok',
  'unanswered',
  'availability',
  'amount',
  'keys',
  'age',
  'staleReads',
  'staleness',
  'ageViolations',
  'violations',
  'regressions',
  'violatingAnswers',
  'open',
  'sites',
  'lastRead',
  'lastLatency',
  'inProgress',
  'pending',
  'posted',
  'resolutionTime',
] as const;

/** Those that `breaches` counts. The ones about accounts have measures of their own. */
export const COUNTED_INVARIANTS = ['no-double-spend', 'converged', 'nothing-lost'] as const;

export interface DiscrepancyFilter extends KeyFilter {
  readonly kind?: 'overdraft' | 'lost' | 'declined' | 'unposted' | 'unacknowledged' | 'late';
  readonly above?: number;
}

/** What each measure takes. */
export interface Parameters extends Record<(typeof OPERATION_MEASURES)[number], Filter> {
  latency: Filter & { readonly percentile: number };
  lostWrites: Filter & { readonly cause?: LostWrite['cause'] };
  lostMerges: { readonly service: string };
  largestSide: { readonly service: string };
  readable: ScenarioFocus;
  displayed: ScenarioFocus & { readonly host: string };
  missedWrites: ScenarioFocus & { readonly host: string };
  debited: ScenarioFocus & { readonly client: string };
  prepared: Filter & { readonly participant?: Names };
  completionTime: Filter & { readonly since: Moment };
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
  partitionTime: unknown;
  moneyCreated: unknown;
  moneyInTransit: unknown;
  cancelledCreditSpent: unknown;
  breaches: { readonly invariant: (typeof COUNTED_INVARIANTS)[number] };
  convergenceTime: { readonly since: Moment };
  elapsed: { readonly since: Moment };
}

export type Measure = keyof Parameters;

/** With either, it is measured in another run with the same seed and interventions. */
export interface OtherRun {
  readonly strategy?: string;
  readonly mode?: Mode;
}

export type Measurement = {
  [M in Measure]: { readonly measure: M } & OtherRun & Parameters[M];
}[Measure];

export type Reading =
  | Measurement
  | {
      readonly op: 'plus' | 'minus' | 'times' | 'min' | 'max';
      readonly of: readonly Operand[];
      /** Its last operand is the `price` of this reading, and changes when the viewer edits that. */
      readonly priceOf?: string;
    }
  | { readonly op: 'ratio'; readonly of: readonly [Operand, Operand] };

export type Operand = Reading | number;

export const UNITS = ['count', 'share', 'ms', 'rupees'] as const;

export type NamedReading = Reading & {
  /** Only says how the value is printed. */
  readonly unit: (typeof UNITS)[number];
  /** An assumed cost in rupees for each unit of the value, which the viewer can change. */
  readonly price?: number;
};

export type Readings = Readonly<Record<string, NamedReading>>;

export interface Result {
  /** Null: there is nothing to measure, as for the latency of no operations. */
  readonly value: number | null;
  /** The operations that were counted, or the one that gave the value. */
  readonly operations: readonly OperationId[];
}
