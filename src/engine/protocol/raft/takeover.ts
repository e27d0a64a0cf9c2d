/**
 * Implements a forced takeover, like etcd's `--force-new-cluster`. This is not part of Raft, and
 * deliberately gives up Raft's safety.
 *
 * One replica commits its whole log, names new voters, and becomes leader without an election. The
 * takeover starts a new epoch, and from then on every message carries its sender's epoch number. A
 * replica that learns of a higher epoch replaces its log with a snapshot from that epoch. This
 * rolls back any writes that the new leader lacks, even acknowledged writes. Messages from a lower
 * epoch are never passed to ordinary Raft.
 */
import type {
  LogBranchInspector,
  ReplicaInput,
  OperationId,
  StepEffects,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import { becomeLeader } from './election.ts';
import { appendEntry, entriesFrom, lastIndex } from './log.ts';
import { refreshConfiguration } from './membership.ts';
import type { RaftMessage } from './messages.ts';
import { advanceReads } from './reads.ts';
import { applyCommitted, confirmHeartbeatRounds, startHeartbeatRound } from './replicate.ts';
import { forgetLeader, resetElectionTimer, stepDown } from './roles.ts';
import {
  installSnapshot,
  operationIdOfEntry,
  operationIdsUpTo,
  snapshotMessage,
  takeSnapshot,
  appendIdChunk,
} from './snapshots.ts';
import { FOLLOWER_ROLE, nextMembershipRequestNumber, persistVote } from './state.ts';
import type { RaftContext, RaftState, RaftTypes } from './state.ts';
import { abortLeadershipTransfer } from './transfer.ts';

type Takeover = Extract<ReplicaInput<RaftTypes>, { kind: 'takeover' }>;
type InstallSnapshot = Extract<RaftMessage, { kind: 'install-snapshot' }>;

/** Wraps `out` so that each message carries the sender's epoch, which identifies the latest forced takeover, if any. */
export function withEpochOnMessages(
  state: RaftState,
  input: ReplicaInput<RaftTypes>,
  out: StepEffects<RaftTypes>,
): StepEffects<RaftTypes> {
  const { kind } = input;
  const mayChange = kind === 'takeover' || (kind === 'deliver' && input.message.epoch);
  if (state.epoch === 0 && !mayChange) return out;
  return {
    ...createDelegatingEffects(out),
    send: (to, message) => out.send(to, { ...message, epoch: state.epoch }),
  };
}

function becomeFollower(state: RaftState, context: RaftContext): void {
  if (state.role.kind === 'leader') stepDown(state, state.role, context, 'takeover');
  state.role = FOLLOWER_ROLE;
  forgetLeader(state, context);
}

/**
 * An epoch number counts both takeovers and forced membership changes (see `nextEpoch`). Each
 * takeover reserves this many numbers for the membership changes that may follow it.
 */
const EPOCHS_PER_TAKEOVER = 2 ** 20;

/**
 * Returns the epoch for a forced takeover. An epoch packs three numbers into one integer. From the
 * most significant to the least, they are:
 * - the number of takeovers
 * - the number of forced membership changes since the last takeover
 * - the id of this replica, which breaks ties
 */
function nextEpoch({ epoch, members, self }: RaftState, { after = 0, yields }: Takeover): number {
  const known = Math.floor(Math.max(epoch, after) / members.length);
  const next = yields
    ? known + 1
    : (Math.floor(known / EPOCHS_PER_TAKEOVER) + 1) * EPOCHS_PER_TAKEOVER;
  return next * members.length + self;
}

/** Forces this replica to become leader after `delay`. Until then it is a follower, even if it was leading. */
export function beginTakeover(state: RaftState, context: RaftContext, takeover: Takeover): void {
  const { members, delay, order = nextMembershipRequestNumber(state) } = takeover;
  const { log } = state;
  const { out } = context;
  if (state.role.kind !== 'leader' || delay > 0) becomeFollower(state, context);
  state.epoch = nextEpoch(state, takeover);
  state.wanted = null;
  out.note({ kind: 'took-over', index: lastIndex(log), members });
  const entry = {
    term: state.term,
    kind: 'configuration',
    members,
    order: Math.max(order, state.configuration.order),
  } as const;
  appendEntry(log, entry);
  // Persist the new entry before calling `applyCommitted`, so that the replies that it sends wait
  // until the entry is on disk.
  out.persist({ kind: 'entries', from: lastIndex(log), entries: [entry] });
  refreshConfiguration(state, lastIndex(log));
  state.commitIndex = lastIndex(log);
  applyCommitted(state, context);
  // `installSnapshot` replaces `state.machine` with a copy, which lacks the list of keys that just
  // changed. Put the original back afterwards.
  const { machine } = state;
  installSnapshot(state, context, takeSnapshot(state, context)!);
  state.machine = machine;
  if (state.role.kind === 'leader') {
    startHeartbeatRound(state, state.role, context);
    // Serve the waiting reads now, if possible. They normally wait for heartbeat acknowledgements,
    // but none will come if this leader has become the only voter.
    confirmHeartbeatRounds(state, state.role, context);
    advanceReads(state, state.role, context);
    abortLeadershipTransfer(state, state.role, context);
  } else if (delay > 0) {
    state.opening = true;
    out.setTimer('election', delay, delay);
  } else completeTakeover(state, context);
}

/** Completes a forced takeover (failover): this replica starts a new term and becomes leader without an election. */
export function completeTakeover(state: RaftState, context: RaftContext): void {
  state.opening = false;
  state.term++;
  state.votedFor = state.self;
  persistVote(state, context);
  becomeLeader(state, context, new Set([state.self]), { promoted: true });
}

function join(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  { term, snapshot }: InstallSnapshot,
): void {
  becomeFollower(state, context);
  Object.assign(state, { epoch: snapshot.epoch, opening: false, term, votedFor: null });
  state.commitIndex = snapshot.index;
  state.heardAt = context.now;
  context.out.note({ kind: 'rejoined', from, index: snapshot.index });
  installSnapshot(state, context, snapshot);
  resetElectionTimer(context);
}

/**
 * Invites a replica that missed a forced takeover to rejoin, by sending it a snapshot. Sends at
 * most one invitation per heartbeat interval.
 */
function invite(state: RaftState, context: RaftContext, to: ReplicaId): void {
  const { config, now, out } = context;
  if (state.opening || now - (state.invitedAt[to] ?? -Infinity) < config.heartbeat) return;
  const snapshot = takeSnapshot(state, context);
  if (!snapshot) return;
  state.invitedAt = { ...state.invitedAt, [to]: now };
  out.note({ kind: 'sent-snapshot', to, index: snapshot.index });
  out.send(to, { ...snapshotMessage(state, context, snapshot, 0), invitation: true });
}

/**
 * Intercepts a message from another epoch (each forced takeover starts a new one). Returns true if the message was
 * consumed, false if ordinary Raft should process it.
 */
export function interceptOtherEpochMessage(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: RaftMessage,
): boolean {
  const { epoch = 0 } = message;
  if (epoch < state.epoch) {
    invite(state, context, from);
    return true;
  }
  if (message.kind === 'install-snapshot') {
    if (epoch > state.epoch) join(state, context, from, message);
    // An `invitation` snapshot only announces a forced takeover. Do not pass it on to ordinary
    // Raft, which would mistake its sender for the leader.
    return message.invitation === true;
  }
  if (epoch === state.epoch) return false;
  // The sender knows of a forced takeover that this replica missed. Reject the message: the rejection carries this
  // replica's older epoch, which prompts the sender to send a snapshot.
  context.out.send(from, {
    kind: 'append-entries-reply',
    term: state.term,
    round: 0,
    index: 0,
    refused: { conflictTerm: -1, conflictIndex: state.log.length },
    copied: false,
    serves: 0,
  });
  return true;
}

/**
 * Lets the metrics compare the replicas' logs after a forced takeover has made them diverge into
 * branches.
 */
export const raftBranchInspector: LogBranchInspector<RaftTypes> = {
  rank: ({ state, journal }) =>
    state?.epoch ?? journal.findLast((record) => record.kind === 'snapshot')?.snapshot.epoch ?? 0,
  operations({ state, journal }, from) {
    if (!state) {
      return journal.flatMap((record) => [
        ...(record.kind === 'snapshot' ? record.snapshot.operations.flat() : []),
        ...('entries' in record ? record.entries.map(operationIdOfEntry) : []),
      ]);
    }
    if (from >= state.log.first) return entriesFrom(state.log, from).map(operationIdOfEntry);
    return operationIdsUpTo(state, lastIndex(state.log)).flat().slice(from);
  },
  // Lists the requests that were rejected. A retried request may have several log entries, and is
  // listed only if every one that was applied was rejected.
  rejected({ state, journal }) {
    const applied = state
      ? { operations: operationIdsUpTo(state, state.lastApplied), rejected: state.rejected }
      : journal.findLast((record) => record.kind === 'snapshot')?.snapshot;
    if (!applied?.rejected) return [];
    const effects = new Map<OperationId, number>();
    for (const id of applied.rejected.flat()) effects.set(id, (effects.get(id) ?? 0) - 1);
    for (const id of applied.operations.flat())
      if (effects.has(id)) effects.set(id, effects.get(id)! + 1);
    return [...effects.keys()].filter((id) => effects.get(id)! <= 0);
  },
};

/**
 * Records that a request had no effect when it was applied, so that lost writes can be detected.
 *
 * After a takeover there are two diverging logs, and a retried request can be in both. If it
 * succeeded in the discarded log but had no effect in the surviving one, the write is lost even
 * though the surviving log contains it.
 */
export function recordRejection(
  state: RaftState,
  { machine }: RaftContext,
  request: Request,
  { outcome }: Reply,
): void {
  if (outcome !== 'ok' && !machine.deduplicates?.(request))
    state.rejected = appendIdChunk(state.rejected ?? [], [request.id]);
}
