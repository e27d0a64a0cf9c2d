/**
 * Records a host's offered load: for each second, the total processing time needed by the messages
 * that arrived in that second. A message counts even if the host's queue rejects it.
 */
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';

/**
 * The kinds of input that a host processes. `reads` and `writes` are client requests, `replies`
 * come from other services, and `replication` comes from the other replicas of the same service.
 */
export type WorkKind = 'reads' | 'writes' | 'replies' | 'replication';

/**
 * The processing time required by the inputs that arrived at a host during one second of the run,
 * by kind of input.
 */
export interface OfferedWork extends Record<WorkKind, Micros> {
  readonly second: number;
  /**
   * The entry for the last earlier second in which work arrived. Past entries never change, so the
   * clones of a run share them.
   */
  readonly before: Readonly<OfferedWork> | null;
}

/**
 * Returns the entry for the second that contains `now`. This is `latest`, or a new empty entry if a
 * new second has begun.
 */
export function offeredWorkEntryAt(now: Micros, latest: OfferedWork | null): OfferedWork {
  const second = Math.floor(now / SECOND);
  return latest?.second === second
    ? latest
    : { second, before: latest, reads: 0, writes: 0, replies: 0, replication: 0 };
}
