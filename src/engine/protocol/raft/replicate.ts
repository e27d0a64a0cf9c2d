/**
 * The leader's side of log replication: sending entries and heartbeats, finding what a majority has
 * acknowledged, and advancing the commit index. This file also applies committed entries to the
 * state machine, which every replica does.
 */

import type { OperationId, ReplicaId, Reply, Request } from '../../model.ts';
import { appendEntry, entriesFrom, entryAt, lastIndex, termAt } from './log.ts';
import type { RaftEntry } from './log.ts';
import { sendReplyToOrigin, markAnsweredBySelf } from './roles.ts';
import { majoritySizeOf } from './state.ts';
import type { RaftContext, LeaderState, ReplicationProgress, RaftState } from './state.ts';
import { majorityThreshold } from '../../quorum.ts';

export function firstOperationIdIn(entries: readonly RaftEntry[]): OperationId {
  for (const entry of entries) if (entry.kind === 'command') return entry.request.id;
  return 0;
}

/**
 * Returns true while a slow fsync blocks the leader from sending, as in etcd. Syncs that are
 * shorter than the heartbeat interval are ignored.
 */
const isStalled = ({ syncingSince }: LeaderState, { config, now }: RaftContext): boolean =>
  config.diskStallsLeader && syncingSince !== null && now - syncingSince > config.heartbeat;

/** Returns the highest log index that may be sent to a replica now. */
export const highestSendableIndex = ({ log }: RaftState, { pace }: ReplicationProgress): number =>
  pace ? pace.upTo : lastIndex(log);

export function sendAppend(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  to: ReplicaId,
  serves: OperationId = 0,
): void {
  if (isStalled(lead, context)) return;
  const progress = lead.progress[to]!;
  const due = highestSendableIndex(state, progress) - progress.next + 1;
  const isCompacted = progress.next <= state.log.first;
  if (isCompacted && (due > 0 || !progress.pace)) {
    context.extension?.sendSnapshot(state, lead, context, to);
    return;
  }
  // `isCompacted` can be true here only for a learner that gets the log in batches and has no batch
  // due. The message is then just a heartbeat. The entry before `next` may no longer be in the log,
  // so refer to index 0, where all logs match.
  const prevLogIndex = isCompacted ? 0 : progress.next - 1;
  const keepsUp = due > 0 && lead.newest.length > 0 && progress.next === lastIndex(state.log);
  const entries = keepsUp
    ? lead.newest
    : entriesFrom(state.log, progress.next, Math.min(context.config.maxEntries, due));
  context.out.send(to, {
    kind: 'append-entries',
    term: state.term,
    prevLogIndex,
    prevLogTerm: isCompacted ? 0 : termAt(state.log, prevLogIndex),
    entries,
    leaderCommit: state.commitIndex,
    round: lead.round,
    serves: serves || firstOperationIdIn(entries),
  });
  if (!progress.probing) progress.next += entries.length;
}

/**
 * Starts a heartbeat round. A majority's acknowledgement proves that this replica was still the leader when the round
 * began.
 */
export function startHeartbeatRound(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  serves?: OperationId,
): void {
  lead.round = Math.max(lead.round + 1, context.now);
  lead.progress[state.self]!.acked = lead.round;
  for (const to of state.members) {
    if (to !== state.self) sendAppend(state, lead, context, to, serves);
  }
}

export function replicateToFollowers(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  serves?: OperationId,
): void {
  for (const to of state.members) {
    if (to === state.self) continue;
    const { probing, pace } = lead.progress[to]!;
    if (!probing && !pace) sendAppend(state, lead, context, to, serves);
  }
}

/** Appends to the leader's log, writing to disk in parallel with replication (dissertation 10.2.1). */
export function appendToLog(
  state: RaftState,
  lead: LeaderState,
  { config, now, out }: RaftContext,
  entry: RaftEntry,
): void {
  appendEntry(state.log, entry);
  const index = lastIndex(state.log);
  lead.newest = [entry];
  const onDisk = out.persistMeanwhile({ kind: 'entries', from: index, entries: lead.newest });
  lead.syncingSince = onDisk ? null : (lead.syncingSince ?? now);
  if (onDisk || config.bug === 'leader-counts-before-sync')
    lead.progress[state.self]!.match = index;
  if (entry.kind === 'configuration') {
    const { members, next } = entry;
    out.note({ kind: 'changed-members', index, members: next ?? members, joint: Boolean(next) });
  } else {
    out.note({ kind: 'appended', index, id: entry.kind === 'command' ? entry.request.id : 0 });
  }
}

const matchOf = (progress: ReplicationProgress): number => progress.match;
const ackedOf = (progress: ReplicationProgress): number => progress.acked;

/**
 * Returns the highest value that a majority of voters has reached. `valueOf` gives each voter's
 * value, which is a match index or a heartbeat round. The result is never lower than `known`.
 * During joint consensus, both groups of voters need a majority.
 */
function reachedByMajority(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  valueOf: (progress: ReplicationProgress) => number,
  known: number,
): number {
  const { groups } = state.configuration;
  const reached = reachedIn(groups[0]!, lead, context, valueOf, known);
  return groups.length === 1
    ? reached
    : Math.min(reached, reachedIn(groups[1]!, lead, context, valueOf, known));
}

function reachedIn(
  group: readonly ReplicaId[],
  lead: LeaderState,
  { config, now }: RaftContext,
  valueOf: (progress: ReplicationProgress) => number,
  known: number,
): number {
  let need = majoritySizeOf(group);
  if (config.bug === 'majority-of-reachable') {
    const reachable = countFrom(now - config.electionTimeoutMax, group, lead, ackedOf);
    need = majorityThreshold(reachable);
  }
  // Return early if no majority has advanced past `known`, because the result cannot have changed.
  // This is the case for most replies.
  if (countFrom(known + 1, group, lead, valueOf) < need) return known;
  let best = known;
  for (const id of group) {
    const value = valueOf(lead.progress[id]!);
    if (value > best && countFrom(value, group, lead, valueOf) >= need) best = value;
  }
  return best;
}

/**
 * Counts the members of `group` whose progress is at least `value`. A leader that is being removed is not in the group,
 * so it does not count (dissertation 4.2.2).
 */
function countFrom(
  value: number,
  group: readonly ReplicaId[],
  lead: LeaderState,
  valueOf: (progress: ReplicationProgress) => number,
): number {
  let count = 0;
  for (const id of group) if (valueOf(lead.progress[id]!) >= value) count++;
  return count;
}

/** Records the newest heartbeat round that a majority has acknowledged, and restarts the CheckQuorum timer. */
export function confirmHeartbeatRounds(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
): void {
  const { config, now, out } = context;
  const round = reachedByMajority(state, lead, context, ackedOf, lead.confirmed);
  if (round <= lead.confirmed) return;
  lead.confirmed = round;
  if (!config.checkQuorum) return;
  // The leader steps down if no majority acknowledges a heartbeat within `limit`. Count that time
  // from `round`, which is when the acknowledged heartbeat was sent. Counting from the replies
  // would let network delay extend the leadership.
  const limit = config.electionTimeoutMax;
  // Wait at most twice the limit. If the clock was set back, `round` is in the future, and the
  // leader would otherwise step down far too late.
  const left = Math.min(2 * limit, Math.max(1, round + limit - now));
  out.setTimer('election', left, left);
}

export function advanceCommit(state: RaftState, lead: LeaderState, context: RaftContext): void {
  const index = reachedByMajority(state, lead, context, matchOf, state.commitIndex);
  if (index <= state.commitIndex) return;
  // Only an entry from the current term may be committed by counting replicas (§5.4.2). Older
  // entries are committed along with it.
  if (
    termAt(state.log, index) !== state.term &&
    context.config.bug !== 'commit-old-term-by-counting'
  ) {
    return;
  }
  state.commitIndex = index;
  context.out.note({ kind: 'committed', index });
  applyCommitted(state, context);
}

/**
 * Returns the reply for a duplicate request, or null if the request is new. Only each client's
 * latest reply is stored. A duplicate of an older request therefore gets the outcome `unknown`.
 */
export function replyForDuplicate(
  state: RaftState,
  { config, machine, out }: RaftContext,
  request: Request,
): Reply | null {
  const session = state.sessions.get(request.client);
  if (
    !session ||
    session.id < request.id ||
    machine.deduplicates?.(request) ||
    config.bug === 'no-dedupe'
  )
    return null;
  out.note({ kind: 'duplicate-answered', id: request.id });
  if (session.id === request.id) return session.reply;
  return { outcome: 'unknown', why: 'timed-out', answeredBy: [] };
}

export function applyCommitted(state: RaftState, context: RaftContext): void {
  while (state.lastApplied < state.commitIndex) {
    const index = ++state.lastApplied;
    const entry = entryAt(state.log, index);
    if (entry?.kind !== 'command') continue;
    const { request } = entry;
    let reply = replyForDuplicate(state, context, request);
    if (reply === null) {
      reply = context.machine.apply(state.machine, request, index, entry.term);
      if (!context.machine.deduplicates?.(request))
        state.sessions.set(request.client, { id: request.id, reply });
    }
    context.extension?.onApplied(state, context, request, reply);
    if (state.role.kind !== 'leader') continue;
    const origin = state.role.writes.get(request.id);
    if (origin === undefined) continue;
    state.role.writes.delete(request.id);
    sendReplyToOrigin(state, context, origin, request.id, markAnsweredBySelf(state, reply));
  }
}
