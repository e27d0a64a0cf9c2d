/**
 * Serves linearizable reads without writing to the log, using ReadIndex (dissertation 6.4). A read
 * takes four steps:
 * - The leader waits until it has committed an entry in its own term.
 * - It saves its commit index as the read's `readIndex`.
 * - A majority acknowledges a later heartbeat round, which proves that no other leader has been
 *   elected.
 * - The state machine applies the log up to `readIndex`, and the read is answered.
 *
 * While the leader holds a lease (6.4.1), no other leader can have been elected, so the third step
 * is skipped.
 */
import type { ReplicaId, Request } from '../../model.ts';
import { termAt } from './log.ts';
import { confirmHeartbeatRounds, startHeartbeatRound } from './replicate.ts';
import { sendReplyToOrigin, markAnsweredBySelf } from './roles.ts';
import type { RaftContext, LeaderState, PendingRead, RaftState } from './state.ts';

function answerRead(
  state: RaftState,
  context: RaftContext,
  origin: ReplicaId,
  { id, op }: Request,
): void {
  // With follower reads, the replica that forwarded a read normally answers it. The exception is a
  // paced learner, one that gets the log in periodic batches. It lags behind, so the leader answers
  // its reads.
  const isPaced = state.role.kind === 'leader' && state.role.progress[origin]!.pace;
  if (context.config.reads === 'follower' && origin !== state.self && !isPaced) {
    // The follower serves the read itself once it has applied this index (follower-reads.ts).
    context.out.send(origin, { kind: 'read-index', id, index: state.lastApplied });
    return;
  }
  const reply = context.machine.read(state.machine, op);
  sendReplyToOrigin(state, context, origin, id, markAnsweredBySelf(state, reply));
}

export function beginRead(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  request: Request,
  origin: ReplicaId,
): void {
  if (context.config.bug === 'read-without-read-index') {
    answerRead(state, context, origin, request);
    return;
  }
  lead.reads.push({ request, origin, readIndex: -1, round: 0 });
  advanceReads(state, lead, context);
}

/** Gives waiting reads their read index, if possible, and answers those that are ready. */
export function advanceReads(state: RaftState, lead: LeaderState, context: RaftContext): void {
  if (lead.reads.length === 0) return;
  // A new leader does not know which entries are committed until its own no-op entry commits. Until
  // then, it cannot give a read its read index.
  const knowsCommitted =
    termAt(state.log, state.commitIndex) === state.term ||
    context.config.bug === 'read-index-before-noop';
  // Reads that still need a read index are always at the end of the list, so check only the last
  // read.
  if (knowsCommitted && lead.reads[lead.reads.length - 1]!.readIndex < 0)
    assignReadIndex(state, lead, context);
  for (const read of lead.reads) {
    if (isReadyToAnswer(state, lead, read)) return answerReadyReads(state, lead, context);
  }
}

function answerReadyReads(state: RaftState, lead: LeaderState, context: RaftContext): void {
  lead.reads = lead.reads.filter((read) => {
    if (!isReadyToAnswer(state, lead, read)) return true;
    answerRead(state, context, read.origin, read.request);
    return false;
  });
}

const isReadyToAnswer = (
  state: RaftState,
  lead: LeaderState,
  { readIndex, round }: PendingRead,
): boolean => readIndex >= 0 && round <= lead.confirmed && readIndex <= state.lastApplied;

function assignReadIndex(state: RaftState, lead: LeaderState, context: RaftContext): void {
  const { config, now, out } = context;
  const { reads } = lead;
  const first = reads.findLastIndex(({ readIndex }) => readIndex >= 0) + 1;
  const leased = config.lease > 0 && now < lead.confirmed + config.lease;
  if (!leased) startHeartbeatRound(state, lead, context, reads[first]!.request.id);
  const round = leased ? lead.confirmed : lead.round;
  const kind = leased ? 'leased-read' : 'read-index';
  for (let at = first; at < reads.length; at++) {
    const { request, origin } = reads[at]!;
    out.note({ kind, id: request.id, index: state.commitIndex });
    reads[at] = { request, origin, readIndex: state.commitIndex, round };
  }
  confirmHeartbeatRounds(state, lead, context);
}
