/** Blocks, and what a protocol that agrees on them shows of a replica. */
import type { ReplicaId, Request } from '../model.ts';

/** Stands for a block's hash. */
export type BlockId = number;

export interface LedgerBlock {
  readonly id: BlockId;
  readonly parent: BlockId;
  readonly height: number;
  /** The replica that mined or proposed it. */
  readonly by: ReplicaId;
  readonly requests: readonly Request[];
}

/** How many matching votes a replica has for the step that it waits in, and how many it needs. */
export interface VoteTally {
  readonly step: 'prevote' | 'precommit';
  readonly have: number;
  readonly need: number;
}

/** A replica's blocks, for the map and the readings. */
export interface ReplicaBlocks {
  /** Its chain, by height. */
  readonly chain: readonly LedgerBlock[];
  /** The other blocks that it knows. */
  readonly others: readonly LedgerBlock[];
  /** The height up to which it has answered clients. */
  readonly confirmed: number;
  readonly tally?: VoteTally;
  readonly isByzantine?: true;
}
