/**
 * Tracks the versions of the wallet, the single key under test, during one execution of the search.
 * It records which versions the replicas have created, and which of them were returned to clients.
 */
import type { HeldVersion, OperationId, Reply, VersionId } from '../../../../engine/model.ts';

export class VersionTracker {
  /**
   * True once two versions were derived from the same parent, or the same write was applied to two
   * different parents.
   */
  isForked = false;
  /** The highest version stamp that a reply to a client has contained. */
  latestAnswered: HeldVersion['stamp'] = [0, 0];
  /** The versions that a reply has confirmed or returned to a client. */
  readonly confirmed: Set<VersionId>;
  private readonly byId: Map<VersionId, HeldVersion>;
  private readonly successors: Map<VersionId, VersionId>;

  constructor(original?: VersionTracker) {
    if (original) {
      this.isForked = original.isForked;
      this.latestAnswered = original.latestAnswered;
    }
    this.confirmed = new Set(original?.confirmed);
    this.byId = new Map(original?.byId);
    this.successors = new Map(original?.successors);
  }

  /**
   * Records a new version, and checks whether it forks the history. Two versions with the same
   * parent (`base`) are normally a fork. A blind write is the exception, because it ignores the
   * parent's value.
   */
  onCreated(version: HeldVersion, isBlind: boolean): void {
    const { id } = version.value;
    const base = version.seen!.id;
    const earlierBase = this.byId.get(id)?.seen!.id ?? base;
    if (!isBlind && (earlierBase !== base || (this.successors.get(base) ?? id) !== id))
      this.isForked = true;
    this.byId.set(id, version);
    this.successors.set(base, id);
  }

  onAnswer(request: OperationId, { outcome, seen }: Reply): void {
    if (outcome !== 'ok') return;
    for (const id of [request, seen?.id ?? request]) {
      const stamp = this.byId.get(id)?.stamp;
      if (!stamp) continue;
      this.confirmed.add(id);
      if (stamp[0] > this.latestAnswered[0]) this.latestAnswered = stamp;
    }
  }
}
