/** The versions of the wallet that an execution has made, and those that clients have been told. */
import type { HeldVersion, OperationId, Reply, VersionId } from '../../../../engine/model.ts';

export class Versions {
  /** True once the replicas have made two versions from one, or one from two. */
  isForked = false;
  /** The greatest stamp in an answer. */
  latestAnswered: HeldVersion['stamp'] = [0, 0];
  /** The changes that clients know of. */
  readonly confirmed: Set<VersionId>;
  private readonly byId: Map<VersionId, HeldVersion>;
  private readonly successors: Map<VersionId, VersionId>;

  constructor(original?: Versions) {
    if (original) {
      this.isForked = original.isForked;
      this.latestAnswered = original.latestAnswered;
    }
    this.confirmed = new Set(original?.confirmed);
    this.byId = new Map(original?.byId);
    this.successors = new Map(original?.successors);
  }

  /** Blind writes may share a base, so they fork nothing. */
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
