/**
 * Code shared by the blockchain protocols. It manages the mempool, which holds the requests that
 * are not yet in a block. It also computes the wallet balances that result from a chain of blocks.
 */
import { INITIAL_VERSION_ID } from '../../model.ts';
import type {
  HeldVersion,
  Key,
  OperationId,
  Protocol,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import type { StateMachine } from './types.ts';
import { fieldConflictFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import type { LedgerBlock } from '../blocks.ts';
import type { ProtocolSetup, ReplicaInspection } from '../record.ts';
import type { RegisterMachineState } from './register.ts';

export type { LedgerBlock, BlockId, ReplicaBlocks, VoteTally } from '../blocks.ts';

export const GENESIS: LedgerBlock = { id: 0, parent: -1, height: 0, by: -1, requests: [] };

/** A client request that a replica relays to the others, so that any of them can put it in a block. */
export interface TransactionMessage {
  readonly kind: 'transaction';
  readonly request: Request;
}

/** Mempool size limit, so that a long partition cannot exhaust memory. */
export const MAX_MEMPOOL_SIZE = 1000;
export const MEMPOOL_FULL_REPLY: Reply = { outcome: 'failed', why: 'overload', answeredBy: [] };

/** Adds a request to the mempool. Returns false if there was no room for it. */
export function addToMempool(mempool: Map<OperationId, Request>, request: Request): boolean {
  if (mempool.size < MAX_MEMPOOL_SIZE) mempool.set(request.id, request);
  return mempool.has(request.id);
}

/** The state machine that computes wallet balances from the requests in blocks. */
export type WalletStateMachine = StateMachine<RegisterMachineState>;

/** The state of the wallets after applying `block` and all its ancestors. */
export interface BlockWithBalances {
  readonly block: LedgerBlock;
  readonly wallets: RegisterMachineState;
}

export const requestIdsIn = (blocks: readonly LedgerBlock[]): OperationId[] =>
  blocks.flatMap(({ requests }) => requests.map(({ id }) => id));

/**
 * The modelled size, in bytes, of a message header or block header. `REQUEST_BYTES` is the size of
 * one request.
 */
export const HEADER_BYTES = 96;
export const REQUEST_BYTES = 64;
export const bytesOfBlocks = (blocks: readonly LedgerBlock[]): number =>
  blocks.reduce((sum, { requests }) => sum + HEADER_BYTES + REQUEST_BYTES * requests.length, 0);

interface InspectedBlock extends Omit<LedgerBlock, 'requests'> {
  readonly requests: readonly OperationId[];
}

/** A summary of a replica's blockchain, for display. */
export interface ChainInspection extends ReplicaInspection {
  /** The newest blocks of the replica's chain, newest first. */
  readonly blocks: readonly InspectedBlock[];
  /** The number of requests waiting to be included in a block. */
  readonly mempool: number;
}

const BLOCKS_SHOWN = 12;
const REQUESTS_SHOWN = 3;

export function inspectChain(
  chain: readonly LedgerBlock[],
  mempool: number,
): Omit<ChainInspection, 'protocol'> {
  const blocks = chain
    .slice(Math.max(1, chain.length - BLOCKS_SHOWN))
    .map((block) => ({ ...block, requests: requestIdsIn([block]) }))
    .toReversed();
  const operations = blocks.flatMap(({ requests }) => requests.slice(0, REQUESTS_SHOWN));
  return { blocks, mempool, operations };
}

/**
 * Returns the `Protocol` methods that expose a replica's confirmed wallet balances to the metrics.
 * A value from a higher block counts as a newer version.
 */
export function blockchainProtocolMethods<T extends ProtocolTypes>(
  confirmedIn: (state: T['State']) => BlockWithBalances,
  replicasIn: (state: T['State']) => readonly ReplicaId[],
) {
  const versionOf = (state: T['State'], key: Key): HeldVersion | undefined => {
    const { block, wallets } = confirmedIn(state);
    const cell = wallets.cells.get(key);
    return cell && { key, value: cell.value, stamp: [block.height, block.id] };
  };
  return {
    agreesBy: 'blocks',
    facts: (state) => {
      const { height } = confirmedIn(state).block;
      const indexes = { commitIndex: height, lastApplied: height, lastLogIndex: height };
      return { role: 'member', term: 0, ...indexes, hints: 0 };
    },
    responsible: () => true,
    deciders: (state) => ({ groups: [replicasIn(state)], since: 0 }),
    held: (state, key) =>
      confirmedIn(state).wallets.cells.get(key)?.value ?? { id: INITIAL_VERSION_ID, data: null },
    versionOf,
    versions: (state) =>
      [...confirmedIn(state).wallets.cells.keys()].map((key) => versionOf(state, key)!),
    hintsFor: () => [],
  } satisfies Partial<Protocol<T>>;
}

export const replicaIdsOfSetup = ({ hosts }: ProtocolSetup): readonly ReplicaId[] => [
  ...hosts.keys(),
];

/** Fails validation unless every key is a wallet. Other data types need features that the blockchains lack. */
export function checkWalletsOnly(
  { initial, kindOf }: ProtocolSetup,
  service: string,
): ValidationFailure | null {
  const isWallets = Object.keys(initial).every((key) => kindOf(key).name === 'wallet');
  return isWallets
    ? null
    : fieldConflictFailure(`${service}.mode`, 'wallets-only', `${service}.keys`);
}

/**
 * Returns the versions to pass to the next protocol at a mode switch, excluding initial values.
 * They get very early timestamps, so that any write after the switch wins.
 */
export const versionsForModeSwitch = (versions: readonly HeldVersion[]): readonly HeldVersion[] =>
  versions
    .filter(({ value }) => value.id !== INITIAL_VERSION_ID)
    .map((version) => ({ ...version, stamp: [1, version.stamp[0]] }));
