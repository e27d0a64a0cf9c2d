/** Input and result types of the search for the fewest faults that break a system (break.ts). */
import type { Micros } from '../../../engine/model.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import type { FailureOutcome, SurvivalTable } from '../survival/table.ts';
import type { IncidentReport } from './incident.ts';
import type { TimedRun } from '../../../engine/scenario/types.ts';

export const FAULT_SEARCH_GOALS = ['violation', 'lost-write', 'outage'] as const;
/** The kind of harm that the search for harmful faults tries to cause. */
export type FaultSearchGoal = (typeof FAULT_SEARCH_GOALS)[number];

/** Minimum duration of an outage, long enough that an ordinary failover does not count. */
export const MIN_OUTAGE_MICROS: Micros = 3_000_000;
/** The number of random runs that a search for harmful faults tries. */
export const FAULT_SEARCH_RUN_COUNT = 200;

/** The input of the search for the fewest faults that break a system. */
export interface FaultSearchInput {
  readonly run: Run;
  readonly goal: FaultSearchGoal;
  readonly maxRuns: number;
  /** The first seed that the search tries. */
  readonly firstSeed?: number;
  /**
   * The results of the systematic failure tests for this run (see `../survival/table.ts`). If one
   * of those failures loses a write, it is reported as the counterexample until the random search
   * finds its own.
   */
  readonly table?: SurvivalTable;
}

/**
 * A cut network connection, or a host that is crashed, paused, or blocked from receiving the other
 * hosts' messages.
 */
export interface HarmfulFault {
  readonly kind: 'cut' | 'crash' | 'pause' | 'block';
  readonly target: string;
  readonly from: Micros;
  readonly to: Micros;
}

/** A run in which the search's injected faults caused the harm that it looked for. */
export interface HarmfulFaultsFinding extends TimedRun {
  /** The simulated time at which the map best shows the failure that was found. */
  readonly showAt: Micros;
  readonly faults: readonly HarmfulFault[];
  readonly addedRequestCount: number;
  readonly incident: IncidentReport;
  /** Set if the finding comes from `FaultSearchInput.table` instead of the random search. */
  readonly outcome?: FailureOutcome;
}

/** The progress of a search for harmful faults. */
export interface FaultSearchProgress {
  readonly runsTried: number;
  /** The smallest counterexample found so far; null if none. */
  readonly counterexample: HarmfulFaultsFinding | null;
  readonly isOver: boolean;
  /** Set if no run contained a client request. A search that finds no failure then proves nothing. */
  readonly isUntested?: true;
}
