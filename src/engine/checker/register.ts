/**
 * Live linearizability of one register whose written values are unique, with read-modify-write (zones.ts has
 * the theory). Flags exactly the first prefix that no order explains. Memory: open operations, unobserved
 * writes, and the clusters that can still change a verdict; a dead cluster is dropped to its evidence. After
 * a violation it forgets its clusters and goes on with an unknown initial value, which the first older value
 * it sees settles.
 */
import type { HistoryEvent } from '../history/history.ts';
import { INITIAL } from '../model.ts';
import type { OperationId, VersionId } from '../model.ts';
import { Chains } from './chains.ts';
import { afterDeath, contradiction, disorder, fork, staleInChain, thinAir } from './evidence.ts';
import type { Edge } from './evidence.ts';
import { Graveyard, LONG_AGO, NO_PROOF, shownBy } from './graveyard.ts';
import type { ProofOfDeath } from './graveyard.ts';
import type { Inheritance } from './inheritance.ts';
import type { Violation } from './verdict.ts';
import { BEFORE, NOT_YET, blockOf, contradict, join, present, unseen, widen } from './zones.ts';
import type { Block, Cluster } from './zones.ts';

export class RegisterChecker {
  private clusters = new Chains();
  private blocks = new Map<number, Block>();
  private blockCount = 0;
  /** Open reads, oldest first, with the index of their invocation; a write's is in its cluster. */
  private reads = new Map<OperationId, number>();
  private graves = new Graveyard();
  private epoch = 0;
  /** Event index of the last forgetting. */
  private forgotAt = -1;
  /** The value that was there at the last forgetting, once known, and who showed it. */
  private initial: VersionId | null = INITIAL;
  private initialShownBy: OperationId = INITIAL;
  private sweepAt = 4;
  private readonly inheritance: Inheritance | null;

  /** `inheritance`: it begins with a switch of mode, and what was there then is not known. */
  constructor(inheritance: Inheritance | null = null) {
    this.inheritance = inheritance;
    if (!inheritance) this.wasThere(INITIAL);
  }

  /** Takes the next event of this key. A violation is reported once; checking then goes on. */
  push(event: HistoryEvent): Violation | null {
    if (event.type === 'invoke') {
      this.onInvoke(event);
      return null;
    }
    // A version's id is the id of the operation that wrote it (model.ts).
    const own = this.clusters.get(event.operation);
    const call = own ? own.call : this.reads.get(event.operation);
    if (call === undefined) throw new Error(`event ${event.index} completes nothing`);
    if (!own) this.reads.delete(event.operation);
    const found = this.onCompletion(event, own, call);
    if (found) this.forget(event.index);
    else if (this.clusters.size >= this.sweepAt) this.sweep(event.index);
    return found;
  }

  clone(): RegisterChecker {
    const copy = new RegisterChecker(this.inheritance?.clone());
    copy.clusters = this.clusters.clone();
    copy.blocks = new Map();
    for (const [id, block] of this.blocks) copy.blocks.set(id, { ...block });
    copy.blockCount = this.blockCount;
    copy.reads = new Map(this.reads);
    copy.graves = this.graves.clone();
    copy.epoch = this.epoch;
    copy.forgotAt = this.forgotAt;
    copy.initial = this.initial;
    copy.initialShownBy = this.initialShownBy;
    copy.sweepAt = this.sweepAt;
    return copy;
  }

  /** How many clusters are kept: what bounds its memory. */
  get size(): number {
    return this.clusters.size;
  }

  private onInvoke(event: HistoryEvent): void {
    if (event.version === undefined) {
      this.reads.set(event.operation, event.index);
      return;
    }
    this.inheritance?.made(event.version);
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
      // A declined update is a read of what it saw, and its own version never comes to be.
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
   * What nearly every update does: it follows the newest of a chain, and nobody has been shown what it
   * made. As it finishes now, nothing can have begun later, and `observe` and `glue` would find no fault.
   */
  private append(event: HistoryEvent, front: Cluster, own: Cluster): Violation | null {
    const block = this.blocks.get(front.block)!;
    own.f = event.index;
    own.fOp = event.operation;
    own.block = block.id;
    own.previous = front.version;
    front.next = own.version;
    join(block, blockOf(block.id, own));
    return this.clash(event, front.version, own.call, block);
  }

  /** The write did not happen. */
  private dismiss(event: HistoryEvent, own: Cluster): Violation | null {
    own.write = 'unknown';
    if (own.block !== 0) return thinAir(event, own.version, this.shown(own.version));
    this.clusters.delete(own.version);
    this.bury(own, true, null, NO_PROOF);
    return null;
  }

  /** An operation begun at `call` asserts, now, that `version` was current in between. */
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

  /** The update that made `behind` saw `seen`: the two are neighbours for good. */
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
      const shown = [...this.shown(front.next), ...this.shown(behind.version)];
      return fork(event, seen, front.next, behind.version, shown);
    }
    if (behind.previous !== null || front.block === behind.block) {
      return disorder(event, behind.version, seen);
    }
    const u = this.blocks.get(front.block)!;
    const x = this.blocks.get(behind.block)!;
    if (x.f < u.s) {
      const joint: Edge = [seen, behind.version, 'update'];
      const links = [
        joint,
        ...this.clusters.links(u, seen),
        ...this.clusters.links(x, behind.version),
      ];
      return contradiction(event, seen, call, [u, x], links);
    }
    front.next = behind.version;
    behind.previous = seen;
    for (let c: Cluster | undefined = behind; c; c = this.clusters.after(c)) c.block = u.id;
    this.blocks.delete(x.id);
    join(u, x);
    return null;
  }

  /** A version seen for the first time took effect; a cas then took effect right after its expected one. */
  private ensureBlock(event: HistoryEvent, cluster: Cluster, call: number): Violation | null {
    if (cluster.block !== 0) return null;
    cluster.block = ++this.blockCount;
    this.blocks.set(cluster.block, blockOf(cluster.block, cluster));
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
        return contradiction(event, version, call, [block, other], links);
      }
    }
    return null;
  }

  /**
   * The cluster of a version that an operation begun at `call` returned; a violation if it cannot
   * have been current; null if it says nothing (an operation from before the last forgetting that
   * returned a value from before it).
   */
  private find(event: HistoryEvent, version: VersionId, call: number): Cluster | Violation | null {
    const cluster = this.clusters.get(version);
    if (cluster) return cluster;
    if (this.inheritance?.appears(version)) {
      const newer = this.clusters.newestBefore(call, 0);
      if (newer) {
        // Buried, or whoever sees it next would seem to have it from nobody.
        const proof = shownBy(newer);
        const fOp = event.operation;
        const dead = { version, epoch: this.epoch, failed: false, next: null, fOp, proof };
        this.graves.bury(dead, true);
        return afterDeath(event, version, dead);
      }
      const inherited = unseen(version, BEFORE, 'unknown', null);
      this.clusters.set(version, inherited);
      return inherited;
    }
    const dead = this.graves.find(version);
    if (!dead || dead.failed) return thinAir(event, version);
    if (dead.epoch === this.epoch) return afterDeath(event, version, dead, this.shown(dead.next));
    if (call < this.forgotAt) return null;
    if (this.initial === null) {
      this.initialShownBy = event.operation;
      return this.wasThere(version);
    }
    const newer = dead.epoch === LONG_AGO ? this.clusters.newestBefore(call, BEFORE) : null;
    if (!newer) {
      return disorder(event, version, this.initial, [
        [this.initial, this.initialShownBy, 'reads-from'],
      ]);
    }
    return afterDeath(event, version, { ...dead, proof: shownBy(newer) });
  }

  private shown(version: VersionId | null): Edge[] {
    return this.clusters.shown(version, this.graves);
  }

  /** `version` was current before anything this epoch knows of. */
  private wasThere(version: VersionId): Cluster {
    const cluster = present(version, ++this.blockCount);
    this.initial = version;
    this.clusters.set(version, cluster);
    this.blocks.set(cluster.block, blockOf(cluster.block, cluster));
    return cluster;
  }

  /** After a violation only writes that may still take effect are remembered. */
  private forget(index: number): void {
    const kept = new Chains();
    for (const cluster of this.clusters.values()) {
      if (cluster.write === 'ok') {
        this.bury(cluster, false, null, NO_PROOF);
      } else {
        const { version, call, write, expects } = cluster;
        kept.set(version, unseen(version, call, write, expects));
      }
    }
    this.clusters = kept;
    this.blocks.clear();
    this.initial = null;
    this.forgotAt = index;
    this.epoch++;
  }

  /** Drops what can never be returned again without a violation. */
  private sweep(index: number): void {
    // Whatever completes from now on began at or after this.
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
      const killer = block === first ? second : first;
      if (killer && block.f < killer.s) this.dropBlock(block, killer);
      else this.dropFront(block, horizon);
    }
    this.sweepAt = 2 * this.clusters.size + 4;
  }

  private dropBlock(block: Block, killer: Block): void {
    const proof = {
      newer: killer.fVersion,
      newerOp: killer.fOp,
      newerByRead: killer.fByRead,
      newerStart: killer.sOp,
      olderOp: block.fOp,
    };
    for (let c = this.clusters.get(block.tail); c; c = this.clusters.before(c)) this.drop(c, proof);
    this.blocks.delete(block.id);
  }

  /** Members of a chain behind which something finished before the horizon. */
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

  private drop(cluster: Cluster, proof: ProofOfDeath): void {
    this.clusters.delete(cluster.version);
    this.bury(cluster, false, cluster.next, proof);
  }

  private bury(
    cluster: Cluster,
    failed: boolean,
    next: VersionId | null,
    proof: ProofOfDeath,
  ): void {
    const { version, fOp, call } = cluster;
    this.graves.bury({ version, epoch: this.epoch, failed, next, fOp, proof }, call === BEFORE);
  }
}
