import type { Micros } from '../model.ts';
import type { Intervention } from '../scenario/types.ts';

export type InterventionCause =
  /** What it asks for holds already, such as a cut of a link that is cut. */
  | 'already-so'
  /** There is no fault for it to end, such as a restart of a running host. */
  | 'nothing-to-undo'
  /** No service runs on `hosts`. */
  | 'no-replica'
  /** `hosts` are down or paused. */
  | 'not-running'
  /** The service does not run Raft at that moment. */
  | 'not-raft'
  | 'no-leader'
  | 'no-message'
  /** The leader gave up its transfer to `hosts`. */
  | 'aborted'
  /** The change of leader or voters is still waiting, long after it was asked for. */
  | 'unfinished'
  /** The new voters lack a quorum without `hosts`, although the former voters would have one. */
  | 'quorum-lost';

/** An intervention that had no effect, or not the intended one. */
export interface InterventionWarning {
  readonly kind: Intervention['kind'];
  readonly at: Micros;
  /** Its index in the resolved scenario's timeline. Absent for an action of the user. */
  readonly entry?: number;
  readonly cause: InterventionCause;
  readonly hosts: readonly string[];
}
