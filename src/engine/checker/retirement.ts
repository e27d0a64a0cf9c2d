/**
 * Discards ("retires") the versions of a register that can no longer affect the linearizability
 * verdict, which bounds the checker's memory. Each retired version keeps a short proof that it was
 * overwritten, so that a later read of it can still be explained.
 */
import type { OperationId, VersionId } from '../model.ts';
import type { VersionChains } from './chains.ts';
import type { RetiredVersions } from './retired-versions.ts';
import type { RetirementProof } from './retired-versions.ts';
import { BEFORE_FIRST_EVENT } from './zones.ts';
import type { ChainBlock, VersionCluster } from './zones.ts';

/** The part of `RegisterChecker`'s state that retirement reads and changes. */
export interface RegisterVersions {
  readonly clusters: VersionChains;
  readonly blocks: Map<number, ChainBlock>;
  readonly retired: RetiredVersions;
  readonly epoch: number;
}

/**
 * Returns the horizon: the event index at which the oldest pending operation was invoked, or `index
 * + 1` if none is pending. Every operation that completes after event `index` is invoked at or
 * after the horizon.
 *
 * Pending reads are in `pendingReadIndexes`, and pending writes are in `clusters`. Both maps are in
 * order of invocation, so only the first pending operation of each matters.
 */
export function retirementHorizonOf(
  pendingReadIndexes: ReadonlyMap<OperationId, number>,
  clusters: VersionChains,
  index: number,
): number {
  let horizon = index + 1;
  for (const call of pendingReadIndexes.values()) {
    horizon = call;
    break;
  }
  for (const { writeOutcome, invokeIndex } of clusters.values()) {
    if (writeOutcome !== 'open') continue;
    horizon = Math.min(horizon, invokeIndex);
    break;
  }
  return horizon;
}

/** Retires the versions that are known to have been overwritten before event index `horizon`. */
export function retireOverwrittenVersions(register: RegisterVersions, horizon: number): void {
  // A block is a chain of versions. Block B has overwritten block A if an operation of B was
  // invoked after an operation of A completed. So among the blocks with a completion before
  // `horizon`, the best candidate for B is the one with the latest invocation (`first`). A block
  // cannot overwrite itself, so `first` is tested against the runner-up (`second`).
  let first: ChainBlock | null = null;
  let second: ChainBlock | null = null;
  for (const block of register.blocks.values()) {
    if (block.firstCompletionIndex >= horizon) continue;
    if (!first || block.lastInvokeIndex > first.lastInvokeIndex) {
      second = first;
      first = block;
    } else if (!second || block.lastInvokeIndex > second.lastInvokeIndex) second = block;
  }
  for (const block of register.blocks.values()) {
    const newerBlock = block === first ? second : first;
    if (newerBlock && block.firstCompletionIndex < newerBlock.lastInvokeIndex)
      dropBlock(register, block, newerBlock);
    else dropOverwrittenPrefix(register, block, horizon);
  }
}

function dropBlock(register: RegisterVersions, block: ChainBlock, newerBlock: ChainBlock): void {
  const proof = {
    newerVersion: newerBlock.firstCompletedVersion,
    newerOp: newerBlock.firstCompletedOp,
    newerByRead: newerBlock.isFirstCompletedRead,
    newerStart: newerBlock.lastInvokedOp,
    olderOp: block.firstCompletedOp,
  };
  for (let c = register.clusters.get(block.tail); c; c = register.clusters.predecessorOf(c))
    dropCluster(register, c, proof);
  register.blocks.delete(block.id);
}

/**
 * Discards the versions in a chain (`block`) that are known to have been overwritten before event index `horizon`.
 */
function dropOverwrittenPrefix(
  register: RegisterVersions,
  block: ChainBlock,
  horizon: number,
): void {
  const earliest = register.clusters.lastCompletedBefore(block, horizon);
  if (!earliest) return;
  const { version, firstCompletedOp, isFirstCompletedRead } = earliest;
  const proof = {
    newerVersion: version,
    newerOp: firstCompletedOp,
    newerByRead: isFirstCompletedRead,
    newerStart: 0,
    olderOp: 0,
  };
  for (let c = register.clusters.predecessorOf(earliest); c; c = register.clusters.predecessorOf(c))
    dropCluster(register, c, proof);
}

function dropCluster(
  register: RegisterVersions,
  cluster: VersionCluster,
  proof: RetirementProof,
): void {
  register.clusters.delete(cluster.version);
  retireCluster(register, cluster, false, cluster.nextInChain, proof);
}

/** Adds a short record of `cluster`'s version to the register's retired versions. */
export function retireCluster(
  register: RegisterVersions,
  cluster: VersionCluster,
  writeFailed: boolean,
  nextInChain: VersionId | null,
  proof: RetirementProof,
): void {
  const { version, firstCompletedOp, invokeIndex } = cluster;
  register.retired.retire(
    { version, epoch: register.epoch, writeFailed, nextInChain, firstCompletedOp, proof },
    invokeIndex === BEFORE_FIRST_EVENT,
  );
}
