/**
 * Reads that a follower answers from its own copy (dissertation 6.4): the leader does steps (1) to (3) of
 * ReadIndex for it, and the follower waits until it has applied the index, step (4).
 */
import type { OperationId } from '../../model.ts';
import { ownReply } from './roles.ts';
import type { Context, RaftState } from './state.ts';

/** The leader has made sure that `index` is all there was to see. */
export function onReadIndex(state: RaftState, id: OperationId, readIndex: number): void {
  const pending = state.forwarded.get(id);
  if (pending) state.forwarded.set(id, { ...pending, readIndex });
}

/** Answers the reads whose index has been applied by now. */
export function answerOwnReads(state: RaftState, { config, machine, out }: Context): void {
  if (config.reads !== 'follower') return;
  for (const [id, { request, readIndex = Infinity }] of state.forwarded) {
    if (readIndex > state.lastApplied) continue;
    state.forwarded.delete(id);
    out.note({ kind: 'follower-read', id, index: readIndex });
    const reply = machine.read(state.machine, request.op);
    out.respond(id, ownReply(state, reply));
  }
}
