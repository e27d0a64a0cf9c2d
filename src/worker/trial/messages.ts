/**
 * What the page and a trial say to each other. A trial is a worker of its own that makes many runs, one
 * after the other; it has one question, and to stop it is to close it.
 */
import type { Bug, Measured, Micros, OwnSystem, Run, SwarmBreach } from '../../engine/index.ts';
import type { Readings } from '../../engine/internal.ts';

/** Random runs with this mistake, until one breaks the promise that the mistake is about. */
export interface HuntQuestion {
  readonly kind: 'hunt';
  readonly mistake: Bug['name'];
  /** The first seed. */
  readonly from: number;
}

/** All runs of an experiment of the laboratory, by its id, or of somebody's own system. */
export interface MeasureQuestion {
  readonly kind: 'measure';
  readonly experiment: string | OwnSystem;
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

/** A run that broke its promise, with few of its faults left. */
export interface Caught {
  readonly seed: number;
  readonly promise: string;
  /** The mistake is a setting of it, so that it can be put right. */
  readonly run: Run;
  readonly breach: SwarmBreach;
}

export type FromTrial =
  /** One for each sample, in their order. */
  | { readonly kind: 'sampled'; readonly values: Sampled }
  /** So many runs were made, and kept their promise. */
  | { readonly kind: 'tried'; readonly runs: number }
  /** One broke it after so many; it is being made simpler. */
  | { readonly kind: 'broken'; readonly runs: number }
  | { readonly kind: 'caught'; readonly caught: Caught }
  /** None did, as far as anybody has patience. */
  | { readonly kind: 'none' }
  /** What the runs so far come to. `over`: there are no more. */
  | {
      readonly kind: 'measured';
      readonly runs: number;
      readonly measured: readonly Measured[];
      readonly over: boolean;
    };
