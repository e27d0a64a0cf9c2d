/**
 * Handles client requests in Raft (§8). The leader serves a request itself. A follower forwards the
 * request to its leader, and relays the reply. A replica that knows no leader holds the request for
 * a short time, while it probes which peers it can reach. If no leader appears, it refuses the
 * request.
 */
import type { OperationId, ReplicaId, Reply, Request } from '../../model.ts';
import { lastIndex, termAt } from './log.ts';
import { beginRead } from './reads.ts';
import {
  advanceCommit,
  appendToLog,
  replyForDuplicate,
  replicateToFollowers,
} from './replicate.ts';
import {
  abandonForwardedRequests,
  sendReplyToOrigin,
  forgetLeader,
  markAnsweredBySelf,
} from './roles.ts';
import { tallyVoters } from './state.ts';
import type { RaftContext, LeaderState, RaftState } from './state.ts';

/**
 * Returns true if the request is a read that any replica may answer from its own, possibly stale,
 * state.
 */
export const isLocalRead = ({ config }: RaftContext, { op, linearizable }: Request): boolean =>
  config.reads === 'local' && op.f === 'read' && !linearizable;

export function handleClientRequest(
  state: RaftState,
  context: RaftContext,
  request: Request,
): void {
  const { leader, role } = state;
  if (isLocalRead(context, request)) {
    context.out.note({ kind: 'local-read', id: request.id, index: state.lastApplied });
    const reply = context.machine.read(state.machine, request.op);
    context.out.respond(request.id, markAnsweredBySelf(state, reply));
  } else if (role.kind === 'leader') {
    serve(state, role, context, request, state.self);
  } else if (leader !== null) {
    state.forwarded.set(request.id, { request, to: leader });
    context.out.note({ kind: 'forwarded', id: request.id, to: leader });
    context.out.send(leader, { kind: 'forward', request });
  } else {
    hold(state, context, request);
  }
}

function serve(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  request: Request,
  origin: ReplicaId,
): void {
  if (request.op.f === 'read') {
    beginRead(state, lead, context, request, origin);
    return;
  }
  const known = replyForDuplicate(state, context, request);
  if (known) {
    sendReplyToOrigin(state, context, origin, request.id, markAnsweredBySelf(state, known));
    return;
  }
  const appended = lead.writes.has(request.id);
  lead.writes.set(request.id, origin);
  // A retry of an operation already in the log is not appended again. It only changes where the reply goes.
  if (appended && context.config.bug !== 'no-dedupe') return;
  appendToLog(state, lead, context, { term: state.term, kind: 'command', request });
  replicateToFollowers(state, lead, context, request.id);
  advanceCommit(state, lead, context);
}

function hold(state: RaftState, context: RaftContext, request: Request): void {
  const { config, now, out } = context;
  state.held.set(request.id, { request, until: now + config.leaderSearchTimeout });
  if (state.held.size === 1)
    out.setTimer('gather', config.leaderSearchTimeout, config.leaderSearchTimeout);
  const open = state.asking.round > 0 && now - state.asking.at < config.leaderSearchTimeout;
  if (!open) probePeers(state, context, request.id);
}

/**
 * Finds out which members are reachable, by sending them pre-vote requests. The probe never starts
 * an election, because an election without a randomized delay could split the vote (§5.2).
 */
function probePeers(state: RaftState, context: RaftContext, serves: OperationId): void {
  const round = state.asking.round + 1;
  state.asking = { round, at: context.now, answers: new Set([state.self]) };
  noteGathering(state, context);
  const lastLogIndex = lastIndex(state.log);
  const lastLogTerm = termAt(state.log, lastLogIndex);
  for (const to of state.members) {
    if (to === state.self) continue;
    context.out.send(to, {
      kind: 'pre-vote',
      term: state.term + 1,
      lastLogIndex,
      lastLogTerm,
      round,
      serves,
    });
  }
}

/**
 * Counts the voters that answered this replica's latest probe, along with the total and the
 * majority needed.
 */
export const countReachableVoters = (state: RaftState): NonNullable<Reply['gathered']> =>
  tallyVoters(state, (id) => state.asking.answers.has(id));

function noteGathering(state: RaftState, { out }: RaftContext): void {
  out.note({ kind: 'gathering', ...countReachableVoters(state) });
}

/**
 * Records that replica `from` is reachable, because it answered this replica's probe. The probe is
 * a pre-vote request, and a refusal counts as an answer too.
 */
export function onProbeReply(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  round: number,
): void {
  if (round !== state.asking.round || state.held.size === 0) return;
  state.asking.answers.add(from);
  noteGathering(state, context);
}

/** Refuses requests that have waited too long for a leader. They were never forwarded, so they definitely failed. */
export function onLeaderSearchTimeout(state: RaftState, { config, now, out }: RaftContext): void {
  let next = Infinity;
  for (const [id, { until }] of state.held) {
    if (until > now) {
      next = Math.min(next, until);
      continue;
    }
    state.held.delete(id);
    out.note({ kind: 'refused', id, why: 'no-leader' });
    out.respond(id, {
      outcome: 'failed',
      why: 'no-leader',
      answeredBy: [],
      gathered: countReachableVoters(state),
    });
  }
  const wait = Math.min(next - now, config.leaderSearchTimeout);
  if (state.held.size > 0) out.setTimer('gather', wait, wait);
}

/** Records which replica is the leader, and retries the requests that were waiting for a leader. */
export function learnLeader(state: RaftState, context: RaftContext, leader: ReplicaId): void {
  if (state.leader === leader) return;
  forgetLeader(state, context);
  abandonForwardedRequests(state, context, leader);
  state.leader = leader;
  if (state.held.size === 0) return;
  context.out.cancelTimer('gather');
  const held = [...state.held.values()];
  state.held.clear();
  for (const { request } of held) handleClientRequest(state, context, request);
}

export function onForward(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  request: Request,
): void {
  if (state.role.kind === 'leader') serve(state, state.role, context, request, from);
  else context.out.send(from, { kind: 'not-leader', id: request.id });
}

export function onForwardReply(
  state: RaftState,
  { out }: RaftContext,
  id: OperationId,
  reply: Reply,
): void {
  if (state.forwarded.delete(id)) out.respond(id, reply);
}

/** Retries a forwarded request whose receiver was not the leader and did nothing with it. */
export function onNotLeader(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  id: OperationId,
): void {
  const pending = state.forwarded.get(id);
  if (pending?.to !== from) return;
  state.forwarded.delete(id);
  if (state.leader === from) state.leader = null;
  handleClientRequest(state, context, pending.request);
}
