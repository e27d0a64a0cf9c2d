/**
 * Implements leadership transfer (dissertation 3.10). The leader stops taking requests, brings its
 * successor up to date, and sends the successor TimeoutNow.
 *
 * The leader then steps down at once. TimeoutNow lets the successor be elected before the old
 * leader's lease expires, so the old leader must stop serving reads under that lease.
 */
import type { ReplicaInput, ReplicaId, Request } from '../../model.ts';
import { becomeCandidate } from './election.ts';
import { lastIndex } from './log.ts';
import { isCaughtUp, isSameMemberSet } from './membership.ts';
import { startHeartbeatRound } from './replicate.ts';
import { learnLeader } from './requests.ts';
import { forgetLeader, stepDown } from './roles.ts';
import type {
  LeaderState,
  RaftContext,
  RaftState,
  RaftTypes,
  LeadershipTransfer,
} from './state.ts';

/**
 * Starts transferring leadership to replica `to`. `members`, if given, becomes the new set of voters. Otherwise, if
 * `to` is not a voter yet, it takes the old leader's place among the voters.
 */
export function beginLeadershipTransfer(
  state: RaftState,
  context: RaftContext,
  { to, members: given, order }: Extract<ReplicaInput<RaftTypes>, { kind: 'transfer' }>,
): void {
  const { role: lead, self } = state;
  if (lead.kind !== 'leader' || to === self || lead.transfer?.phase === 'draining') return;
  const voters = state.configuration.groups.at(-1)!;
  const swapped = [...voters.filter((id) => id !== self), to].toSorted((a, b) => a - b);
  const members = given ?? (voters.includes(to) ? voters : swapped);
  const until = context.now + context.config.electionTimeoutMax;
  context.out.note({ kind: 'transfer', step: 'began', to });
  startHeartbeatRound(state, lead, context);
  lead.transfer = { to, members, order, round: lead.round, phase: 'checking', until };
}

export function abortLeadershipTransfer(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
): void {
  if (!lead.transfer) return;
  const { to } = lead.transfer;
  lead.transfer = null;
  context.out.note({ kind: 'transfer', step: 'aborted', to });
  // Call `learnLeader` to serve the requests that were queued during the transfer. It does nothing
  // if the leader is unchanged, so clear `leader` first.
  state.leader = null;
  learnLeader(state, context, state.self);
}

/** Returns the leadership transfer, advanced to its next phase if its current phase is complete. */
function advanced(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  transfer: LeadershipTransfer,
): LeadershipTransfer {
  const { to, members, order, round, phase } = transfer;
  const { groups, index } = state.configuration;
  const isInForce = groups.length === 1 && isSameMemberSet(groups[0]!, members);
  if (phase === 'checking') {
    // Wait until the next leader and any new voters have caught up. Adding an unreachable voter could stall the
    // cluster.
    const needed = members.filter((id) => id === to || !groups.at(-1)!.includes(id));
    const isReady = (id: ReplicaId): boolean =>
      lead.progress[id]!.acked >= round && isCaughtUp(state, lead, id);
    if (!needed.every(isReady)) return transfer;
    state.wanted = { members, order };
    return advanced(state, lead, context, { ...transfer, phase: 'voters', until: Infinity });
  }
  if (phase === 'draining' || !isInForce || index > state.commitIndex) return transfer;
  return { ...transfer, phase: 'draining', until: context.now + context.config.electionTimeoutMax };
}

/** On the leader, moves a leadership transfer forward if it can. */
export function advanceLeadershipTransfer(state: RaftState, context: RaftContext): void {
  const { role: lead, wanted } = state;
  if (lead.kind !== 'leader' || !lead.transfer) return;
  const { to, order, until } = lead.transfer;
  const isOverruled = Math.max(wanted?.order ?? 0, state.configuration.order) > order;
  if (isOverruled || context.now > until) return abortLeadershipTransfer(state, lead, context);
  lead.transfer = advanced(state, lead, context, lead.transfer);
  const last = lastIndex(state.log);
  const isDrained = state.commitIndex === last && lead.reads.length === 0;
  if (lead.transfer.phase !== 'draining' || !isDrained || lead.progress[to]!.match < last) return;
  context.out.send(to, { kind: 'timeout-now', term: state.term });
  stepDown(state, lead, context, 'transfer');
}

/**
 * Returns true if this replica is a leader whose leadership transfer is waiting for pending
 * requests to finish.
 */
export const isDrainingForTransfer = ({ role }: RaftState): boolean =>
  role.kind === 'leader' && role.transfer?.phase === 'draining';

/**
 * Holds a client's request for the next leader. The request may wait as long as a leadership
 * transfer and one election take.
 */
export function holdForSuccessor(
  { held }: RaftState,
  { config, now, out }: RaftContext,
  request: Request,
): void {
  held.set(request.id, { request, until: now + 2 * config.electionTimeoutMax });
  if (held.size === 1)
    out.setTimer('gather', config.leaderSearchTimeout, config.leaderSearchTimeout);
}

/**
 * Keeps this replica's forwarded requests pending during a leadership transfer, although the leader
 * changes. The old leader will still answer each request or send it back.
 */
export function keepForwardedRequestsPending({ forwarded }: RaftState): void {
  for (const [id, pending] of forwarded) forwarded.set(id, { ...pending, outlastsLeader: true });
}

export function onTimeoutNow(state: RaftState, context: RaftContext, term: number): void {
  if (term !== state.term || state.role.kind === 'leader') return;
  keepForwardedRequestsPending(state);
  forgetLeader(state, context);
  becomeCandidate(state, context, true);
}
