/**
 * Algorithm 1 of Buchman, Kwon and Milosevic, "The latest gossip on BFT consensus" (arXiv:1807.04938). Comments give
 * its line numbers. Unlike the paper's, a height begins only once a request waits or another replica has begun it.
 */
import type { BlockId } from '../state-machine/blocks.ts';
import { sendConflicting } from './byzantine.ts';
import type { Signed, TendermintTimer, Vote } from './messages.ts';
import {
  blockOf,
  heightOf,
  isByzantine,
  isSameMessage,
  isSealed,
  isValid,
  proposalsIn,
  proposerOf,
  quorumOf,
  sendersIn,
  toleratedOf,
  votesFor,
} from './state.ts';
import type { Consensus, DecidedBlock, TendermintOut, TendermintState } from './state.ts';

/** Lines 3 to 9. */
export const NEW_HEIGHT: Readonly<Consensus> = {
  round: -1,
  step: 'propose',
  locked: null,
  valid: null,
  log: [],
};

/** An upon rule. Returns true if it fired. */
type Rule = (state: TendermintState, out: TendermintOut) => boolean;

/**
 * The message is on disk before it leaves, so a restarted replica never signs a second one in its place. It reaches
 * the sender's own log like any other, and so does not count before that.
 */
function broadcast(state: TendermintState, message: Signed, out: TendermintOut): void {
  const { round, step, locked, valid, log, config } = state;
  state.pending = [...state.pending, message];
  const consensus = { round, step, locked, valid, log: [...log, ...state.pending] };
  out.persist({ kind: 'signed', consensus });
  if (isByzantine(state)) sendConflicting(state, message, out);
  else for (const replica of config.replicas) out.send(replica, message);
}

function vote(
  state: TendermintState,
  kind: Vote['kind'],
  value: BlockId | null,
  out: TendermintOut,
): true {
  const { self: by, round, mempool } = state;
  const [serves = 0] = mempool.keys();
  state.step = kind;
  broadcast(state, { kind, by, height: heightOf(state), round, value, serves }, out);
  return true;
}

export function schedule(state: TendermintState, timer: TendermintTimer, out: TendermintOut): true {
  const wait = state.config.timeout + state.round * state.config.timeoutDelta;
  state.scheduled = [...state.scheduled, timer];
  out.setTimer(timer, wait, wait);
  return true;
}

/** Stands for the checks of height and round in lines 58, 62 and 66. */
function cancelTimeouts(state: TendermintState, out: TendermintOut): void {
  for (const timer of state.scheduled) out.cancelTimer(timer);
  state.scheduled = [];
}

/** Lines 11 to 21. */
function startRound(state: TendermintState, round: number, out: TendermintOut): true {
  const [height, by] = [heightOf(state), state.self];
  cancelTimeouts(state, out);
  state.round = round;
  state.step = 'propose';
  if (state.config.bug === 'lock-forgotten') state.locked = null;
  if (round > 0) out.note({ kind: 'block-next-round', height, round });
  if (proposerOf(state, height, round) !== by) return schedule(state, 'propose', out);
  const block = state.valid?.block ?? blockOf(state, [...state.mempool.values()]);
  const validRound = state.valid?.round ?? -1;
  out.note({ kind: 'block-proposed', height, round, requests: block.requests.length });
  broadcast(state, { kind: 'proposal', by, height, round, block, validRound }, out);
  return true;
}

const hasQuorum = (...question: Parameters<typeof votesFor>): boolean =>
  votesFor(...question).length >= quorumOf(question[0]);

/** Line 10. */
const uponWork: Rule = (state, out) =>
  state.round < 0 && state.mempool.size + state.log.length > 0 && startRound(state, 0, out);

/**
 * Lines 22 to 33. A locked replica prevotes for another block only if 2f + 1 prevoted for that in the round of its
 * lock or later.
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
  return vote(state, 'prevote', isValid(state, block) && isFree ? block.id : null, out);
};

/** Lines 34 and 35. */
const uponAnyPrevotes: Rule = (state, out) =>
  state.step === 'prevote' &&
  !state.scheduled.includes('prevote') &&
  sendersIn(state, state.round, 'prevote') >= quorumOf(state) &&
  schedule(state, 'prevote', out);

/** Lines 36 to 43. */
const uponPrevotesForBlock: Rule = (state, out) => {
  const { round, step } = state;
  if (step === 'propose' || state.valid?.round === round) return false;
  const block = proposalsIn(state).find(
    (one) =>
      one.round === round &&
      hasQuorum(state, 'prevote', round, one.block.id) &&
      isValid(state, one.block),
  )?.block;
  if (!block) return false;
  state.valid = { block, round };
  if (step !== 'prevote') return true;
  state.locked = state.valid;
  out.note({ kind: 'block-locked', height: block.height, round, votes: quorumOf(state) });
  return vote(state, 'precommit', block.id, out);
};

/**
 * Lines 42 and 43 for a round that is over. The paper's gossip delivers these prevotes before the round ends. Here they
 * may come a heartbeat later, and until a proposer knows them, the replicas that they locked refuse its blocks.
 */
const uponEarlierPrevotes: Rule = (state) => {
  const proposal = proposalsIn(state).find(
    ({ round, block }) =>
      round < state.round &&
      round > (state.valid?.round ?? -1) &&
      hasQuorum(state, 'prevote', round, block.id) &&
      isValid(state, block),
  );
  if (proposal) state.valid = { block: proposal.block, round: proposal.round };
  return proposal !== undefined;
};

/** Lines 44 to 46. */
const uponPrevotesForNil: Rule = (state, out) =>
  state.step === 'prevote' &&
  hasQuorum(state, 'prevote', state.round, null) &&
  vote(state, 'precommit', null, out);

/** Lines 47 and 48. */
const uponAnyPrecommits: Rule = (state, out) =>
  !state.scheduled.includes('precommit') &&
  sendersIn(state, state.round, 'precommit') >= quorumOf(state) &&
  schedule(state, 'precommit', out);

/** Lines 51 to 53, and the block's requests take effect. */
export function applyDecision(state: TendermintState, decision: DecidedBlock): void {
  const { block } = decision;
  for (const request of block.requests) {
    const reply = state.config.wallets.apply(state.wallets, request, block.height, 0);
    state.replies.set(request.id, { ...reply, answeredBy: [state.self] });
    state.mempool.delete(request.id);
  }
  state.decisions.push(decision);
  Object.assign(state, NEW_HEIGHT, { block, log: state.early, early: [], pending: [] });
}

/** Lines 49 to 54: in any round. */
const uponPrecommitsForBlock: Rule = (state, out) => {
  const proposal = proposalsIn(state).find(
    ({ round, block }) => hasQuorum(state, 'precommit', round, block.id) && isValid(state, block),
  );
  if (!proposal) return false;
  const { block, height, round } = proposal;
  const precommits = votesFor(state, 'precommit', round, block.id);
  const decision = { block, proof: [proposal, ...precommits] };
  out.persist({ kind: 'decided', decision });
  out.note({ kind: 'block-decided', height, round, votes: quorumOf(state) });
  cancelTimeouts(state, out);
  applyDecision(state, decision);
  for (const { id } of block.requests)
    if (state.asked.delete(id)) out.respond(id, state.replies.get(id)!);
  return true;
};

/** Lines 55 and 56: of f + 1 replicas in a later round, at least one is correct. */
const uponLaterRound: Rule = (state, out) => {
  const f = toleratedOf(state.config.replicas.length);
  const later = state.log.findLast(
    ({ round }) => round > state.round && sendersIn(state, round) > f,
  );
  return later !== undefined && startRound(state, later.round, out);
};

/** The paper allows any order. This one schedules no timeout for a step that is already over. */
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
 * Keeps the log from growing with the rounds. What remains lets a peer follow: the previous round shows why this one
 * began, the valid block's round opens locks, and each sender's latest round counts for line 55. A block whose
 * precommits are dropped is locked, so a later round decides it.
 */
function pruneLog(state: TendermintState): void {
  const isNeeded = ({ round }: Signed): boolean =>
    Math.abs(round - state.round) <= 1 || round === state.valid?.round;
  const { log } = state;
  if (log.every(isNeeded)) return;
  const isLatest = ({ by, round }: Signed): boolean =>
    round > state.round && !log.some((other) => other.by === by && other.round > round);
  state.log = log.filter((message) => isNeeded(message) || isLatest(message));
}

export function applyRules(state: TendermintState, out: TendermintOut): void {
  while (RULES.some((rule) => rule(state, out)));
  pruneLog(state);
}

/** Lines 57 to 67. */
export function onTimeout(
  state: TendermintState,
  timer: TendermintTimer,
  out: TendermintOut,
): void {
  if (timer === 'propose' && state.step === 'propose') vote(state, 'prevote', null, out);
  if (timer === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, out);
  if (timer === 'precommit') startRound(state, state.round + 1, out);
}

/** Adds a message to the log, unless it is known, of another height, or a proposal that is out of turn or forged. */
export function logMessage(state: TendermintState, message: Signed): void {
  const { kind, by, height, round } = message;
  const ahead = height - heightOf(state);
  if (ahead !== 0 && (ahead !== 1 || round !== 0)) return;
  if (by === state.self) state.pending = state.pending.filter((own) => own !== message);
  const list = ahead === 0 ? 'log' : 'early';
  if (state[list].some((known) => isSameMessage(known, message))) return;
  if (kind === 'proposal' && !(by === proposerOf(state, height, round) && isSealed(message.block)))
    return;
  state[list] = [...state[list], message];
}

/** Decides the blocks that a `commit` proves, without voting at heights that are over. */
export function catchUp(state: TendermintState, log: readonly Signed[], out: TendermintOut): void {
  for (const message of log) {
    logMessage(state, message);
    // Also after a known message: the whole proof may have come early.
    if (message.height === heightOf(state)) uponPrecommitsForBlock(state, out);
  }
}
