import type { RunObserver, ReplicaView } from '../kernel/ports.ts';
import type { RecordedDraw } from '../kernel/random.ts';
import type { Trace } from '../kernel/trace.ts';
import type { World } from '../measure/world.ts';
import type { Micros } from '../model.ts';
import type { Scenario } from '../scenario/types.ts';

/** Instrumentation for reports and tests. The web app uses none of it. */
export interface SimulationOptions {
  /** Receives every random draw, so tests can compare delays and losses across modes. Clones do not call it. */
  readonly recorder?: (drawn: RecordedDraw) => void;
  /** Creates extra observers, such as invariant checkers, with access to the replicas. */
  readonly observers?: (
    replicas: () => readonly ReplicaView[],
    topology: { readonly scenario: Scenario; readonly world: World },
  ) => readonly RunObserver[];
  /** Overrides the scenario's duration. If no fault heals, convergence timing starts 10 s before `end`. */
  readonly end?: Micros;
  /** False disables the measures and the event log, for a run whose figures nobody reads. */
  readonly measured?: boolean;
  /** Replaces the run's trace, to save what recording it costs. */
  readonly trace?: Trace;
  /** False disables the event log, which batch runs do not need. */
  readonly chronicle?: boolean;
  /** If true, keeps every event that the protocols report, without limit. */
  readonly notes?: boolean;
}
