/** Messages between the page and a batch worker. Each worker serves one request, and may be closed early. */
import type { Bug, Measured, CustomQuorumSystem, Run, SwarmViolation } from '../../engine/index.ts';
import type { Sample, Sampled } from '../../engine/internal.ts';

export interface HuntQuestion {
  readonly kind: 'hunt';
  readonly mistake: Bug['name'];
  readonly from: number;
}

export interface MeasureQuestion {
  readonly kind: 'measure';
  readonly experiment: string | CustomQuorumSystem;
}

export type { Sample, Sampled };

export interface SampleQuestion {
  readonly kind: 'sample';
  readonly samples: readonly Sample[];
}

export type ToTrial = HuntQuestion | MeasureQuestion | SampleQuestion;

export interface BugSearchResult {
  readonly seed: number;
  readonly promise: string;
  /** The failing run. One of its settings injects the bug, so it can also be replayed without the bug. */
  readonly run: Run;
  readonly breach: SwarmViolation;
}

export type FromTrial =
  /** The measurements of one sampled run. Sent once per run, in order. */
  | { readonly kind: 'sampled'; readonly values: Sampled }
  /** Progress report: `runs` runs have been tried so far, and none violated the property. */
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
