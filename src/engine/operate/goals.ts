/** The questions and answers of the search in break.ts. */
import type { Micros } from '../model.ts';
import type { Run } from '../scenario/types.ts';
import type { Incident, TimedRun } from './incident.ts';

export const GOALS = ['violation', 'lost-write', 'outage'] as const;
export type BreakGoal = (typeof GOALS)[number];

/** An outage must last this long, so that an ordinary failover is none. */
export const OUTAGE: Micros = 3_000_000;
export const BREAK_RUNS = 200;

export interface BreakQuestion {
  readonly run: Run;
  readonly goal: BreakGoal;
  readonly runs: number;
  /** The first seed. */
  readonly from?: number;
}

/** A link that is cut, or a host that is crashed, paused, or blocked from hearing the others. */
export interface Fault {
  readonly kind: 'cut' | 'crash' | 'pause' | 'block';
  readonly target: string;
  readonly from: Micros;
  readonly to: Micros;
}

export interface Finding extends TimedRun {
  /** The moment that shows it best on the map. */
  readonly moment: Micros;
  readonly faults: readonly Fault[];
  /** The number of requests that the search added to the scenario's own traffic. */
  readonly requests: number;
  readonly incident: Incident;
}

export interface BreakProgress {
  readonly tried: number;
  /** The smallest so far. */
  readonly found: Finding | null;
  readonly isOver: boolean;
  /** Set if no run had a request, so that finding nothing says nothing. */
  readonly isUntested?: true;
}
