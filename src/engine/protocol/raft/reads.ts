/**
 * Linearizable reads without writing to the log: ReadIndex (dissertation 6.4). (1) The leader has
 * committed an entry of its own term, (2) readIndex = commitIndex, (3) a heartbeat round that began
 * afterwards is acknowledged by a majority, (4) the state machine has applied readIndex. Under a lease
 * (6.4.1) the last such round serves for (3) while nobody can have been elected since it began.
 */
import type { ReplicaId, Request } from '../../model.ts';
import { termAt } from './log.ts';
import { confirmRounds, startRound } from './replicate.ts';
import { answer, ownReply } from './roles.ts';
import type { Context, Leadership, PendingRead, RaftState } from './state.ts';

function answerRead(
  state: RaftState,
  context: Context,
  origin: ReplicaId,
  { id, op }: Request,
): void {
  if (context.config.reads === 'follower' && origin !== state.self) {
    // The follower answers from its own copy, once it has applied as much (follower-reads.ts).
    context.out.send(origin, { kind: 'read-index', id, index: state.lastApplied });
    return;
  }
  const reply = context.machine.read(state.machine, op);
  answer(state, context, origin, id, ownReply(state, reply));
}

/** A read reaches the leader. */
export function beginRead(
  state: RaftState,
  lead: Leadership,
  context: Context,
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

/** Gives waiting reads their index once there can be one, and answers those that are proved. */
export function advanceReads(state: RaftState, lead: Leadership, context: Context): void {
  if (lead.reads.length === 0) return;
  // Until its no-op commits a new leader does not know which entries are committed.
  const knowsCommitted =
    termAt(state.log, state.commitIndex) === state.term ||
    context.config.bug === 'read-index-before-noop';
  // Those without an index are the latest.
  if (knowsCommitted && lead.reads[lead.reads.length - 1]!.readIndex < 0)
    giveIndex(state, lead, context);
  for (const read of lead.reads) {
    if (isProved(state, lead, read)) return answerProved(state, lead, context);
  }
}

function answerProved(state: RaftState, lead: Leadership, context: Context): void {
  lead.reads = lead.reads.filter((read) => {
    if (!isProved(state, lead, read)) return true;
    answerRead(state, context, read.origin, read.request);
    return false;
  });
}

const isProved = (state: RaftState, lead: Leadership, { readIndex, round }: PendingRead): boolean =>
  readIndex >= 0 && round <= lead.confirmed && readIndex <= state.lastApplied;

function giveIndex(state: RaftState, lead: Leadership, context: Context): void {
  const { config, now, out } = context;
  const { reads } = lead;
  const first = reads.findLastIndex(({ readIndex }) => readIndex >= 0) + 1;
  const leased = config.lease > 0 && now < lead.confirmed + config.lease;
  if (!leased) startRound(state, lead, context, reads[first]!.request.id);
  const round = leased ? lead.confirmed : lead.round;
  const kind = leased ? 'leased-read' : 'read-index';
  for (let at = first; at < reads.length; at++) {
    const { request, origin } = reads[at]!;
    out.note({ kind, id: request.id, index: state.commitIndex });
    reads[at] = { request, origin, readIndex: state.commitIndex, round };
  }
  confirmRounds(state, lead, context);
}
