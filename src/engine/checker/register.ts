/**
 * Online linearizability checker for one register with unique written values and read-modify-write (zones.ts has the
 * theory). Reports a violation at the first event that makes it certain, and discards versions that can no longer
 * affect the verdict. After a violation it restarts with an unknown initial value.
 */
import type { HistoryEvent } from '../history/history.ts';
import { INITIAL } from '../model.ts';
import type { OperationId, VersionId } from '../model.ts';
import { VersionChains } from './chains.ts';
import { readOfRetired, blockConflict, disorder, fork, staleInChain, thinAir } from './evidence.ts';
import type { EvidenceEdge } from './evidence.ts';
import { RetiredVersions, LONG_AGO, NO_PROOF, supersededBy } from './retired-versions.ts';
import type { RetirementProof } from './retired-versions.ts';
import type { PreSwitchVersions } from './pre-switch-versions.ts';
import type { Violation } from './verdict.ts';
import {
  BEFORE,
  NOT_YET,
  singletonBlock,
  contradict,
  joinBlocks,
  initialCluster,
  unseen,
  widen,
} from './zones.ts';
import type { Block, Cluster } from './zones.ts';

export class RegisterChecker {
  private clusters = new VersionChains();
  private blocks = new Map<number, Block>();
  private blockCount = 0;
  /** The event index at which each pending read was invoked, oldest first. */
  private reads = new Map<OperationId, number>();
  private retired = new RetiredVersions();
  private epoch = 0;
  private resetAt = -1;
  /**
   * The register's version at the checker's last reset, or null if not yet known. `initialShownBy` is the operation
   * that revealed this version.
   */
  private initial: VersionId | null = INITIAL;
  private initialShownBy: OperationId = INITIAL;
  private sweepAt = 4;
  private readonly preSwitch: PreSwitchVersions | null;

  /** Pass `preSwitch` if checking starts at a mode switch, where the initial value is unknown. */
  constructor(preSwitch: PreSwitchVersions | null = null) {
    this.preSwitch = preSwitch;
    if (!preSwitch) this.setInitial(INITIAL);
  }

  /** Processes the key's next event. Each violation is reported once, and checking then continues. */
  push(event: HistoryEvent): Violation | null {
    if (event.type === 'invoke') {
      this.onInvoke(event);
      return null;
    }
    // Look up the version that this operation wrote: it has the same id as the operation.
    const own = this.clusters.get(event.operation);
    const call = own ? own.call : this.reads.get(event.operation);
    if (call === undefined) throw new Error(`event ${event.index} completes nothing`);
    if (!own) this.reads.delete(event.operation);
    const found = this.onCompletion(event, own, call);
    if (found) this.reset(event.index);
    else if (this.clusters.size >= this.sweepAt) this.sweep(event.index);
    return found;
  }

  clone(): RegisterChecker {
    const copy = new RegisterChecker(this.preSwitch?.clone());
    copy.clusters = this.clusters.clone();
    copy.blocks = new Map();
    for (const [id, block] of this.blocks) copy.blocks.set(id, { ...block });
    copy.blockCount = this.blockCount;
    copy.reads = new Map(this.reads);
    copy.retired = this.retired.clone();
    copy.epoch = this.epoch;
    copy.resetAt = this.resetAt;
    copy.initial = this.initial;
    copy.initialShownBy = this.initialShownBy;
    copy.sweepAt = this.sweepAt;
    return copy;
  }

  get size(): number {
    return this.clusters.size;
  }

  private onInvoke(event: HistoryEvent): void {
    if (event.version === undefined) {
      this.reads.set(event.operation, event.index);
      return;
    }
    this.preSwitch?.made(event.version);
    const expects = event.f === 'cas' ? (event.seen ?? null) : null;
    this.clusters.set(event.version, unseen(event.version, event.index, 'open', expects));
  }

  private onCompletion(
    event: HistoryEvent,
    own: Cluster | undefined,
    call: number,
  ): Violation | null {
    if (event.type === 'fail') return own ? this.dismiss(event, own) : null;
    if (event.type !== 'ok') {
      if (own) own.write = 'unknown';
      return null;
    }
    if (event.f === 'read') {
      // A declined update read a value but wrote nothing. Treat it as a read, and discard the version that it would
      // have written (`own`).
      const dismissed = own ? this.dismiss(event, own) : null;
      if (dismissed || event.version === undefined) return dismissed;
      return this.observe(event, event.version, call);
    }
    if (!own) throw new Error(`event ${event.index} acknowledges a write nobody invoked`);
    own.write = 'ok';
    const front = event.seen === undefined ? undefined : this.clusters.get(event.seen);
    if (event.f === 'update' && own.block === 0 && front?.next === null && front.block !== 0) {
      return this.append(event, front, own);
    }
    return (
      this.observe(event, own.version, call) ??
      (event.seen === undefined ? null : this.follow(event, event.seen, own, call))
    );
  }

  /**
   * Fast path that appends an update's version (`own`) to a chain. Requires that the update read the chain's last
   * version (`front`) and that nothing has read `own` yet.
   */
  private append(event: HistoryEvent, front: Cluster, own: Cluster): Violation | null {
    const block = this.blocks.get(front.block)!;
    own.f = event.index;
    own.fOp = event.operation;
    own.block = block.id;
    own.previous = front.version;
    front.next = own.version;
    joinBlocks(block, singletonBlock(block.id, own));
    return this.clash(event, front.version, own.call, block);
  }

  /** Handles a write that did not take effect. It is a violation if its version was already observed. */
  private dismiss(event: HistoryEvent, own: Cluster): Violation | null {
    own.write = 'unknown';
    if (own.block !== 0) return thinAir(event, own.version, this.effectEdges(own.version));
    this.clusters.delete(own.version);
    this.retire(own, true, null, NO_PROOF);
    return null;
  }

  /** Records that `version` was current at some point between the operation's invocation (`call`) and now. */
  private observe(event: HistoryEvent, version: VersionId, call: number): Violation | null {
    const cluster = this.find(event, version, call);
    if (cluster === null) return null;
    if ('model' in cluster) return cluster;
    const glued = this.ensureBlock(event, cluster, call);
    if (glued) return glued;
    const block = this.blocks.get(cluster.block)!;
    const byRead = event.f === 'read';
    if (cluster.f === NOT_YET) {
      cluster.f = event.index;
      cluster.fOp = event.operation;
      cluster.fByRead = byRead;
    }
    if (block.f === NOT_YET) {
      block.f = event.index;
      block.fOp = event.operation;
      block.fVersion = version;
      block.fByRead = byRead;
    }
    if (widen(cluster, call, event.operation)) {
      const chain: Cluster[] = [];
      for (let after = this.clusters.after(cluster); after; after = this.clusters.after(after)) {
        chain.push(after);
        if (after.f < call) return staleInChain(event, version, chain);
      }
    }
    if (widen(block, call, event.operation)) block.sVersion = version;
    return this.clash(event, version, call, block);
  }

  /** Records that an update read version `seen` and wrote version `behind`, so no write can come between them. */
  private follow(
    event: HistoryEvent,
    seen: VersionId,
    behind: Cluster,
    call: number,
  ): Violation | null {
    const glued = this.glue(event, seen, behind, call);
    return glued ?? this.clash(event, seen, call, this.blocks.get(behind.block)!);
  }

  private glue(
    event: HistoryEvent,
    seen: VersionId,
    behind: Cluster,
    call: number,
  ): Violation | null {
    const front = this.find(event, seen, call);
    if (front === null) return null;
    if ('model' in front) return front;
    const broken = this.ensureBlock(event, front, call);
    if (broken) return broken;
    if (front.next === behind.version) return null;
    if (front.next !== null) {
      const shown = [...this.effectEdges(front.next), ...this.effectEdges(behind.version)];
      return fork(event, seen, front.next, behind.version, shown);
    }
    if (behind.previous !== null || front.block === behind.block) {
      return disorder(event, behind.version, seen);
    }
    const u = this.blocks.get(front.block)!;
    const x = this.blocks.get(behind.block)!;
    if (x.f < u.s) {
      const joint: EvidenceEdge = [seen, behind.version, 'update'];
      const links = [
        joint,
        ...this.clusters.links(u, seen),
        ...this.clusters.links(x, behind.version),
      ];
      return blockConflict(event, seen, call, [u, x], links);
    }
    front.next = behind.version;
    behind.previous = seen;
    for (let c: Cluster | undefined = behind; c; c = this.clusters.after(c)) c.block = u.id;
    this.blocks.delete(x.id);
    joinBlocks(u, x);
    return null;
  }

  /**
   * Starts a `Block` (a chain of consecutive versions) for a version that is observed for the first time. If a CAS
   * wrote that version, chains it after the version that the CAS expected.
   */
  private ensureBlock(event: HistoryEvent, cluster: Cluster, call: number): Violation | null {
    if (cluster.block !== 0) return null;
    cluster.block = ++this.blockCount;
    this.blocks.set(cluster.block, singletonBlock(cluster.block, cluster));
    return cluster.expects === null ? null : this.glue(event, cluster.expects, cluster, call);
  }

  private clash(
    event: HistoryEvent,
    version: VersionId,
    call: number,
    block: Block,
  ): Violation | null {
    for (const other of this.blocks.values()) {
      if (other !== block && contradict(block, other)) {
        const links = [
          ...this.clusters.links(block, version),
          ...this.clusters.links(other, other.fVersion),
        ];
        return blockConflict(event, version, call, [block, other], links);
      }
    }
    return null;
  }

  /**
   * Looks up the version that an operation saw. Returns a violation if that version cannot have been current. The
   * checker resets after each violation, and returns null here if both the version and the operation predate the reset.
   */
  private find(event: HistoryEvent, version: VersionId, call: number): Cluster | Violation | null {
    const cluster = this.clusters.get(version);
    if (cluster) return cluster;
    if (this.preSwitch?.appears(version)) {
      const newer = this.clusters.newestBefore(call, 0);
      if (newer) {
        // This version predates the mode switch and has been overwritten. Record that, so that reading it counts as a
        // stale read rather than a read of a value never written.
        const proof = supersededBy(newer);
        const fOp = event.operation;
        const retiredVersion = {
          version,
          epoch: this.epoch,
          failed: false,
          next: null,
          fOp,
          proof,
        };
        this.retired.retire(retiredVersion, true);
        return readOfRetired(event, version, retiredVersion);
      }
      const inherited = unseen(version, BEFORE, 'unknown', null);
      this.clusters.set(version, inherited);
      return inherited;
    }
    const retiredVersion = this.retired.find(version);
    if (!retiredVersion || retiredVersion.failed) return thinAir(event, version);
    if (retiredVersion.epoch === this.epoch)
      return readOfRetired(event, version, retiredVersion, this.effectEdges(retiredVersion.next));
    if (call < this.resetAt) return null;
    if (this.initial === null) {
      this.initialShownBy = event.operation;
      return this.setInitial(version);
    }
    const newer =
      retiredVersion.epoch === LONG_AGO ? this.clusters.newestBefore(call, BEFORE) : null;
    if (!newer) {
      return disorder(event, version, this.initial, [
        [this.initial, this.initialShownBy, 'reads-from'],
      ]);
    }
    return readOfRetired(event, version, { ...retiredVersion, proof: supersededBy(newer) });
  }

  private effectEdges(version: VersionId | null): EvidenceEdge[] {
    return this.clusters.shown(version, this.retired);
  }

  private setInitial(version: VersionId): Cluster {
    const cluster = initialCluster(version, ++this.blockCount);
    this.initial = version;
    this.clusters.set(version, cluster);
    this.blocks.set(cluster.block, singletonBlock(cluster.block, cluster));
    return cluster;
  }

  /** Resets after a violation, keeping only the writes that may still take effect. */
  private reset(index: number): void {
    const pendingWrites = new VersionChains();
    for (const cluster of this.clusters.values()) {
      if (cluster.write === 'ok') {
        this.retire(cluster, false, null, NO_PROOF);
      } else {
        const { version, call, write, expects } = cluster;
        pendingWrites.set(version, unseen(version, call, write, expects));
      }
    }
    this.clusters = pendingWrites;
    this.blocks.clear();
    this.initial = null;
    this.resetAt = index;
    this.epoch++;
  }

  private sweep(index: number): void {
    // Every operation that completes from now on was invoked at or after `horizon`.
    let horizon = index + 1;
    for (const call of this.reads.values()) {
      horizon = call;
      break;
    }
    for (const { write, call } of this.clusters.values()) {
      if (write !== 'open') continue;
      horizon = Math.min(horizon, call);
      break;
    }
    let first: Block | null = null;
    let second: Block | null = null;
    for (const block of this.blocks.values()) {
      if (block.f >= horizon) continue;
      if (!first || block.s > first.s) {
        second = first;
        first = block;
      } else if (!second || block.s > second.s) second = block;
    }
    for (const block of this.blocks.values()) {
      const newerBlock = block === first ? second : first;
      if (newerBlock && block.f < newerBlock.s) this.dropBlock(block, newerBlock);
      else this.dropFront(block, horizon);
    }
    this.sweepAt = 2 * this.clusters.size + 4;
  }

  private dropBlock(block: Block, newerBlock: Block): void {
    const proof = {
      newer: newerBlock.fVersion,
      newerOp: newerBlock.fOp,
      newerByRead: newerBlock.fByRead,
      newerStart: newerBlock.sOp,
      olderOp: block.fOp,
    };
    for (let c = this.clusters.get(block.tail); c; c = this.clusters.before(c)) this.drop(c, proof);
    this.blocks.delete(block.id);
  }

  /** Discards the versions in a chain (`block`) that are known to have been overwritten before event index `horizon`. */
  private dropFront(block: Block, horizon: number): void {
    let earliest = this.clusters.get(block.tail);
    while (earliest && earliest.f >= horizon) {
      let before = this.clusters.before(earliest);
      while (before && before.f >= earliest.f) before = this.clusters.before(before);
      earliest = before;
    }
    if (!earliest) return;
    const { version, fOp, fByRead } = earliest;
    const proof = { newer: version, newerOp: fOp, newerByRead: fByRead, newerStart: 0, olderOp: 0 };
    for (let c = this.clusters.before(earliest); c; c = this.clusters.before(c))
      this.drop(c, proof);
  }

  private drop(cluster: Cluster, proof: RetirementProof): void {
    this.clusters.delete(cluster.version);
    this.retire(cluster, false, cluster.next, proof);
  }

  private retire(
    cluster: Cluster,
    failed: boolean,
    next: VersionId | null,
    proof: RetirementProof,
  ): void {
    const { version, fOp, call } = cluster;
    this.retired.retire({ version, epoch: this.epoch, failed, next, fOp, proof }, call === BEFORE);
  }
}
