import type { OperationId, ReplicaId, Request } from '../../model.ts';
import type { LedgerBlock, BlockId, Transaction } from '../state-machine/blocks.ts';

interface SignedBy {
  /** Stands for a signature: others may pass the message on, but nobody makes one in another's name. */
  readonly by: ReplicaId;
  readonly height: number;
  readonly round: number;
}

export interface BlockProposal extends SignedBy {
  readonly kind: 'proposal';
  readonly block: LedgerBlock;
  /** The round in which the proposer saw 2f + 1 prevotes for this block; -1 for a new block. */
  readonly validRound: number;
}

export interface Vote extends SignedBy {
  readonly kind: 'prevote' | 'precommit';
  /** Null is the paper's nil. */
  readonly value: BlockId | null;
  /** A request that waits for this vote, for the map and the diagram; 0 if there is none. */
  readonly serves: OperationId;
}

export type Signed = BlockProposal | Vote;

export type TendermintMessage =
  | Transaction
  | Signed
  /** All that the sender has of its current height, and the requests of its own clients. */
  | {
      readonly kind: 'gossip';
      readonly height: number;
      readonly log: readonly Signed[];
      readonly requests: readonly Request[];
    }
  /** For a replica that is behind: the proposal and the 2f + 1 precommits of each block that it lacks. */
  | { readonly kind: 'commit'; readonly log: readonly Signed[] };

interface InRound {
  readonly height: number;
  readonly round: number;
}

export type TendermintNote =
  | (InRound & { readonly kind: 'block-proposed'; readonly requests: number })
  | (InRound & { readonly kind: 'block-locked'; readonly votes: number })
  | (InRound & { readonly kind: 'block-decided'; readonly votes: number })
  /** The replica went on to this round without a decision. */
  | (InRound & { readonly kind: 'block-next-round' })
  /** A Byzantine proposer sent different blocks to different replicas. */
  | (InRound & { readonly kind: 'block-equivocated' });

export type TendermintTimer = 'propose' | 'prevote' | 'precommit' | 'gossip';
