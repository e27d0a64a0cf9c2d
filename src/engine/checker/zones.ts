/**
 * The data structures of the live linearizability checker (register.ts). They describe when each
 * version of a register must have been current. All times are event indices.
 *
 * A version's "cluster" consists of its write and the operations that returned it. A successful
 * read-modify-write chains its own cluster directly after the cluster of the version that it read.
 * Such a chain of clusters is a "block".
 *
 * Let f be the earliest completion in a block, and s the latest invocation. A history is
 * linearizable if and only if:
 * - no two blocks U and V have both f_U < s_V and f_V < s_U, and
 * - within a block, no operation of a later cluster completed before an operation of an earlier
 *   cluster began.
 *
 * See Gibbons & Korach 1997 and, for the online form, Golab, Li & Shah 2011.
 */
import type { OperationId, VersionId } from '../model.ts';

/**
 * `BEFORE_FIRST_EVENT` and `AFTER_LAST_EVENT` are event indices that lie before and after every
 * real event. They are small integers instead of infinities, because JavaScript engines store small
 * integers without allocating memory.
 */
export const BEFORE_FIRST_EVENT = -1;
export const AFTER_LAST_EVENT = 2 ** 30 - 1;

/**
 * One version of a register, with the write that created it and the reads that returned it. It refers to other versions
 * by id, not by pointer, so that the checker is easy to clone.
 */
export interface VersionCluster {
  readonly version: VersionId;
  /** The index of the event that invoked the write, or `BEFORE_FIRST_EVENT` for an initial value. */
  readonly invokeIndex: number;
  /** The write's outcome. An `unknown` write may take effect at any later time, or never. */
  writeOutcome: 'open' | 'ok' | 'unknown';
  previous: VersionId | null;
  nextInChain: VersionId | null;
  /** If a compare-and-set wrote this version, the version that it expected to replace. */
  readonly expectedVersion: VersionId | null;
  /**
   * The id of the `ChainBlock` (a chain of successive updates) that contains this version. It is 0
   * if no operation has observed the version. The version's write may then never have taken effect.
   */
  chainId: number;
  firstCompletionIndex: number;
  firstCompletedOp: OperationId;
  isFirstCompletedRead: boolean;
  lastInvokeIndex: number;
  lastInvokedOp: OperationId;
}

/**
 * A chain of versions in which each version was written by an update of the previous one. The block
 * records which of the operations on these versions completed first, and which was invoked last.
 */
export interface ChainBlock {
  readonly id: number;
  tail: VersionId;
  firstCompletionIndex: number;
  /**
   * The block's first operation to complete. It completed at event index `firstCompletionIndex`, and read or wrote
   * `firstCompletedVersion`.
   */
  firstCompletedOp: OperationId;
  firstCompletedVersion: VersionId;
  isFirstCompletedRead: boolean;
  lastInvokeIndex: number;
  lastInvokedOp: OperationId;
  lastInvokedVersion: VersionId;
}

export const initialCluster = (version: VersionId, chainId: number): VersionCluster => ({
  version,
  invokeIndex: BEFORE_FIRST_EVENT,
  writeOutcome: 'ok',
  previous: null,
  nextInChain: null,
  expectedVersion: null,
  chainId,
  firstCompletionIndex: BEFORE_FIRST_EVENT,
  firstCompletedOp: version,
  isFirstCompletedRead: false,
  lastInvokeIndex: BEFORE_FIRST_EVENT,
  lastInvokedOp: version,
});

/** Creates the record (`VersionCluster`) of a write that no operation has observed yet. */
export function unobservedCluster(
  version: VersionId,
  invokeIndex: number,
  writeOutcome: VersionCluster['writeOutcome'],
  expectedVersion: VersionId | null,
): VersionCluster {
  return {
    version,
    invokeIndex,
    writeOutcome,
    previous: null,
    nextInChain: null,
    expectedVersion,
    chainId: 0,
    firstCompletionIndex: AFTER_LAST_EVENT,
    firstCompletedOp: 0,
    isFirstCompletedRead: false,
    lastInvokeIndex: invokeIndex,
    lastInvokedOp: version,
  };
}

/**
 * Returns true if each block must come before the other, so that the history is not linearizable.
 */
export function areBlocksInConflict(u: ChainBlock, v: ChainBlock): boolean {
  return u.firstCompletionIndex < v.lastInvokeIndex && v.firstCompletionIndex < u.lastInvokeIndex;
}

/**
 * Extends the time span of a cluster or block (`zone`) to cover an operation that was invoked at
 * event index `call`. Returns true if the span changed.
 */
export function widenZone(
  zone: VersionCluster | ChainBlock,
  call: number,
  op: OperationId,
): boolean {
  if (call <= zone.lastInvokeIndex) return false;
  zone.lastInvokeIndex = call;
  zone.lastInvokedOp = op;
  return true;
}

export function singletonBlock(id: number, cluster: VersionCluster): ChainBlock {
  return {
    id,
    tail: cluster.version,
    firstCompletionIndex: cluster.firstCompletionIndex,
    firstCompletedOp: cluster.firstCompletedOp,
    firstCompletedVersion: cluster.version,
    isFirstCompletedRead: cluster.isFirstCompletedRead,
    lastInvokeIndex: cluster.lastInvokeIndex,
    lastInvokedOp: cluster.lastInvokedOp,
    lastInvokedVersion: cluster.version,
  };
}

/** Extends the block `front` so that it also covers `behind`, the chain that follows it. */
export function appendBlockInPlace(front: ChainBlock, behind: ChainBlock): void {
  if (behind.firstCompletionIndex < front.firstCompletionIndex) {
    front.firstCompletionIndex = behind.firstCompletionIndex;
    front.firstCompletedOp = behind.firstCompletedOp;
    front.firstCompletedVersion = behind.firstCompletedVersion;
    front.isFirstCompletedRead = behind.isFirstCompletedRead;
  }
  if (behind.lastInvokeIndex > front.lastInvokeIndex) {
    front.lastInvokeIndex = behind.lastInvokeIndex;
    front.lastInvokedOp = behind.lastInvokedOp;
    front.lastInvokedVersion = behind.lastInvokedVersion;
  }
  front.tail = behind.tail;
}
