/**
 * Linearizable reads without writing to the log: ReadIndex (dissertation 6.4). (1) The leader has
 * committed an entry of its own term, (2) readIndex = commitIndex, (3) a heartbeat round that began
 * afterwards is acknowledged by a majority, (4) the state machine has applied readIndex. Under a lease
 * (6.4.1) the last such round serves for (3) while nobody can have been elected since it began.
 */
import type { ReplicaId, Request } from '../../model.ts';
import { termAt } from './log.ts';
import { confirmRounds, startRound } from './replicate.ts';
import { answer } from './roles.ts';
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
  answer(state, context, origin, id, { ...reply, answeredBy: [state.self] });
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
  const first = lead.reads.find(({ readIndex }) => readIndex < 0);
  if (knowsCommitted && first) {
    const { config, now, out } = context;
    const leased = config.lease > 0 && now < lead.confirmed + config.lease;
    if (!leased) startRound(state, lead, context, first.request.id);
    const round = leased ? lead.confirmed : lead.round;
    const kind = leased ? 'leased-read' : 'read-index';
    lead.reads = lead.reads.map((read) => {
      if (read.readIndex >= 0) return read;
      out.note({ kind, id: read.request.id, index: state.commitIndex });
      return { request: read.request, origin: read.origin, readIndex: state.commitIndex, round };
    });
    confirmRounds(state, lead, context);
  }
  const isProved = ({ readIndex, round }: PendingRead): boolean =>
    readIndex >= 0 && round <= lead.confirmed && readIndex <= state.lastApplied;
  if (!lead.reads.some(isProved)) return;
  lead.reads = lead.reads.filter((read) => {
    if (!isProved(read)) return true;
    answerRead(state, context, read.origin, read.request);
    return false;
  });
}
