/**
 * Messages between the page and a batch worker, which runs many simulations in sequence. It handles one request
 * and is cancelled by closing it.
 */
import type {
  Bug,
  Measured,
  Micros,
  CustomQuorumSystem,
  Run,
  SwarmViolation,
} from '../../engine/index.ts';
import type { Readings } from '../../engine/internal.ts';

/** Request to try random runs with an injected bug until one violates the bug's target property. */
export interface HuntQuestion {
  readonly kind: 'hunt';
  readonly mistake: Bug['name'];
  /** The first seed. */
  readonly from: number;
}

/** Request to run a laboratory experiment, given by its id or as a user-defined system. */
export interface MeasureQuestion {
  readonly kind: 'measure';
  readonly experiment: string | CustomQuorumSystem;
}

/** A run, and the readings to take at each of these times, which ascend. */
export interface Sample {
  readonly run: Run;
  readonly readings: Readings;
  readonly times: readonly Micros[];
}

/** For each time, the values by name. Null: the run could not be made. */
export type Sampled = readonly Readonly<Record<string, number | null>>[] | null;

export interface SampleQuestion {
  readonly kind: 'sample';
  readonly samples: readonly Sample[];
}

export type ToTrial = HuntQuestion | MeasureQuestion | SampleQuestion;

/** A run that violated its property, shrunk to few faults. */
export interface BugSearchResult {
  readonly seed: number;
  readonly promise: string;
  /** The failing run. The bug is one of its settings, so that it can be switched off. */
  readonly run: Run;
  readonly breach: SwarmViolation;
}

export type FromTrial =
  /** One for each sample, in their order. */
  | { readonly kind: 'sampled'; readonly values: Sampled }
  /** Progress: this many runs so far, none violating the property. */
  | { readonly kind: 'tried'; readonly runs: number }
  /** A violation was found after this many runs, and is being shrunk. */
  | { readonly kind: 'broken'; readonly runs: number }
  | { readonly kind: 'caught'; readonly caught: BugSearchResult }
  /** No violation was found within the run budget. */
  | { readonly kind: 'none' }
  /** Results so far. `over` is true for the final report. */
  | {
      readonly kind: 'measured';
      readonly runs: number;
      readonly measured: readonly Measured[];
      readonly over: boolean;
    };
