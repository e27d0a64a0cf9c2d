import type { OperationId } from '../../model.ts';
import type { LedgerBlock, BlockId, Transaction } from '../state-machine/blocks.ts';

export type NakamotoMessage =
  | Transaction
  /** A new block, or those that `get-blocks` asked for, oldest first. */
  | { readonly kind: 'blocks'; readonly blocks: readonly LedgerBlock[] }
  | { readonly kind: 'tip'; readonly height: number }
  /** `locator` samples the asker's chain, newest first, so that the other side finds a block that both have. */
  | { readonly kind: 'get-blocks'; readonly locator: readonly BlockId[] };

export type NakamotoNote =
  | { readonly kind: 'block-mined'; readonly height: number; readonly requests: number }
  /** The replica left its last `discarded` blocks for a chain of this height. */
  | { readonly kind: 'block-reorg'; readonly height: number; readonly discarded: number }
  /** The block at `height`, which holds the request, has enough confirmations. */
  | { readonly kind: 'block-confirmed'; readonly height: number; readonly id: OperationId }
  /** A read, or a payment that does not fit, was answered at once from the newest confirmed block. */
  | { readonly kind: 'block-read'; readonly height: number; readonly id: OperationId }
  /** The chain has spent the money that a waiting request needs. */
  | { readonly kind: 'block-conflict'; readonly id: OperationId };

export type NakamotoTimer = 'mine' | 'announce';
