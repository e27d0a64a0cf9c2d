/**
 * Implements Raft's leader election (§5.2 of the paper), with PreVote (section 9.6 of Ongaro's
 * dissertation) and CheckQuorum (section 6.2).
 */
import type { ReplicaId } from '../../model.ts';
import { lastIndex, termAt } from './log.ts';
import type { RaftMessage, RaftNote } from './messages.ts';
import { advanceReads } from './reads.ts';
import {
  advanceCommit,
  appendToLog,
  confirmHeartbeatRounds,
  startHeartbeatRound,
} from './replicate.ts';
import { learnLeader, onProbeReply } from './requests.ts';
import { adoptTerm, forgetLeader, resetElectionTimer, stepDown } from './roles.ts';
import {
  FOLLOWER_ROLE,
  hasMajorityOfVotes,
  tallyVoters,
  isCandidateLogUpToDate,
  persistVote,
} from './state.ts';
import type { RaftContext, LeaderState, RaftState } from './state.ts';

type Message<K extends RaftMessage['kind']> = Extract<RaftMessage, { kind: K }>;
type RefusedWhy = Extract<RaftNote, { kind: 'refused-vote' }>['why'];

export function onElectionTimeout(state: RaftState, context: RaftContext): void {
  if (state.role.kind === 'leader') {
    stepDown(state, state.role, context, 'lost-majority');
    return;
  }
  forgetLeader(state, context);
  if (!mayCampaign(state)) resetElectionTimer(context);
  else if (context.config.preVote) becomePreCandidate(state, context);
  else becomeCandidate(state, context);
}

/**
 * Returns true if this replica may start an election. Every voter may do so, and so may a removed
 * voter until its removal commits. The removed voter may be the only replica with the newest log
 * entry (its removal), and thus the only one that can win (dissertation 4.2.2, Figure 4.6).
 */
const mayCampaign = ({ self, configuration, commitIndex }: RaftState): boolean =>
  configuration.index > commitIndex || configuration.groups.some((group) => group.includes(self));

/** Starts a pre-vote: checks that an election could be won before incrementing the term. */
function becomePreCandidate(state: RaftState, context: RaftContext): void {
  const { out } = context;
  const votes = new Set([state.self]);
  state.role = { kind: 'pre-candidate', votes };
  out.note({ kind: 'became-pre-candidate', term: state.term });
  resetElectionTimer(context);
  if (hasMajorityOfVotes(state, votes)) {
    becomeCandidate(state, context);
    return;
  }
  const lastLogIndex = lastIndex(state.log);
  const lastLogTerm = termAt(state.log, lastLogIndex);
  for (const to of state.members) {
    if (to === state.self) continue;
    const term = state.term + 1;
    out.send(to, { kind: 'pre-vote', term, lastLogIndex, lastLogTerm, round: 0, serves: 0 });
  }
}

export function becomeCandidate(state: RaftState, context: RaftContext, isTransfer = false): void {
  const { out } = context;
  state.term++;
  state.votedFor = state.self;
  const votes = new Set([state.self]);
  state.role = { kind: 'candidate', votes };
  out.note({ kind: 'became-candidate', term: state.term });
  persistVote(state, context);
  resetElectionTimer(context);
  if (hasMajorityOfVotes(state, votes)) {
    becomeLeader(state, context, votes);
    return;
  }
  const lastLogIndex = lastIndex(state.log);
  const lastLogTerm = termAt(state.log, lastLogIndex);
  for (const to of state.members) {
    if (to === state.self) continue;
    const request = { kind: 'request-vote', term: state.term, lastLogIndex, lastLogTerm } as const;
    out.send(to, isTransfer ? { ...request, transfer: true } : request);
  }
}

export function becomeLeader(
  state: RaftState,
  context: RaftContext,
  votes: ReadonlySet<ReplicaId>,
  how: { readonly promoted?: true } = {},
): void {
  const { config, now, out } = context;
  const next = lastIndex(state.log) + 1;
  // `round`, `confirmed` and `acked` hold ids of heartbeat rounds. A round's id is its send time,
  // so they all start at `now`.
  const lead: LeaderState = {
    kind: 'leader',
    progress: state.members.map(() => ({ match: 0, next, probing: false, acked: now })),
    round: now,
    confirmed: now,
    reads: [],
    newest: [],
    syncingSince: null,
    writes: new Map(),
    transfer: null,
  };
  state.role = lead;
  const { have, of } = tallyVoters(state, (id) => votes.has(id));
  const some = of < state.members.length && { of };
  out.note({ kind: 'became-leader', term: state.term, votes: have, ...some, ...how });
  out.setTimer('heartbeat', config.heartbeat, config.heartbeat);
  if (config.checkQuorum) {
    out.setTimer('election', config.electionTimeoutMax, config.electionTimeoutMax);
  } else {
    out.cancelTimer('election');
  }
  // §8: a no-op at the start of the term lets the leader learn which entries are committed.
  appendToLog(state, lead, context, { term: state.term, kind: 'no-op' });
  startHeartbeatRound(state, lead, context);
  advanceCommit(state, lead, context);
  learnLeader(state, context, state.self);
  advanceReads(state, lead, context);
}

export function onHeartbeatTimeout(state: RaftState, context: RaftContext): void {
  const { config, out } = context;
  if (state.role.kind !== 'leader') return;
  startHeartbeatRound(state, state.role, context);
  // A heartbeat round is confirmed once a majority has acknowledged it. A sole voter is a majority
  // by itself, so try to confirm the round without waiting for replies.
  confirmHeartbeatRounds(state, state.role, context);
  out.setTimer('heartbeat', config.heartbeat, config.heartbeat);
}

/** Grants one vote per term, to the first candidate whose log is at least as up to date (§5.2, §5.4.1). */
export function onRequestVote(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: Message<'request-vote'>,
): void {
  const { config, out } = context;
  // A replica that recently heard from a leader refuses to vote. Leader leases depend on this rule,
  // because it stops a new leader from being elected while a lease is valid.
  const isSticky = config.stickyLeader && config.checkQuorum && message.term > state.term;
  const isLoyalToLeader =
    !message.transfer && (config.lease > 0 || isSticky) && hearsLeader(state, context);
  if (message.term > state.term && !isLoyalToLeader) adoptTerm(state, context, message.term);
  const why = isLoyalToLeader ? 'hears-leader' : whyNoVote(state, from, message);
  if (why) {
    out.note({ kind: 'refused-vote', term: message.term, to: from, why });
  } else {
    state.role = FOLLOWER_ROLE;
    state.votedFor = from;
    out.note({ kind: 'granted-vote', term: state.term, to: from });
    persistVote(state, context);
    resetElectionTimer(context);
  }
  out.send(from, { kind: 'request-vote-reply', term: state.term, granted: !why });
}

function whyNoVote(
  state: RaftState,
  from: ReplicaId,
  { term, lastLogIndex, lastLogTerm }: Message<'request-vote'>,
): RefusedWhy | null {
  if (term < state.term) return 'old-term';
  if (state.votedFor !== null && state.votedFor !== from) return 'already-voted';
  return isCandidateLogUpToDate(state, lastLogIndex, lastLogTerm) ? null : 'log-behind';
}

export function onRequestVoteReply(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  { term, granted }: Message<'request-vote-reply'>,
): void {
  if (term > state.term) {
    adoptTerm(state, context, term);
    return;
  }
  if (state.role.kind !== 'candidate' || term !== state.term || !granted) return;
  const { votes } = state.role;
  votes.add(from);
  if (hasMajorityOfVotes(state, votes)) becomeLeader(state, context, votes);
}

/**
 * Returns true if this replica is the leader or has recently heard from a leader (dissertation
 * 4.2.3).
 *
 * A follower that has since forgotten who the leader is normally returns false. With leases on, it
 * still returns true, because the lease relies on followers not voting for anyone else soon after
 * they heard from the leader.
 */
function hearsLeader({ role, leader, heardAt }: RaftState, { config, now }: RaftContext): boolean {
  const since = now - heardAt;
  // If the clock was set back, `heardAt` is in the future and must not count as recent.
  const recently = since >= 0 && since < config.electionTimeoutMin;
  return role.kind === 'leader' || (recently && (leader !== null || config.lease > 0));
}

/**
 * Tells the sender whether this replica would vote for it. The answer is not binding, and changes
 * no state.
 */
export function onPreVote(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  { term, lastLogIndex, lastLogTerm, round, serves }: Message<'pre-vote'>,
): void {
  const { out } = context;
  let why: RefusedWhy | null = null;
  if (term <= state.term) why = 'old-term';
  else if (hearsLeader(state, context)) why = 'hears-leader';
  else if (!isCandidateLogUpToDate(state, lastLogIndex, lastLogTerm)) why = 'log-behind';
  if (why && round === 0) out.note({ kind: 'refused-vote', term, to: from, why });
  out.send(from, {
    kind: 'pre-vote-reply',
    term: why ? state.term : term,
    granted: !why,
    round,
    serves,
  });
}

export function onPreVoteReply(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  { term, granted, round }: Message<'pre-vote-reply'>,
): void {
  if (!granted && term > state.term) adoptTerm(state, context, term);
  if (round > 0) {
    onProbeReply(state, context, from, round);
    return;
  }
  if (state.role.kind !== 'pre-candidate' || !granted || term !== state.term + 1) return;
  state.role.votes.add(from);
  if (hasMajorityOfVotes(state, state.role.votes)) becomeCandidate(state, context);
}
