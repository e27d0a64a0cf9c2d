import type { Flight, CloneableObserver, Slot } from '../../../engine/kernel/ports.ts';
import type { HeldVersion, Micros, OperationId, VersionId } from '../../../engine/model.ts';
import { SITE_DESTROYED_AT, FAILURE_PERIOD } from './decision.ts';

/** Returns true if the time lies within the simulated failure. */
export const isDuringFailure = (at: Micros): boolean =>
  at >= FAILURE_PERIOD.from && at < FAILURE_PERIOD.to;

/**
 * Observes a run's messages, and records the facts about them that its history of requests does not
 * contain.
 */
export class MessageTally implements CloneableObserver {
  messageCount = 0;
  /** Maps each write to the version it read. The history does not record this for unacknowledged writes. */
  readonly parentVersions = new Map<VersionId, VersionId>();
  /** The requests that Paxos delayed because another request was using their key. */
  readonly contendedOperations = new Set<OperationId>();
  /**
   * For each replica, one entry per message that it processed: the id of the client request that
   * caused the message. Heartbeats and votes are left out, because they take no service time.
   */
  readonly requestsByReplica: OperationId[][];
  /** The writes that had reached a second data centre by `SITE_DESTROYED_AT`. */
  readonly replicatedOffSite = new Set<VersionId>();
  /** Each replica's data centre. */
  readonly siteOf: readonly number[];

  constructor(siteOf: readonly number[]) {
    this.siteOf = siteOf;
    this.requestsByReplica = siteOf.map(() => []);
  }

  clone(): MessageTally {
    return Object.assign(new MessageTally(this.siteOf), {
      messageCount: this.messageCount,
      parentVersions: new Map(this.parentVersions),
      contendedOperations: new Set(this.contendedOperations),
      requestsByReplica: this.requestsByReplica.map((ids) => [...ids]),
      replicatedOffSite: new Set(this.replicatedOffSite),
    });
  }

  sent({ serves, sentAt, messageClass, payload }: Flight): void {
    if (serves === 0) return;
    if (isDuringFailure(sentAt)) this.messageCount++;
    const version = messageClass === 'copy' && (payload as { version?: HeldVersion }).version;
    if (version && version.seen) this.parentVersions.set(version.value.id, version.seen.id);
  }

  delivered(flight: Flight): void {
    const { from, to, serves, messageClass, dueAt } = flight;
    if (to < 0 || messageClass === 'beat' || messageClass === 'vote') return;
    if (serves !== 0) this.requestsByReplica[to]?.push(serves);
    if (dueAt <= SITE_DESTROYED_AT && from >= 0 && this.siteOf[from] !== this.siteOf[to])
      for (const id of flight.carries) this.replicatedOffSite.add(id);
  }

  noted(
    _: Micros,
    __: Slot,
    note: { readonly kind: string; readonly operation?: OperationId },
  ): void {
    if (note.kind === 'paxos-lost' || note.kind === 'paxos-finishing')
      this.contendedOperations.add(note.operation!);
  }
}
