/**
 * The run worker has three engines, so that a screen waits only for the code that it needs. They
 * give the same trace for a run, and each one includes the engines before it.
 *
 * - `unmeasured` simulates Raft without faults, and measures nothing. The opening's first steps need no more, so
 *   only this engine is in the worker's first download.
 * - `measured` adds the metrics, the checkers and the event log. A new playground run needs no more.
 * - `full` adds scenario validation, the other protocols and the rarer interventions.
 */
import type { Run, Scenario, Simulation } from '../../engine/internal.ts';
import type { Metrics } from '../../engine/summary/metrics.ts';
import type { RunSummary } from '../../engine/summary/types.ts';
import type { Lookahead } from '../shared/messages.ts';

export const ENGINE_NAMES = ['unmeasured', 'measured', 'full'] as const;
export type EngineName = (typeof ENGINE_NAMES)[number];

export interface RunEngine {
  readonly createSimulation: (run: Run) => Simulation;
  readonly summarize: (simulation: Simulation, scenario: Scenario) => RunSummary;
  /**
   * Returns the election and the payment for which playback may slow down or pause. `shown` is the
   * simulation at the playhead, and `ahead` is the one that runs ahead of it.
   */
  readonly pacingOf: (
    shown: Simulation,
    ahead: Simulation,
  ) => Pick<Lookahead, 'election' | 'payment'>;
  /** Returns the metrics to show during a long seek, or null if this engine measures nothing. */
  readonly measureMetrics: (simulation: Simulation, scenario: Scenario) => Metrics | null;
}
