/**
 * Implements Tendermint, following Algorithm 1 of Buchman, Kwon and Milosevic, "The latest gossip
 * on BFT consensus" (arXiv:1807.04938). With 3f + 1 replicas, it tolerates f Byzantine replicas.
 *
 * Each height (position in the chain) decides one block, in one or more rounds. A round has three
 * steps: propose, prevote and precommit. A replica that sees 2f + 1 prevotes for a block locks on
 * the block and precommits it. The block is decided once it has 2f + 1 precommits. The locks
 * prevent a later round from deciding a different block.
 *
 * Each `upon` rule of the paper is a function here, and `applyConsensusRules` runs them until none
 * fires. Unlike in the paper, a new height starts only when a request is pending or a peer has
 * started that height.
 */
import type { BlockId } from '../state-machine/blocks.ts';
import { broadcastAsByzantine } from './byzantine.ts';
import type { SignedMessage, TendermintTimer, Vote } from './messages.ts';
import {
  buildNextBlock,
  currentHeightOf,
  isByzantine,
  isSameMessage,
  hasCorrectBlockHash,
  isValidBlock,
  proposalsIn,
  proposerOf,
  effectiveQuorumSize,
  countSendersInRound,
  maxByzantineReplicas,
  votesFor,
} from './state.ts';
import type { ConsensusState, DecidedBlock, TendermintEffects, TendermintState } from './state.ts';

/** The consensus variables at the start of a height (Tendermint paper, Algorithm 1, lines 3-9). */
export const INITIAL_CONSENSUS_STATE: Readonly<ConsensusState> = {
  round: -1,
  step: 'propose',
  locked: null,
  valid: null,
  log: [],
};

/** One `upon` rule of the Tendermint paper's Algorithm 1. Returns true if it fired. */
type Rule = (state: TendermintState, out: TendermintEffects) => boolean;

/**
 * Sends a signed message to all replicas. It is persisted first, so that a restarted replica never
 * signs a conflicting message.
 */
function broadcast(state: TendermintState, message: SignedMessage, out: TendermintEffects): void {
  const { round, step, locked, valid, log, config } = state;
  state.messagesToSelf = [...state.messagesToSelf, message];
  const consensus = { round, step, locked, valid, log: [...log, ...state.messagesToSelf] };
  out.persist({ kind: 'signed', consensus });
  if (isByzantine(state)) broadcastAsByzantine(state, message, out);
  else for (const replica of config.replicas) out.send(replica, message);
}

function vote(
  state: TendermintState,
  kind: Vote['kind'],
  value: BlockId | null,
  out: TendermintEffects,
): true {
  const { self: by, round, mempool } = state;
  const [serves = 0] = mempool.keys();
  state.step = kind;
  broadcast(state, { kind, by, height: currentHeightOf(state), round, value, serves }, out);
  return true;
}

export function scheduleTimeout(
  state: TendermintState,
  timer: TendermintTimer,
  out: TendermintEffects,
): true {
  const wait = state.config.timeout + state.round * state.config.timeoutDelta;
  state.scheduledTimeouts = [...state.scheduledTimeouts, timer];
  out.setTimer(timer, wait, wait);
  return true;
}

/**
 * Cancels the round's timeouts. This replaces the paper's checks that the round is still current (Algorithm 1, lines
 * 58, 62, 66).
 */
function cancelTimeouts(state: TendermintState, out: TendermintEffects): void {
  for (const timer of state.scheduledTimeouts) out.cancelTimer(timer);
  state.scheduledTimeouts = [];
}

/** Starts a round. This is `StartRound` in the Tendermint paper (Algorithm 1, lines 11-21). */
function startRound(state: TendermintState, round: number, out: TendermintEffects): true {
  const height = currentHeightOf(state);
  const by = state.self;
  cancelTimeouts(state, out);
  state.round = round;
  state.step = 'propose';
  if (state.config.bug === 'lock-forgotten') state.locked = null;
  if (round > 0) out.note({ kind: 'block-next-round', height, round });
  if (proposerOf(state, height, round) !== by) return scheduleTimeout(state, 'propose', out);
  const block = state.valid?.block ?? buildNextBlock(state, [...state.mempool.values()]);
  const validRound = state.valid?.round ?? -1;
  out.note({ kind: 'block-proposed', height, round, requests: block.requests.length });
  broadcast(state, { kind: 'proposal', by, height, round, block, validRound }, out);
  return true;
}

const hasQuorum = (...question: Parameters<typeof votesFor>): boolean =>
  votesFor(...question).length >= effectiveQuorumSize(question[0]);

/** Starts round 0 once a request is pending or a peer has begun this height (Algorithm 1, line 10). */
const uponWork: Rule = (state, out) =>
  state.round < 0 && state.mempool.size + state.log.length > 0 && startRound(state, 0, out);

/**
 * Prevotes on a proposal (Algorithm 1, lines 22-33). A replica that is locked on one block normally
 * refuses any other. The exception is a block that got 2f + 1 prevotes in the round of the lock, or
 * in a later round.
 */
const uponProposal: Rule = (state, out) => {
  if (state.step !== 'propose') return false;
  const proposal = proposalsIn(state).find(
    ({ round, validRound, block }) =>
      round === state.round &&
      (validRound === -1 ||
        (validRound < round && hasQuorum(state, 'prevote', validRound, block.id))),
  );
  if (!proposal) return false;
  const { block, validRound } = proposal;
  const { locked } = state;
  const isFree = !locked || locked.round <= validRound || locked.block.id === block.id;
  return vote(state, 'prevote', isValidBlock(state, block) && isFree ? block.id : null, out);
};

/** Schedules the prevote timeout after 2f + 1 prevotes for any values (Algorithm 1, lines 34-35). */
const uponAnyPrevotes: Rule = (state, out) =>
  state.step === 'prevote' &&
  !state.scheduledTimeouts.includes('prevote') &&
  countSendersInRound(state, state.round, 'prevote') >= effectiveQuorumSize(state) &&
  scheduleTimeout(state, 'prevote', out);

/** Locks and precommits a proposed block that has 2f + 1 prevotes (Algorithm 1, lines 36-43). */
const uponPrevotesForBlock: Rule = (state, out) => {
  const { round, step } = state;
  if (step === 'propose' || state.valid?.round === round) return false;
  const block = proposalsIn(state).find(
    (proposal) =>
      proposal.round === round &&
      hasQuorum(state, 'prevote', round, proposal.block.id) &&
      isValidBlock(state, proposal.block),
  )?.block;
  if (!block) return false;
  state.valid = { block, round };
  if (step !== 'prevote') return true;
  state.locked = state.valid;
  out.note({
    kind: 'block-locked',
    height: block.height,
    round,
    votes: effectiveQuorumSize(state),
  });
  return vote(state, 'precommit', block.id, out);
};

/**
 * Handles 2f + 1 prevotes for a block that arrive after their round has passed (Algorithm 1, lines
 * 42-43). Other replicas may have seen these prevotes in time and locked on the block, and would
 * then refuse any other. So this replica will propose that block too: it stores it in `state.valid`
 * (the paper's `validValue`).
 */
const uponEarlierPrevotes: Rule = (state) => {
  const proposal = proposalsIn(state).find(
    ({ round, block }) =>
      round < state.round &&
      round > (state.valid?.round ?? -1) &&
      hasQuorum(state, 'prevote', round, block.id) &&
      isValidBlock(state, block),
  );
  if (proposal) state.valid = { block: proposal.block, round: proposal.round };
  return proposal !== undefined;
};

/** Precommits nil after 2f + 1 prevotes for nil (Algorithm 1, lines 44-46). */
const uponPrevotesForNil: Rule = (state, out) =>
  state.step === 'prevote' &&
  hasQuorum(state, 'prevote', state.round, null) &&
  vote(state, 'precommit', null, out);

/** Schedules the precommit timeout after 2f + 1 precommits for any values (Algorithm 1, lines 47-48). */
const uponAnyPrecommits: Rule = (state, out) =>
  !state.scheduledTimeouts.includes('precommit') &&
  countSendersInRound(state, state.round, 'precommit') >= effectiveQuorumSize(state) &&
  scheduleTimeout(state, 'precommit', out);

/** Records a decided block, applies its requests and moves to the next height (Algorithm 1, lines 51-53). */
export function applyDecision(state: TendermintState, decision: DecidedBlock): void {
  const { block } = decision;
  for (const request of block.requests) {
    const reply = state.config.wallets.apply(state.wallets, request, block.height, 0);
    state.replies.set(request.id, { ...reply, answeredBy: [state.self] });
    state.mempool.delete(request.id);
  }
  state.decisions.push(decision);
  Object.assign(state, INITIAL_CONSENSUS_STATE, {
    block,
    log: state.nextHeightMessages,
    nextHeightMessages: [],
    messagesToSelf: [],
  });
}

/** Decides a proposed block that has 2f + 1 precommits in any one round (Algorithm 1, lines 49-54). */
const uponPrecommitsForBlock: Rule = (state, out) => {
  const proposal = proposalsIn(state).find(
    ({ round, block }) =>
      hasQuorum(state, 'precommit', round, block.id) && isValidBlock(state, block),
  );
  if (!proposal) return false;
  const { block, height, round } = proposal;
  const precommits = votesFor(state, 'precommit', round, block.id);
  const decision = { block, proof: [proposal, ...precommits] };
  out.persist({ kind: 'decided', decision });
  out.note({ kind: 'block-decided', height, round, votes: effectiveQuorumSize(state) });
  cancelTimeouts(state, out);
  applyDecision(state, decision);
  for (const { id } of block.requests)
    if (state.awaitingReply.delete(id)) out.respond(id, state.replies.get(id)!);
  return true;
};

/**
 * Skips to a later round once f + 1 replicas have reached it, because at least one of them must be
 * correct (Algorithm 1, lines 55-56).
 */
const uponLaterRound: Rule = (state, out) => {
  const f = maxByzantineReplicas(state.config.replicas.length);
  const later = state.log.findLast(
    ({ round }) => round > state.round && countSendersInRound(state, round) > f,
  );
  return later !== undefined && startRound(state, later.round, out);
};

/**
 * The rules, in order of priority. The Tendermint paper lets them fire in any order. The rules that
 * start timeouts come last, so that no timeout is started for a phase that can already finish.
 */
const RULES: readonly Rule[] = [
  uponPrecommitsForBlock,
  uponWork,
  uponEarlierPrevotes,
  uponLaterRound,
  uponProposal,
  uponPrevotesForBlock,
  uponPrevotesForNil,
  uponAnyPrevotes,
  uponAnyPrecommits,
];

/**
 * Drops the messages of old rounds. This is safe even if one of those rounds decided a block.
 * Enough replicas stay locked on that block, so a later round can only decide the same block again.
 */
function pruneLog(state: TendermintState): void {
  const isNeeded = ({ round }: SignedMessage): boolean =>
    Math.abs(round - state.round) <= 1 || round === state.valid?.round;
  const { log } = state;
  if (log.every(isNeeded)) return;
  const isLatest = ({ by, round }: SignedMessage): boolean =>
    round > state.round && !log.some((other) => other.by === by && other.round > round);
  state.log = log.filter((message) => isNeeded(message) || isLatest(message));
}

/** Runs the `upon` rules of the Tendermint algorithm until none fires. */
export function applyConsensusRules(state: TendermintState, out: TendermintEffects): void {
  while (RULES.some((rule) => rule(state, out)));
  pruneLog(state);
}

/** Handles the propose, prevote and precommit timeouts (Algorithm 1, lines 57-67). */
export function onTimeout(
  state: TendermintState,
  timer: TendermintTimer,
  out: TendermintEffects,
): void {
  if (timer === 'propose' && state.step === 'propose') vote(state, 'prevote', null, out);
  if (timer === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, out);
  if (timer === 'precommit') startRound(state, state.round + 1, out);
}

/**
 * Stores a message if it is for the current block height, or for round 0 of the next height. Ignores duplicates and
 * invalid proposals.
 */
export function storeSignedMessage(state: TendermintState, message: SignedMessage): void {
  const { kind, by, height, round } = message;
  const ahead = height - currentHeightOf(state);
  if (ahead !== 0 && (ahead !== 1 || round !== 0)) return;
  if (by === state.self)
    state.messagesToSelf = state.messagesToSelf.filter((own) => own !== message);
  const list = ahead === 0 ? 'log' : 'nextHeightMessages';
  if (state[list].some((known) => isSameMessage(known, message))) return;
  if (
    kind === 'proposal' &&
    !(by === proposerOf(state, height, round) && hasCorrectBlockHash(message.block))
  )
    return;
  state[list] = [...state[list], message];
}

/** Catches up on decided blocks from the proofs in a `commit` message, without voting at those past heights. */
export function catchUpFromCommits(
  state: TendermintState,
  log: readonly SignedMessage[],
  out: TendermintEffects,
): void {
  for (const message of log) {
    storeSignedMessage(state, message);
    // Check for a decision even if the message is a duplicate. The first copy may have arrived
    // before the replica reached this height, in which case it was stored but not processed.
    if (message.height === currentHeightOf(state)) uponPrecommitsForBlock(state, out);
  }
}
