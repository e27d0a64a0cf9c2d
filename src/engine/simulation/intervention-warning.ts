import type { Micros } from '../model.ts';
import type { Intervention } from '../scenario/types.ts';

/**
 * The reason why an intervention had no effect or went wrong. In the comments below, `hosts` means
 * `InterventionWarning.hosts`.
 */
export type InterventionWarningCause =
  /**
   * The requested state already holds, as when cutting a network connection that is already cut.
   */
  | 'already-so'
  /** The fault to be repaired does not exist, as when restarting a running host. */
  | 'nothing-to-undo'
  /** No service runs on `hosts`. */
  | 'no-replica'
  /** `hosts` are down or paused. */
  | 'not-running'
  /** The service does not run Raft at that moment. */
  | 'not-raft'
  | 'no-leader'
  | 'no-message'
  /** The leader aborted its leadership transfer to `hosts`. */
  | 'aborted'
  /** A change of leader or voters is still unfinished, long after it was requested. */
  | 'unfinished'
  /**
   * The new voters have no quorum because `hosts` are unreachable, although the previous voters
   * would have had a quorum.
   */
  | 'quorum-lost';

/** A warning about an intervention that had no effect, or did not have the intended effect. */
export interface InterventionWarning {
  readonly kind: Intervention['kind'];
  readonly at: Micros;
  /**
   * The intervention's index in the resolved scenario's timeline. It is absent if the user made the
   * intervention.
   */
  readonly entry?: number;
  readonly cause: InterventionWarningCause;
  readonly hosts: readonly string[];
}
