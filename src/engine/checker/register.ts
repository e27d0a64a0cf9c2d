/**
 * Checks one register for linearizability online, event by event. It requires every written value
 * to be unique, and supports read-modify-write operations ("updates").
 *
 * Each version of the register has a `VersionCluster`, which summarises the operations that wrote and read
 * the version. Updates link versions into chains, and each chain has a `ChainBlock`. Every cluster and
 * block records its earliest completion and its latest invocation. Two blocks contradict each other
 * if each has an operation that completed before an operation of the other began. zones.ts explains
 * the theory.
 *
 * A violation is reported at the first event that makes it certain. The checker then resets, and
 * continues with an unknown initial value. To bound its memory, it discards ("retires") the
 * versions that can no longer affect the verdict.
 */
import type { HistoryEvent } from '../history/history.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { OperationId, VersionId } from '../model.ts';
import { VersionChains } from './chains.ts';
import {
  retiredReadViolation,
  chainConflictViolation,
  orderViolation,
  forkViolation,
  staleInChainViolation,
  thinAirViolation,
} from './evidence.ts';
import type { EvidenceEdge } from './evidence.ts';
import {
  RetiredVersions,
  FORGOTTEN_EPOCH,
  EMPTY_RETIREMENT_PROOF,
  proofOfOverwriteBy,
} from './retired-versions.ts';
import type { PreSwitchVersions } from './pre-switch-versions.ts';
import type { Violation } from './verdict.ts';
import {
  BEFORE_FIRST_EVENT,
  AFTER_LAST_EVENT,
  singletonBlock,
  areBlocksInConflict,
  appendBlockInPlace,
  initialCluster,
  unobservedCluster,
  widenZone,
} from './zones.ts';
import type { ChainBlock, VersionCluster } from './zones.ts';
import { retirementHorizonOf, retireCluster, retireOverwrittenVersions } from './retirement.ts';
import type { RegisterVersions } from './retirement.ts';

export class RegisterChecker implements RegisterVersions {
  clusters = new VersionChains();
  blocks = new Map<number, ChainBlock>();
  private blockCount = 0;
  /** The event index at which each pending read was invoked, oldest first. */
  private pendingReadIndexes = new Map<OperationId, number>();
  retired = new RetiredVersions();
  /** The number of times that the checker has reset. It resets after each violation. */
  epoch = 0;
  private resetIndex = -1;
  /**
   * The register's version at the checker's last reset, or null if that version is not known yet.
   */
  private initialVersion: VersionId | null = INITIAL_VERSION_ID;
  /** The operation that revealed `initialVersion`. */
  private initialObservedBy: OperationId = INITIAL_VERSION_ID;
  /**
   * When the number of stored versions reaches this threshold, the checker discards ("retires")
   * those that can no longer affect the verdict.
   */
  private sweepThreshold = 4;
  private readonly preSwitch: PreSwitchVersions | null;

  /**
   * Pass `preSwitch` if the checker starts mid-run, when the service switches to another
   * replication mode. The register's initial value is then unknown.
   */
  constructor(preSwitch: PreSwitchVersions | null = null) {
    this.preSwitch = preSwitch;
    if (!preSwitch) this.setInitial(INITIAL_VERSION_ID);
  }

  /** Processes the key's next event. Each violation is reported once, and checking then continues. */
  push(event: HistoryEvent): Violation | null {
    if (event.type === 'invoke') {
      this.onInvoke(event);
      return null;
    }
    // Look up the version that this operation wrote: it has the same id as the operation.
    const own = this.clusters.get(event.operation);
    const call = own ? own.invokeIndex : this.pendingReadIndexes.get(event.operation);
    if (call === undefined) throw new Error(`event ${event.index} completes nothing`);
    if (!own) this.pendingReadIndexes.delete(event.operation);
    const found = this.onCompletion(event, own, call);
    if (found) this.reset(event.index);
    else if (this.clusters.size >= this.sweepThreshold) this.retireOldVersions(event.index);
    return found;
  }

  clone(): RegisterChecker {
    const copy = new RegisterChecker(this.preSwitch?.clone());
    copy.clusters = this.clusters.clone();
    copy.blocks = new Map();
    for (const [id, block] of this.blocks) copy.blocks.set(id, { ...block });
    copy.blockCount = this.blockCount;
    copy.pendingReadIndexes = new Map(this.pendingReadIndexes);
    copy.retired = this.retired.clone();
    copy.epoch = this.epoch;
    copy.resetIndex = this.resetIndex;
    copy.initialVersion = this.initialVersion;
    copy.initialObservedBy = this.initialObservedBy;
    copy.sweepThreshold = this.sweepThreshold;
    return copy;
  }

  get size(): number {
    return this.clusters.size;
  }

  private onInvoke(event: HistoryEvent): void {
    if (event.version === undefined) {
      this.pendingReadIndexes.set(event.operation, event.index);
      return;
    }
    this.preSwitch?.recordWrite(event.version);
    const expects = event.f === 'cas' ? (event.seen ?? null) : null;
    this.clusters.set(
      event.version,
      unobservedCluster(event.version, event.index, 'open', expects),
    );
  }

  private onCompletion(
    event: HistoryEvent,
    own: VersionCluster | undefined,
    call: number,
  ): Violation | null {
    if (event.type === 'fail') return own ? this.onFailedWrite(event, own) : null;
    if (event.type !== 'ok') {
      if (own) own.writeOutcome = 'unknown';
      return null;
    }
    if (event.f === 'read') {
      // A declined update is also reported as a read, because it read a value but wrote nothing. In
      // that case `own` is the version that it would have written, so discard `own` first. Then
      // check the value that was read.
      const dismissed = own ? this.onFailedWrite(event, own) : null;
      if (dismissed || event.version === undefined) return dismissed;
      return this.observe(event, event.version, call);
    }
    if (!own) throw new Error(`event ${event.index} acknowledges a write nobody invoked`);
    own.writeOutcome = 'ok';
    const front = event.seen === undefined ? undefined : this.clusters.get(event.seen);
    if (
      event.f === 'update' &&
      own.chainId === 0 &&
      front?.nextInChain === null &&
      front.chainId !== 0
    ) {
      return this.appendToChain(event, front, own);
    }
    return (
      this.observe(event, own.version, call) ??
      (event.seen === undefined ? null : this.recordUpdate(event, event.seen, own, call))
    );
  }

  /**
   * Appends an update's version (`own`) to a chain. This is a fast path, which requires that the
   * update read the chain's last version (`front`) and that nothing has read `own` yet.
   */
  private appendToChain(
    event: HistoryEvent,
    front: VersionCluster,
    own: VersionCluster,
  ): Violation | null {
    const block = this.blocks.get(front.chainId)!;
    own.firstCompletionIndex = event.index;
    own.firstCompletedOp = event.operation;
    own.chainId = block.id;
    own.previous = front.version;
    front.nextInChain = own.version;
    appendBlockInPlace(block, singletonBlock(block.id, own));
    return this.findZoneConflict(event, front.version, own.invokeIndex, block);
  }

  /**
   * Handles a write that did not take effect. Returns a violation if some operation has already
   * seen the version that it tried to write (`own`).
   */
  private onFailedWrite(event: HistoryEvent, own: VersionCluster): Violation | null {
    own.writeOutcome = 'unknown';
    if (own.chainId !== 0)
      return thinAirViolation(event, own.version, this.effectEdges(own.version));
    this.clusters.delete(own.version);
    retireCluster(this, own, true, null, EMPTY_RETIREMENT_PROOF);
    return null;
  }

  /** Records that `version` was current at some point between the operation's invocation (`call`) and now. */
  private observe(event: HistoryEvent, version: VersionId, call: number): Violation | null {
    const cluster = this.findObservedVersion(event, version, call);
    if (cluster === null) return null;
    if ('model' in cluster) return cluster;
    const violation = this.ensureBlock(event, cluster, call);
    if (violation) return violation;
    const block = this.blocks.get(cluster.chainId)!;
    const byRead = event.f === 'read';
    if (cluster.firstCompletionIndex === AFTER_LAST_EVENT) {
      cluster.firstCompletionIndex = event.index;
      cluster.firstCompletedOp = event.operation;
      cluster.isFirstCompletedRead = byRead;
    }
    if (block.firstCompletionIndex === AFTER_LAST_EVENT) {
      block.firstCompletionIndex = event.index;
      block.firstCompletedOp = event.operation;
      block.firstCompletedVersion = version;
      block.isFirstCompletedRead = byRead;
    }
    if (widenZone(cluster, call, event.operation)) {
      const chain: VersionCluster[] = [];
      for (
        let after = this.clusters.successorOf(cluster);
        after;
        after = this.clusters.successorOf(after)
      ) {
        chain.push(after);
        if (after.firstCompletionIndex < call) return staleInChainViolation(event, version, chain);
      }
    }
    if (widenZone(block, call, event.operation)) block.lastInvokedVersion = version;
    return this.findZoneConflict(event, version, call, block);
  }

  /** Records that an update read version `seen` and wrote version `behind`, so no write can come between them. */
  private recordUpdate(
    event: HistoryEvent,
    seen: VersionId,
    behind: VersionCluster,
    call: number,
  ): Violation | null {
    const violation = this.joinChains(event, seen, behind, call);
    return violation ?? this.findZoneConflict(event, seen, call, this.blocks.get(behind.chainId)!);
  }

  private joinChains(
    event: HistoryEvent,
    seen: VersionId,
    behind: VersionCluster,
    call: number,
  ): Violation | null {
    const front = this.findObservedVersion(event, seen, call);
    if (front === null) return null;
    if ('model' in front) return front;
    const broken = this.ensureBlock(event, front, call);
    if (broken) return broken;
    if (front.nextInChain === behind.version) return null;
    if (front.nextInChain !== null) {
      const shown = [...this.effectEdges(front.nextInChain), ...this.effectEdges(behind.version)];
      return forkViolation(event, seen, front.nextInChain, behind.version, shown);
    }
    if (behind.previous !== null || front.chainId === behind.chainId) {
      return orderViolation(event, behind.version, seen);
    }
    const u = this.blocks.get(front.chainId)!;
    const x = this.blocks.get(behind.chainId)!;
    if (x.firstCompletionIndex < u.lastInvokeIndex) {
      const joint: EvidenceEdge = [seen, behind.version, 'update'];
      const links = [
        joint,
        ...this.clusters.chainEdges(u, seen),
        ...this.clusters.chainEdges(x, behind.version),
      ];
      return chainConflictViolation(event, seen, call, [u, x], links);
    }
    front.nextInChain = behind.version;
    behind.previous = seen;
    for (let c: VersionCluster | undefined = behind; c; c = this.clusters.successorOf(c))
      c.chainId = u.id;
    this.blocks.delete(x.id);
    appendBlockInPlace(u, x);
    return null;
  }

  /**
   * Starts a `ChainBlock` (a chain of consecutive versions) for a version that is observed for the
   * first time. If a compare-and-set wrote the version, links it after the version that the
   * compare-and-set expected.
   */
  private ensureBlock(
    event: HistoryEvent,
    cluster: VersionCluster,
    call: number,
  ): Violation | null {
    if (cluster.chainId !== 0) return null;
    cluster.chainId = ++this.blockCount;
    this.blocks.set(cluster.chainId, singletonBlock(cluster.chainId, cluster));
    return cluster.expectedVersion === null
      ? null
      : this.joinChains(event, cluster.expectedVersion, cluster, call);
  }

  private findZoneConflict(
    event: HistoryEvent,
    version: VersionId,
    call: number,
    block: ChainBlock,
  ): Violation | null {
    for (const other of this.blocks.values()) {
      if (other !== block && areBlocksInConflict(block, other)) {
        const links = [
          ...this.clusters.chainEdges(block, version),
          ...this.clusters.chainEdges(other, other.firstCompletedVersion),
        ];
        return chainConflictViolation(event, version, call, [block, other], links);
      }
    }
    return null;
  }

  /**
   * Looks up the version that an operation saw. Returns a violation if that version cannot have
   * been current.
   *
   * Returns null if the operation cannot be judged. The checker resets after each violation, and
   * forgets what it knew. So it cannot judge an operation if both the operation and the version
   * date from before the last reset.
   */
  private findObservedVersion(
    event: HistoryEvent,
    version: VersionId,
    call: number,
  ): VersionCluster | Violation | null {
    const cluster = this.clusters.get(version);
    if (cluster) return cluster;
    if (this.preSwitch?.isFirstSighting(version)) {
      const newer = this.clusters.newestBefore(call, 0);
      if (newer) {
        // `version` was written before the service switched replication mode, so this checker never
        // saw its write. `newer` has since overwritten it. Record `version` as retired
        // (overwritten), so that reading it is reported as a stale read and not as a value that
        // nobody wrote.
        const proof = proofOfOverwriteBy(newer);
        const firstCompletedOp = event.operation;
        const retiredVersion = {
          version,
          epoch: this.epoch,
          writeFailed: false,
          nextInChain: null,
          firstCompletedOp,
          proof,
        };
        this.retired.retire(retiredVersion, true);
        return retiredReadViolation(event, version, retiredVersion);
      }
      const inherited = unobservedCluster(version, BEFORE_FIRST_EVENT, 'unknown', null);
      this.clusters.set(version, inherited);
      return inherited;
    }
    const retiredVersion = this.retired.find(version);
    if (!retiredVersion || retiredVersion.writeFailed) return thinAirViolation(event, version);
    if (retiredVersion.epoch === this.epoch)
      return retiredReadViolation(
        event,
        version,
        retiredVersion,
        this.effectEdges(retiredVersion.nextInChain),
      );
    if (call < this.resetIndex) return null;
    if (this.initialVersion === null) {
      this.initialObservedBy = event.operation;
      return this.setInitial(version);
    }
    const newer =
      retiredVersion.epoch === FORGOTTEN_EPOCH
        ? this.clusters.newestBefore(call, BEFORE_FIRST_EVENT)
        : null;
    if (!newer) {
      return orderViolation(event, version, this.initialVersion, [
        [this.initialVersion, this.initialObservedBy, 'reads-from'],
      ]);
    }
    return retiredReadViolation(event, version, {
      ...retiredVersion,
      proof: proofOfOverwriteBy(newer),
    });
  }

  private effectEdges(version: VersionId | null): EvidenceEdge[] {
    return this.clusters.proofOfEffect(version, this.retired);
  }

  private setInitial(version: VersionId): VersionCluster {
    const cluster = initialCluster(version, ++this.blockCount);
    this.initialVersion = version;
    this.clusters.set(version, cluster);
    this.blocks.set(cluster.chainId, singletonBlock(cluster.chainId, cluster));
    return cluster;
  }

  /** Resets after a violation, keeping only the writes that may still take effect. */
  private reset(index: number): void {
    const pendingWrites = new VersionChains();
    for (const cluster of this.clusters.values()) {
      if (cluster.writeOutcome === 'ok') {
        retireCluster(this, cluster, false, null, EMPTY_RETIREMENT_PROOF);
      } else {
        const { version, invokeIndex, writeOutcome, expectedVersion } = cluster;
        pendingWrites.set(
          version,
          unobservedCluster(version, invokeIndex, writeOutcome, expectedVersion),
        );
      }
    }
    this.clusters = pendingWrites;
    this.blocks.clear();
    this.initialVersion = null;
    this.resetIndex = index;
    this.epoch++;
  }

  private retireOldVersions(index: number): void {
    const horizon = retirementHorizonOf(this.pendingReadIndexes, this.clusters, index);
    retireOverwrittenVersions(this, horizon);
    this.sweepThreshold = 2 * this.clusters.size + 4;
  }
}
