import { hashIntegers } from '../../causality/hash.ts';
import type { Micros, OperationId, StepEffects, ReplicaId, Reply, Request } from '../../model.ts';
import type {
  BlockWithBalances,
  LedgerBlock,
  BlockId,
  WalletStateMachine,
} from '../state-machine/blocks.ts';
import type {
  BlockProposal,
  SignedMessage,
  TendermintMessage,
  TendermintNote,
  TendermintTimer,
  Vote,
} from './messages.ts';
import { majorityThreshold } from '../../quorum.ts';

/** Bugs that can be injected into Tendermint. Each is a one-line change, off by default. */
export const TENDERMINT_BUGS = ['votes-of-reachable', 'lock-forgotten', 'plain-majority'] as const;
export type TendermintBug = (typeof TENDERMINT_BUGS)[number];

/** The strategies by which Byzantine replicas send conflicting messages (byzantine.ts). */
export const EQUIVOCATION_STRATEGIES = ['split', 'random'] as const;

export interface TendermintConfig {
  readonly replicas: readonly ReplicaId[];
  readonly wallets: WalletStateMachine;
  /** Each timeout of round r is `timeout + r * timeoutDelta`. */
  readonly timeout: Micros;
  readonly timeoutDelta: Micros;
  readonly heartbeat: Micros;
  /**
   * The Byzantine replicas. A replica reads this list only to learn whether it should misbehave
   * itself. Correct replicas never use it to identify the Byzantine ones.
   */
  readonly byzantine: readonly ReplicaId[];
  readonly equivocation: (typeof EQUIVOCATION_STRATEGIES)[number];
  /** Seed for the `random` equivocation strategy. */
  readonly seed: number;
  readonly bug?: TendermintBug;
}

interface BlockInRound {
  readonly block: LedgerBlock;
  readonly round: number;
}

/** Tendermint's per-height variables (Algorithm 1, lines 3-9), persisted before each signed message. */
export interface ConsensusState {
  /** The current round; -1 until a request is pending or another replica has begun this height. */
  round: number;
  step: 'propose' | 'prevote' | 'precommit';
  locked: BlockInRound | null;
  valid: BlockInRound | null;
  /** The proposals and votes of this height. The array is replaced and never mutated. */
  log: readonly SignedMessage[];
}

export interface DecidedBlock {
  readonly block: LedgerBlock;
  /** The proposal and precommits that prove this block was decided. */
  readonly proof: readonly SignedMessage[];
}

export interface TendermintState extends ConsensusState, BlockWithBalances {
  readonly self: ReplicaId;
  readonly config: TendermintConfig;
  /** The decided blocks by height, starting with the genesis block. `block` is the last of them. */
  readonly decisions: DecidedBlock[];
  block: LedgerBlock;
  /** The result of every request in a decided block. */
  readonly replies: Map<OperationId, Reply>;
  readonly mempool: Map<OperationId, Request>;
  /** The requests whose clients wait for this replica's answer. */
  readonly awaitingReply: Set<OperationId>;
  /** Messages that this replica sent to itself and has not received yet. They await a disk sync or are queued. */
  messagesToSelf: readonly SignedMessage[];
  /**
   * The messages for the first round of the next height, which arrived early from faster replicas.
   */
  nextHeightMessages: readonly SignedMessage[];
  /** The timeouts already scheduled in this round. The paper schedules each only once per round. */
  scheduledTimeouts: readonly TendermintTimer[];
  /**
   * The replicas heard from in the current heartbeat interval, and in the previous one. Only the
   * injected bug `votes-of-reachable` uses these lists, to compute the quorum size.
   */
  recentlyHeardFrom: readonly [now: readonly ReplicaId[], before: readonly ReplicaId[]];
}

export interface TendermintTypes {
  State: TendermintState;
  Config: TendermintConfig;
  Record:
    | { readonly kind: 'signed'; readonly consensus: Readonly<ConsensusState> }
    | { readonly kind: 'decided'; readonly decision: DecidedBlock };
  Timer: TendermintTimer;
  Message: TendermintMessage;
  Note: TendermintNote;
}
export type TendermintEffects = StepEffects<TendermintTypes>;

/** Returns the height of the block that the replica is now deciding. */
export const currentHeightOf = (state: TendermintState): number => state.block.height + 1;

export const isByzantine = ({ config, self }: TendermintState): boolean =>
  config.byzantine.includes(self);

/** Returns f, the largest number of Byzantine replicas that n replicas can tolerate. */
export const maxByzantineReplicas = (n: number): number => Math.floor((n - 1) / 3);

/**
 * Returns the quorum size for n replicas. It is more than two thirds (2f + 1 of 3f + 1), so that
 * any two quorums share a correct replica.
 */
export const bftQuorumSize = (n: number): number => Math.floor((2 * n) / 3) + 1;

/**
 * Returns the number of votes that the replica treats as a quorum. This is `bftQuorumSize`, unless
 * an injected bug changes it.
 */
export function effectiveQuorumSize({
  config: { replicas, bug },
  recentlyHeardFrom,
  self,
}: TendermintState): number {
  if (bug === 'plain-majority') return majorityThreshold(replicas.length);
  if (bug === 'votes-of-reachable')
    return bftQuorumSize(new Set([self, ...recentlyHeardFrom.flat()]).size);
  return bftQuorumSize(replicas.length);
}

export const proposerOf = ({ config }: TendermintState, height: number, round: number): ReplicaId =>
  (height - 1 + round) % config.replicas.length;

const hashOf = ({ parent, height, by, requests }: Omit<LedgerBlock, 'id'>): BlockId =>
  hashIntegers([parent, height, by, ...requests.map(({ id }) => id)]);

export const withBlockHash = (content: Omit<LedgerBlock, 'id'>): LedgerBlock => ({
  ...content,
  id: hashOf(content),
});

/** Builds a block of `requests` that extends the last decided block. */
export const buildNextBlock = (state: TendermintState, requests: readonly Request[]): LedgerBlock =>
  withBlockHash({
    parent: state.block.id,
    height: currentHeightOf(state),
    by: state.self,
    requests,
  });

/**
 * Returns true if a block's id equals its hash. Votes refer to blocks by id, so a block with a
 * forged id could steal another block's votes.
 */
export const hasCorrectBlockHash = (block: LedgerBlock): boolean => block.id === hashOf(block);

/**
 * Returns true if the block continues this chain and no request in it would take effect twice. This
 * is valid(v) in the Tendermint paper. A payment that exceeds the balance is valid, and is declined
 * when the block is applied.
 */
export const isValidBlock = (
  state: TendermintState,
  { parent, height, requests }: LedgerBlock,
): boolean =>
  parent === state.block.id &&
  height === currentHeightOf(state) &&
  requests.every(({ id }) => !state.replies.has(id)) &&
  new Set(requests.map(({ id }) => id)).size === requests.length;

const valueIn = (message: SignedMessage): BlockId | null =>
  message.kind === 'proposal' ? message.block.id : message.value;

export const isSameMessage = (a: SignedMessage, b: SignedMessage): boolean =>
  a.by === b.by && a.round === b.round && a.kind === b.kind && valueIn(a) === valueIn(b);

export const proposalsIn = ({ log }: TendermintState): BlockProposal[] =>
  log.filter((message) => message.kind === 'proposal');

/**
 * Returns a round's votes for one value. Each replica appears at most once, because the log has no
 * duplicates.
 */
export const votesFor = (
  { log }: TendermintState,
  kind: Vote['kind'],
  round: number,
  value: BlockId | null,
): SignedMessage[] =>
  log.filter(
    (message) => message.round === round && message.kind === kind && message.value === value,
  );

/** Counts the replicas that sent a message in `round`. If `kind` is given, only votes of that kind count. */
export function countSendersInRound(
  { log }: TendermintState,
  round: number,
  kind?: Vote['kind'],
): number {
  const senders = new Set<ReplicaId>();
  for (const message of log)
    if (message.round === round && (kind ?? message.kind) === message.kind) senders.add(message.by);
  return senders.size;
}
