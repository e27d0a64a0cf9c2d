import type { OperationId, ReplicaId, Request } from '../../model.ts';
import type { LedgerBlock, BlockId, TransactionMessage } from '../state-machine/blocks.ts';

interface SignedBy {
  /**
   * The replica that signed the message. This field models a signature: other replicas may relay
   * the message but cannot forge it.
   */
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
  /** The block voted for; null is a `nil` vote in the Tendermint paper. */
  readonly value: BlockId | null;
  /** The client request that this vote helps to decide, for display only; 0 if there is none. */
  readonly serves: OperationId;
}

export type SignedMessage = BlockProposal | Vote;

export type TendermintMessage =
  | TransactionMessage
  | SignedMessage
  /** Periodic gossip of the sender's consensus messages for its current height, and its clients' requests. */
  | {
      readonly kind: 'gossip';
      readonly height: number;
      readonly log: readonly SignedMessage[];
      readonly requests: readonly Request[];
    }
  /**
   * Sent to a replica that is behind. It holds the proposal and the 2f + 1 precommits of each block
   * that the replica lacks.
   */
  | { readonly kind: 'commit'; readonly log: readonly SignedMessage[] };

interface InRound {
  readonly height: number;
  readonly round: number;
}

export type TendermintNote =
  | (InRound & { readonly kind: 'block-proposed'; readonly requests: number })
  | (InRound & { readonly kind: 'block-locked'; readonly votes: number })
  | (InRound & { readonly kind: 'block-decided'; readonly votes: number })
  /** The previous round ended without a decision, so the replica started this one. */
  | (InRound & { readonly kind: 'block-next-round' })
  /** A Byzantine proposer sent conflicting blocks to different replicas. */
  | (InRound & { readonly kind: 'block-equivocated' });

export type TendermintTimer = 'propose' | 'prevote' | 'precommit' | 'gossip';
