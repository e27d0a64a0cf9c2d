/**
 * Implements longest-chain consensus, following section 5 of Nakamoto, "Bitcoin: A Peer-to-Peer
 * Electronic Cash System" (2008). Where a comment below mentions a numbered step, it quotes that
 * section.
 *
 * Every replica collects requests in its mempool, and mines blocks on top of the longest chain that
 * it knows. Proof of work is modelled as a timer with an exponential delay, and every miner is
 * honest. A write is answered once its block has enough confirmations. Even then the write is not
 * final. After a partition, a longer chain can replace confirmed blocks, and their requests return
 * to the mempool.
 */
import type {
  LogBranchInspector,
  ReplicaInput,
  MessageClass,
  Micros,
  OperationId,
  StepEffects,
  Protocol,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import { LIMITS } from '../../validation/limits.ts';
import {
  GENESIS,
  HEADER_BYTES,
  MEMPOOL_FULL_REPLY,
  REQUEST_BYTES,
  addToMempool,
  bytesOfBlocks,
  requestIdsIn,
  blockchainProtocolMethods,
} from '../state-machine/blocks.ts';
import type {
  BlockWithBalances,
  LedgerBlock,
  BlockId,
  WalletStateMachine,
} from '../state-machine/blocks.ts';
import type { NakamotoMessage, NakamotoNote, NakamotoTimer } from './messages.ts';

export interface NakamotoConfig {
  readonly replicas: readonly ReplicaId[];
  readonly wallets: WalletStateMachine;
  /** Mean time between blocks across the whole network. `ownBlockInterval` is the mean for this replica alone. */
  readonly blockInterval: Micros;
  readonly ownBlockInterval: Micros;
  readonly confirmations: number;
  readonly heartbeat: Micros;
  readonly relay?: boolean;
}

export interface NakamotoState {
  readonly self: ReplicaId;
  readonly config: NakamotoConfig;
  /** Every block that this replica knows, on its chain or not. Each block's parent is also in the map. */
  readonly blocks: Map<BlockId, LedgerBlock>;
  /** The longest chain, indexed by block height. Its entries are never mutated. */
  readonly chain: BlockWithBalances[];
  /** The requests included in `chain`, each with its block's height and its result. */
  readonly includedRequests: Map<OperationId, { readonly height: number; readonly reply: Reply }>;
  /** Requests not yet included in a block of this replica's chain. */
  readonly mempool: Map<OperationId, Request>;
  /** The requests whose clients wait for this replica's answer. */
  readonly awaitingReply: Set<OperationId>;
  blocksMined: number;
}

export interface NakamotoTypes {
  State: NakamotoState;
  Config: NakamotoConfig;
  /** Blocks that arrive together are journaled as one record, so that replay after a restart chooses the same chain. */
  Record: { readonly kind: 'blocks'; readonly blocks: readonly LedgerBlock[] };
  Timer: NakamotoTimer;
  Message: NakamotoMessage;
  Note: NakamotoNote;
}

const tipOf = ({ chain }: NakamotoState): BlockWithBalances => chain.at(-1)!;

/**
 * Returns the newest block that has enough confirmations, with the balances after it. A block
 * counts as its own first confirmation.
 */
export const newestConfirmedBlock = ({ chain, config }: NakamotoState): BlockWithBalances =>
  chain[Math.max(0, chain.length - config.confirmations)]!;

export const isOnChain = ({ chain }: NakamotoState, block: LedgerBlock): boolean =>
  chain[block.height]?.block.id === block.id;

function broadcast(
  { self, config }: NakamotoState,
  message: NakamotoMessage,
  out: StepEffects<NakamotoTypes>,
) {
  for (const peer of config.replicas) if (peer !== self) out.send(peer, message);
}

/**
 * Starts mining (Bitcoin paper, step 3). Mining is memoryless, so the timer need not restart when
 * the chain's tip changes.
 */
const startMining = ({ config }: NakamotoState, out: StepEffects<NakamotoTypes>): void =>
  out.setTimer('mine', 1, LIMITS.duration, config.ownBlockInterval);

/**
 * Mines a block from the mempool, leaving out double spends. This is step 2 of the Bitcoin paper:
 * "Each node collects new transactions into a block."
 */
function mine(state: NakamotoState, out: StepEffects<NakamotoTypes>): void {
  const { wallets } = state.config;
  const tip = tipOf(state);
  const height = tip.block.height + 1;
  const trial = wallets.clone(tip.wallets);
  const requests = [...state.mempool.values()].filter(
    (request) => wallets.apply(trial, request, height, 0).outcome === 'ok',
  );
  const id = (state.blocksMined + 1) * LIMITS.hosts + state.self;
  const block = { id, parent: tip.block.id, height, by: state.self, requests };
  out.note({ kind: 'block-mined', height, requests: requests.length });
  receive(state, [block], out);
  // Bitcoin paper, step 4: "When a node finds a proof-of-work, it broadcasts the block to all nodes."
  broadcast(state, { kind: 'blocks', blocks: [block] }, out);
}

function store(state: NakamotoState, blocks: readonly LedgerBlock[]): void {
  for (const block of blocks) {
    state.blocks.set(block.id, block);
    if (block.by === state.self) state.blocksMined++;
  }
}

/**
 * Switches to `tip` if its chain is longer: "Nodes always consider the longest chain to be the correct one." On a tie,
 * the chain received first stays. Requests in discarded blocks return to the mempool. Returns the number of discarded
 * blocks.
 */
function followIfLonger(state: NakamotoState, tip: LedgerBlock): number {
  const { chain, blocks, includedRequests, mempool, config } = state;
  if (tip.height < chain.length) return 0;
  const branch: LedgerBlock[] = [];
  for (let block = tip; !isOnChain(state, block); block = blocks.get(block.parent)!)
    branch.push(block);
  const discarded = chain.splice(branch.at(-1)!.height);
  for (const request of discarded.flatMap(({ block }) => block.requests)) {
    includedRequests.delete(request.id);
    mempool.set(request.id, request);
  }
  for (const block of branch.toReversed()) {
    const { height, requests } = block;
    const before = tipOf(state).wallets;
    const wallets = requests.length === 0 ? before : config.wallets.clone(before);
    for (const request of requests) {
      const reply = config.wallets.apply(wallets, request, height, 0);
      includedRequests.set(request.id, { height, reply });
      mempool.delete(request.id);
    }
    chain.push({ block, wallets });
  }
  return discarded.length;
}

/**
 * Returns the reply that refuses a request, such as an unaffordable payment, or null to accept it.
 * The request is tried on two sets of balances: those at the chain's tip, and those at the newest
 * confirmed block. It is refused only if it fails on both. Failing at the tip alone is not enough,
 * because the unconfirmed blocks may still be replaced.
 */
function refusalOf(state: NakamotoState, request: Request): Reply | null {
  const { key } = request.op;
  const replyAt = ({ wallets: { cells } }: BlockWithBalances): Reply => {
    const cell = cells.get(key);
    const trial = { cells: new Map(cell && [[key, cell]]) };
    return state.config.wallets.apply(trial, request, 0, 0);
  };
  if (replyAt(tipOf(state)).outcome === 'ok') return null;
  const reply = replyAt(newestConfirmedBlock(state));
  return reply.outcome === 'ok' ? null : reply;
}

/** Drops the mempool's payments that can no longer be funded, and returns the failure reply for each. */
function dropConflicts(state: NakamotoState): Map<OperationId, Reply> {
  const refusals = new Map<OperationId, Reply>();
  for (const [id, request] of state.mempool) {
    const refusal = refusalOf(state, request);
    if (!refusal) continue;
    state.mempool.delete(id);
    refusals.set(id, refusal);
  }
  return refusals;
}

function answer(
  state: NakamotoState,
  id: OperationId,
  reply: Reply,
  out: StepEffects<NakamotoTypes>,
): void {
  if (state.awaitingReply.delete(id)) out.respond(id, { ...reply, answeredBy: [state.self] });
}

/** Answers the requests whose block has enough confirmations, and drops payments that would spend money twice. */
function settle(state: NakamotoState, out: StepEffects<NakamotoTypes>): void {
  const confirmed = newestConfirmedBlock(state).block.height;
  for (const id of state.awaitingReply) {
    const found = state.includedRequests.get(id);
    if (!found || found.height > confirmed) continue;
    out.note({ kind: 'block-confirmed', height: found.height, id });
    answer(state, id, found.reply, out);
  }
  for (const [id, refusal] of dropConflicts(state)) {
    out.note({ kind: 'block-conflict', id });
    answer(state, id, refusal, out);
  }
}

/**
 * Stores new blocks and switches to their chain if it is longer. Bitcoin paper, step 6: "Nodes express their acceptance
 * of the block by working on creating the next block in the chain."
 */
function receive(
  state: NakamotoState,
  blocks: readonly LedgerBlock[],
  out: StepEffects<NakamotoTypes>,
): void {
  const fresh = blocks.filter(({ id }) => !state.blocks.has(id));
  const tip = fresh.at(-1);
  if (!tip) return;
  store(state, fresh);
  out.persist({ kind: 'blocks', blocks: fresh });
  const discarded = followIfLonger(state, tip);
  if (discarded > 0) out.note({ kind: 'block-reorg', height: tip.height, discarded });
  settle(state, out);
}

/** Asks `peer` for the blocks that this replica has missed, as the Bitcoin paper describes. */
function askForBlocks(
  { chain }: NakamotoState,
  peer: ReplicaId,
  out: StepEffects<NakamotoTypes>,
): void {
  const locator: BlockId[] = [];
  for (let back = 1; back < chain.length; back *= 2) locator.push(chain.at(-back)!.block.id);
  out.send(peer, { kind: 'get-blocks', locator });
}

function announce(state: NakamotoState, out: StepEffects<NakamotoTypes>): void {
  const requests = state.config.relay === false ? [] : [...state.mempool.values()];
  broadcast(state, { kind: 'tip', height: state.chain.length - 1, requests }, out);
}

/**
 * Adds a peer's pending payments to the mempool. Double spends are left out, because peers would
 * otherwise relay them back and forth forever.
 */
function acceptRelayed(state: NakamotoState, requests: readonly Request[]): void {
  const { includedRequests, mempool } = state;
  for (const request of requests) {
    const isKnown = mempool.has(request.id) || includedRequests.has(request.id);
    if (!isKnown && !refusalOf(state, request)) addToMempool(mempool, request);
  }
}

function deliver(
  state: NakamotoState,
  from: ReplicaId,
  message: NakamotoMessage,
  out: StepEffects<NakamotoTypes>,
) {
  switch (message.kind) {
    case 'transaction': {
      const { request } = message;
      if (!state.includedRequests.has(request.id)) addToMempool(state.mempool, request);
      return;
    }
    case 'blocks':
      if (state.blocks.has(message.blocks[0]!.parent)) receive(state, message.blocks, out);
      else askForBlocks(state, from, out);
      return;
    case 'tip':
      acceptRelayed(state, message.requests);
      if (message.height > tipOf(state).block.height) askForBlocks(state, from, out);
      return;
    case 'get-blocks': {
      const known = message.locator.flatMap((id) => state.blocks.get(id) ?? []);
      const common = known.find((block) => isOnChain(state, block)) ?? GENESIS;
      const blocks = state.chain.slice(common.height + 1).map(({ block }) => block);
      if (blocks.length > 0) out.send(from, { kind: 'blocks', blocks });
    }
  }
}

function invoke(state: NakamotoState, request: Request, out: StepEffects<NakamotoTypes>): void {
  const { id, op } = request;
  const isKnown = state.includedRequests.has(id) || state.mempool.has(id);
  state.awaitingReply.add(id);
  if (isKnown) return settle(state, out);
  const { block, wallets } = newestConfirmedBlock(state);
  const reply =
    op.f === 'read' ? state.config.wallets.read(wallets, op) : refusalOf(state, request);
  if (reply) {
    out.note({ kind: 'block-read', height: block.height, id });
    return answer(state, id, reply, out);
  }
  if (!addToMempool(state.mempool, request)) return answer(state, id, MEMPOOL_FULL_REPLY, out);
  // Bitcoin paper, step 1: "New transactions are broadcast to all nodes."
  broadcast(state, { kind: 'transaction', request }, out);
}

function step(
  state: NakamotoState,
  input: ReplicaInput<NakamotoTypes>,
  config: NakamotoConfig,
  out: StepEffects<NakamotoTypes>,
) {
  if (input.kind === 'invoke') invoke(state, input.request, out);
  if (input.kind === 'deliver') deliver(state, input.from, input.message, out);
  const timer = input.kind === 'timeout' && input.timer;
  if (timer === 'mine') mine(state, out);
  if (timer === 'mine' || input.kind === 'started') startMining(state, out);
  if (timer === 'announce') announce(state, out);
  if (timer === 'announce' || input.kind === 'started')
    out.setTimer('announce', config.heartbeat, config.heartbeat);
}

const CLASSES: Readonly<Record<NakamotoMessage['kind'], MessageClass>> = {
  transaction: 'request',
  blocks: 'copy',
  tip: 'beat',
  'get-blocks': 'repair',
};

const carries = (message: NakamotoMessage): OperationId[] =>
  message.kind === 'blocks' ? requestIdsIn(message.blocks) : [];

/**
 * Returns the longest chain in a crashed replica's journal. If several are equally long, returns
 * the chain that was received first.
 */
function chainOnDisk(journal: readonly NakamotoTypes['Record'][]): LedgerBlock[] {
  const blocks = new Map(
    journal.flatMap((record) => record.blocks).map((block) => [block.id, block]),
  );
  const tip = [...blocks.values()].reduce((a, b) => (b.height > a.height ? b : a), GENESIS);
  const chain: LedgerBlock[] = [];
  for (let block = blocks.get(tip.id); block; block = blocks.get(block.parent)) chain.push(block);
  return [GENESIS, ...chain.toReversed()];
}

const branches: LogBranchInspector<NakamotoTypes> = {
  // The metrics look for surviving payments on the highest-ranked chains. Any fork could still
  // become the longest chain, so all rank equally. A payment then counts as lost only if no fork
  // has it.
  rank: () => 1,
  operations: ({ state, journal }, from) =>
    requestIdsIn((state?.chain.map(({ block }) => block) ?? chainOnDisk(journal)).slice(from)),
};

export const nakamotoProtocol: Protocol<NakamotoTypes> = {
  name: 'nakamoto',
  ...blockchainProtocolMethods<NakamotoTypes>(
    newestConfirmedBlock,
    ({ config }) => config.replicas,
  ),
  boot(self, config, journal) {
    const state: NakamotoState = {
      self,
      config,
      blocks: new Map([[GENESIS.id, GENESIS]]),
      chain: [{ block: GENESIS, wallets: config.wallets.initial() }],
      includedRequests: new Map(),
      mempool: new Map(),
      awaitingReply: new Set(),
      blocksMined: 0,
    };
    for (const { blocks } of journal) {
      store(state, blocks);
      followIfLonger(state, blocks.at(-1)!);
      // Drop unaffordable pending payments after each replayed record, not just once at the end.
      // Otherwise a later deposit could make a payment affordable again after it had been refused.
      dropConflicts(state);
    }
    return state;
  },
  step,
  branches,
  clone: (state) => ({
    ...state,
    blocks: new Map(state.blocks),
    chain: state.chain.slice(),
    includedRequests: new Map(state.includedRequests),
    mempool: new Map(state.mempool),
    awaitingReply: new Set(state.awaitingReply),
  }),
  bytes: (message) =>
    message.kind === 'blocks'
      ? bytesOfBlocks(message.blocks)
      : HEADER_BYTES +
        REQUEST_BYTES *
          (message.kind === 'tip'
            ? message.requests.length
            : Number(message.kind === 'transaction')),
  messageClass: ({ kind }) => CLASSES[kind],
  carries,
  serves: (message) =>
    message.kind === 'transaction' ? message.request.id : (carries(message)[0] ?? 0),
};
