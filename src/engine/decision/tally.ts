import type { Flight, Observer, Slot } from '../kernel/ports.ts';
import type { HeldVersion, Micros, OperationId, VersionId } from '../model.ts';
import { DESTROYED_AT, FAILURE_SPAN } from './decision.ts';

export const isDuring = (at: Micros): boolean => at >= FAILURE_SPAN.from && at < FAILURE_SPAN.to;

/**
 * Records what a run's history lacks. Its `clone` makes no copy: it goes back to the moment of the first clone and
 * returns `this`. That is safe because a run's branches all start there, and are simulated one at a time.
 */
export class MessageTally implements Observer {
  messageCount = 0;
  /** Maps each write to the version it read. The history does not record this for unacknowledged writes. */
  readonly parentVersions = new Map<VersionId, VersionId>();
  /** The requests that Paxos delayed because another request was using their key. */
  readonly contendedOperations = new Set<OperationId>();
  /** For each replica, the request behind each message that it had to process. Heartbeats and votes cost no time. */
  requestsByReplica: OperationId[][] = [];
  /** The writes that had reached a second data centre by `DESTROYED_AT`. */
  replicatedOffSite = new Set<VersionId>();
  private replicatedAtFork: ReadonlySet<VersionId> | undefined;
  /** Each replica's data centre. */
  readonly siteOf: readonly number[];

  constructor(siteOf: readonly number[]) {
    this.siteOf = siteOf;
  }

  clone(): MessageTally {
    this.messageCount = 0;
    this.parentVersions.clear();
    this.contendedOperations.clear();
    this.requestsByReplica = this.siteOf.map(() => []);
    this.replicatedOffSite = new Set((this.replicatedAtFork ??= this.replicatedOffSite));
    return this;
  }

  sent({ serves, sentAt, messageClass, payload }: Flight): void {
    if (serves === 0) return;
    if (isDuring(sentAt)) this.messageCount++;
    const version = messageClass === 'copy' && (payload as { version?: HeldVersion }).version;
    if (version && version.seen) this.parentVersions.set(version.value.id, version.seen.id);
  }

  delivered(flight: Flight): void {
    const { from, to, serves, messageClass, dueAt } = flight;
    if (to < 0 || messageClass === 'beat' || messageClass === 'vote') return;
    if (serves !== 0) this.requestsByReplica[to]?.push(serves);
    if (dueAt <= DESTROYED_AT && from >= 0 && this.siteOf[from] !== this.siteOf[to])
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
