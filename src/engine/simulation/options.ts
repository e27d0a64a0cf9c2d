import type { RunObserver, ReplicaView } from '../kernel/ports.ts';
import type { RecordedRandomDraw } from '../kernel/random.ts';
import type { TraceHasher } from '../kernel/trace.ts';
import type { IndexedScenario } from '../measure/world.ts';
import type { Micros } from '../model.ts';
import type { Scenario } from '../scenario/types.ts';

/** Instrumentation for reports and tests. The web app uses none of it. */
export interface SimulationOptions {
  /**
   * A callback that receives every random draw. Tests use it to compare delays and losses across
   * modes. Clones of the simulation do not call it.
   */
  readonly recorder?: (drawn: RecordedRandomDraw) => void;
  /** Creates extra observers, such as invariant checkers, with access to the replicas. */
  readonly observers?: (
    replicas: () => readonly ReplicaView[],
    topology: { readonly scenario: Scenario; readonly world: IndexedScenario },
  ) => readonly RunObserver[];
  /**
   * An end time that overrides the scenario's duration. If the run repairs no fault, the replicas'
   * convergence time is measured from 10 s before this time.
   */
  readonly end?: Micros;
  /**
   * If false, the metrics and the event log are disabled, which speeds up a run whose results are
   * not needed.
   */
  readonly measured?: boolean;
  /**
   * A replacement for the object that computes the trace hash. Pass a `NoopTrace` to save the cost of
   * hashing.
   */
  readonly trace?: TraceHasher;
  /** If false, the event log is disabled. Batch runs do not need it. */
  readonly chronicle?: boolean;
  /** If true, keeps every event that the protocols report, without limit. */
  readonly notes?: boolean;
}
