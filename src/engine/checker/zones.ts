/**
 * Clusters and blocks describe when each version of a register was current. Times are event indices.
 *
 * A version's cluster is its write plus the operations that returned it. A successful read-modify-write chains its
 * cluster directly after the one it saw; such a chain is a block. With f the earliest completion and s the latest
 * invocation, a history is linearizable iff no two blocks U, V have f_U < s_V and f_V < s_U, and within a block no
 * later cluster completed before an earlier one started (Gibbons & Korach 1997; online: Golab, Li, Shah 2011).
 */
import type { OperationId, VersionId } from '../model.ts';

/** Sentinel event indices. Small integers instead of infinities, so that JS engines store them unboxed. */
export const BEFORE = -1;
export const NOT_YET = 2 ** 30 - 1;

/**
 * One version of a register, with the write that created it and the reads that returned it. It refers to other versions
 * by id, not by pointer, so that the checker is easy to clone.
 */
export interface Cluster {
  readonly version: VersionId;
  /** Event index of the write's invocation; `BEFORE` for an initial value. */
  readonly call: number;
  /** The write's outcome. An `unknown` write may take effect at any later time, or never. */
  write: 'open' | 'ok' | 'unknown';
  previous: VersionId | null;
  next: VersionId | null;
  /** If a compare-and-set wrote this version, the version that it expected to replace. */
  readonly expects: VersionId | null;
  /**
   * The id of this version's `Block` (a chain of successive updates). 0 if nothing has observed the version, in which
   * case its write may not have taken effect.
   */
  block: number;
  f: number;
  fOp: OperationId;
  fByRead: boolean;
  s: number;
  sOp: OperationId;
}

export interface Block {
  readonly id: number;
  tail: VersionId;
  f: number;
  /** The block's first operation to complete. It completed at event index `f`, and read or wrote `fVersion`. */
  fOp: OperationId;
  fVersion: VersionId;
  fByRead: boolean;
  s: number;
  sOp: OperationId;
  sVersion: VersionId;
}

export const initialCluster = (version: VersionId, block: number): Cluster => ({
  version,
  call: BEFORE,
  write: 'ok',
  previous: null,
  next: null,
  expects: null,
  block,
  f: BEFORE,
  fOp: version,
  fByRead: false,
  s: BEFORE,
  sOp: version,
});

/** Creates the record (`Cluster`) of a write that no operation has observed yet. */
export function unseen(
  version: VersionId,
  call: number,
  write: Cluster['write'],
  expects: VersionId | null,
): Cluster {
  return {
    version,
    call,
    write,
    previous: null,
    next: null,
    expects,
    block: 0,
    f: NOT_YET,
    fOp: 0,
    fByRead: false,
    s: call,
    sOp: version,
  };
}

export function contradict(u: Block, v: Block): boolean {
  return u.f < v.s && v.f < u.s;
}

/** Extends `zone` to cover an operation invoked at event index `call`. Returns true if the zone changed. */
export function widen(zone: Cluster | Block, call: number, op: OperationId): boolean {
  if (call <= zone.s) return false;
  zone.s = call;
  zone.sOp = op;
  return true;
}

export function singletonBlock(id: number, cluster: Cluster): Block {
  return {
    id,
    tail: cluster.version,
    f: cluster.f,
    fOp: cluster.fOp,
    fVersion: cluster.version,
    fByRead: cluster.fByRead,
    s: cluster.s,
    sOp: cluster.sOp,
    sVersion: cluster.version,
  };
}

export function joinBlocks(front: Block, behind: Block): void {
  if (behind.f < front.f) {
    front.f = behind.f;
    front.fOp = behind.fOp;
    front.fVersion = behind.fVersion;
    front.fByRead = behind.fByRead;
  }
  if (behind.s > front.s) {
    front.s = behind.s;
    front.sOp = behind.sOp;
    front.sVersion = behind.sVersion;
  }
  front.tail = behind.tail;
}
