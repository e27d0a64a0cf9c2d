/**
 * Types shared by the blockchain protocols. They describe blocks, and the view of a replica's chain
 * that each protocol exposes.
 */
import type { ReplicaId, Request } from '../model.ts';

/** A block's id, used in place of its hash. */
export type BlockId = number;

export interface LedgerBlock {
  readonly id: BlockId;
  readonly parent: BlockId;
  readonly height: number;
  /** The replica that mined or proposed this block. */
  readonly by: ReplicaId;
  readonly requests: readonly Request[];
}

/** How many matching votes a replica has in its current consensus step, and how many it needs. */
export interface VoteTally {
  readonly step: 'prevote' | 'precommit';
  readonly have: number;
  readonly need: number;
}

/** A replica's blocks, for display on the map and for metrics. */
export interface ReplicaBlocks {
  /** The replica's current chain, indexed by height. */
  readonly chain: readonly LedgerBlock[];
  /** Blocks that the replica knows but that are not on its chain. */
  readonly others: readonly LedgerBlock[];
  /**
   * The height of the last confirmed block. The requests in blocks up to this height have been
   * answered.
   */
  readonly confirmed: number;
  readonly tally?: VoteTally;
  readonly isByzantine?: true;
}
