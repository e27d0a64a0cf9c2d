/**
 * Implements AppendEntries (Raft paper, §5.3), with which the leader makes each follower's log
 * match its own. This file has both the follower's handling of the message and the leader's
 * handling of the reply.
 */
import type { OperationId, ReplicaId } from '../../model.ts';
import {
  matchesLogAt,
  appendEntry,
  entryAt,
  firstIndexOfTerm,
  lastIndex,
  lastIndexOfTerm,
  termAt,
  truncateFrom,
} from './log.ts';
import type { RaftEntry } from './log.ts';
import type { RaftMessage, RaftJournalRecord } from './messages.ts';
import { advanceReads } from './reads.ts';
import {
  advanceCommit,
  applyCommitted,
  confirmHeartbeatRounds,
  firstOperationIdIn,
  replicateToFollowers,
  sendAppend,
  highestSendableIndex,
} from './replicate.ts';
import { learnLeader } from './requests.ts';
import { adoptTerm, resetElectionTimer } from './roles.ts';
import { FOLLOWER_ROLE } from './state.ts';
import type { RaftContext, LeaderState, ReplicationProgress, RaftState } from './state.ts';

type Append = Extract<RaftMessage, { kind: 'append-entries' }>;
type AppendReply = Extract<RaftMessage, { kind: 'append-entries-reply' }>;

export function onAppendEntries(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: Append,
): void {
  const { term, prevLogIndex, prevLogTerm, entries } = message;
  if (term < state.term) {
    refuse(state, context, from, message, 'old-term');
    return;
  }
  followLeader(state, context, from, term);
  if (!matchesLogAt(state.log, prevLogIndex, prevLogTerm)) {
    const why = prevLogIndex > lastIndex(state.log) ? 'gap' : 'conflict';
    refuse(state, context, from, message, why);
    return;
  }
  const match = prevLogIndex + entries.length;
  const repliesBeforeStoring = context.config.bug === 'log-not-persisted-before-reply';
  if (repliesBeforeStoring) reply(state, context, from, message, match, null);
  storeEntries(state, context, prevLogIndex + 1, entries);
  if (!repliesBeforeStoring) reply(state, context, from, message, match, null);
  // Commit no further than `match`: later entries may differ from the leader's log.
  state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, match));
  applyCommitted(state, context);
}

/** Makes this replica a follower of `leader` in `term`, and restarts its election timer. */
export function followLeader(
  state: RaftState,
  context: RaftContext,
  leader: ReplicaId,
  term: number,
): void {
  if (term > state.term) adoptTerm(state, context, term);
  // §5.2: a candidate that hears from the leader of its term becomes a follower.
  state.role = FOLLOWER_ROLE;
  state.heardAt = context.now;
  resetElectionTimer(context);
  learnLeader(state, context, leader);
}

function storeEntries(
  state: RaftState,
  { config, extension, out }: RaftContext,
  from: number,
  entries: readonly RaftEntry[],
): void {
  const { log } = state;
  // `agreed` counts the message's leading entries that this log already has. Start with those that
  // the snapshot covers: they are committed, so they must match.
  let agreed = Math.min(entries.length, Math.max(0, log.first + 1 - from));
  if (config.bug !== 'truncate-always') {
    while (termAt(log, from + agreed) === entries[agreed]?.term) agreed++;
    // Stop if the log already has all these entries. The message may be a delayed one, and must not
    // truncate the entries that have been added after them (§5.3).
    if (agreed === entries.length) return;
  }
  const start = Math.max(from + agreed, log.first + 1);
  if (start < log.length) {
    out.note({ kind: 'truncated', from: start, to: lastIndex(log) });
    truncateFrom(log, start);
    out.persist({ kind: 'truncated', from: start });
  }
  const added = agreed === 0 ? entries : entries.slice(agreed);
  for (const entry of added) appendEntry(log, entry);
  // `added` can be empty only with the injected bug `truncate-always`.
  if (added.length > 0) out.persist({ kind: 'entries', from: start, entries: added });
  extension?.onLogChanged(state, start);
}

function reply(
  { term }: RaftState,
  { out }: RaftContext,
  to: ReplicaId,
  { round, entries, serves }: Append,
  index: number,
  refused: AppendReply['refused'],
): void {
  const copied = entries.length > 0;
  out.send(to, { kind: 'append-entries-reply', term, round, index, refused, copied, serves });
}

/** Rejects the append, with a conflict hint so that the leader can skip back faster (end of §5.3). */
function refuse(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: Append,
  why: 'old-term' | 'gap' | 'conflict',
): void {
  const { log } = state;
  const index = message.prevLogIndex;
  const conflict = entryAt(log, index);
  context.out.note({ kind: 'refused-entries', why, index });
  reply(state, context, from, message, index, {
    conflictTerm: conflict ? conflict.term : -1,
    conflictIndex: conflict ? firstIndexOfTerm(log, index) : log.length,
  });
}

export function onAppendEntriesReply(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: AppendReply,
): void {
  if (message.term > state.term) {
    adoptTerm(state, context, message.term);
    return;
  }
  const lead = state.role;
  if (lead.kind !== 'leader' || message.term < state.term) return;
  const progress = lead.progress[from]!;
  progress.acked = Math.max(progress.acked, message.round);
  if (message.refused) {
    if (backOff(state, progress, message.index, message.refused)) {
      sendAppend(state, lead, context, from);
    }
  } else {
    progress.match = Math.max(progress.match, message.index);
    progress.next = Math.max(progress.next, progress.match + 1);
    progress.probing = false;
    const announced = commitUpTo(state, lead, context, progress.match, message.serves);
    if (!announced && progress.next <= highestSendableIndex(state, progress))
      sendAppend(state, lead, context, from);
  }
  if (progress.acked > lead.confirmed) confirmHeartbeatRounds(state, lead, context);
  advanceReads(state, lead, context);
}

/**
 * Called once the leader has synced its log to disk up to `record`. From then on, the leader counts
 * towards the quorum that commits those entries.
 */
export function onLogSynced(
  state: RaftState,
  context: RaftContext,
  record: RaftJournalRecord,
): void {
  const { role: lead, self, term } = state;
  if (lead.kind !== 'leader' || record.kind !== 'entries') return;
  const { from, entries } = record;
  // Ignore the sync if the record's entries are from an earlier term. Another leader may since have
  // removed them from this replica's log, so they must not count towards this leader's own `match`
  // index.
  if (entries[0]!.term !== term) return;
  const match = from + entries.length - 1;
  lead.progress[self]!.match = match;
  lead.syncingSince = match < lastIndex(state.log) ? context.now : null;
  commitUpTo(state, lead, context, match, firstOperationIdIn(entries));
  advanceReads(state, lead, context);
}

/**
 * Advances the commit index now that a replica has stored entries up to index `match`. Returns true if it sent the new
 * commit index to the followers.
 */
function commitUpTo(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  match: number,
  serves: OperationId,
): boolean {
  if (match <= state.commitIndex) return false;
  advanceCommit(state, lead, context);
  if (state.commitIndex < lastIndex(state.log)) return false;
  // Followers normally learn the new commit index from the next AppendEntries message. But the
  // whole log is now committed, so no entries are waiting to be sent. Send the commit index on its
  // own instead.
  replicateToFollowers(state, lead, context, serves);
  return true;
}

/** Moves nextIndex back using the follower's hint. Returns false if the rejection was stale. */
function backOff(
  state: RaftState,
  progress: ReplicationProgress,
  refusedIndex: number,
  { conflictTerm, conflictIndex }: NonNullable<AppendReply['refused']>,
): boolean {
  // Ignore a stale rejection: the follower has since acknowledged that index, or `next` has already moved back.
  if (refusedIndex <= progress.match) return false;
  if (progress.probing && refusedIndex !== progress.next - 1) return false;
  const last = conflictTerm >= 0 ? lastIndexOfTerm(state.log, refusedIndex, conflictTerm) : -1;
  const hint = last >= 0 ? last + 1 : conflictIndex;
  progress.next = Math.max(progress.match + 1, Math.min(hint, refusedIndex));
  progress.probing = true;
  return true;
}
