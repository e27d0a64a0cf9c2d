import type { OperationId, Request } from '../../model.ts';
import type { LedgerBlock, BlockId, TransactionMessage } from '../state-machine/blocks.ts';

export type NakamotoMessage =
  | TransactionMessage
  /** Carries a newly mined block, or the blocks requested by `get-blocks`, oldest first. */
  | { readonly kind: 'blocks'; readonly blocks: readonly LedgerBlock[] }
  /**
   * Announces the sender's chain tip by its height, and carries the sender's mempool (its pending
   * requests). It is sent at every heartbeat, so it also relays and rebroadcasts transactions.
   */
  | { readonly kind: 'tip'; readonly height: number; readonly requests: readonly Request[] }
  /**
   * Asks for missing blocks. `locator` lists some of the blocks in the sender's chain, newest
   * first, so that the receiver can find a common ancestor.
   */
  | { readonly kind: 'get-blocks'; readonly locator: readonly BlockId[] };

export type NakamotoNote =
  | { readonly kind: 'block-mined'; readonly height: number; readonly requests: number }
  /**
   * The chain was reorganized: the replica discarded its last `discarded` blocks, and switched to a
   * chain of this `height`.
   */
  | { readonly kind: 'block-reorg'; readonly height: number; readonly discarded: number }
  /** The block at `height`, which holds the request, has enough confirmations. */
  | { readonly kind: 'block-confirmed'; readonly height: number; readonly id: OperationId }
  /**
   * The replica answered at once from its newest confirmed block. This happens for reads and for payments that exceed
   * the balance.
   */
  | { readonly kind: 'block-read'; readonly height: number; readonly id: OperationId }
  /** A pending request was dropped because another payment in the chain spent the money that it needs. */
  | { readonly kind: 'block-conflict'; readonly id: OperationId };

export type NakamotoTimer = 'mine' | 'announce';
