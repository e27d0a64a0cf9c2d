/**
 * Follower reads (Raft dissertation 6.4). A follower gets a read index from the leader, applies its log up to that
 * index, and then answers the read.
 */
import type { OperationId } from '../../model.ts';
import { markAnsweredBySelf } from './roles.ts';
import type { RaftContext, RaftState } from './state.ts';

/**
 * Stores the read index that the leader sent for the read `id`, which this follower had forwarded.
 */
export function onReadIndex(state: RaftState, id: OperationId, readIndex: number): void {
  const pending = state.forwarded.get(id);
  if (pending) state.forwarded.set(id, { ...pending, readIndex });
}

export function answerFollowerReads(state: RaftState, { config, machine, out }: RaftContext): void {
  if (config.reads !== 'follower') return;
  for (const [id, { request, readIndex = Infinity }] of state.forwarded) {
    if (readIndex > state.lastApplied) continue;
    state.forwarded.delete(id);
    out.note({ kind: 'follower-read', id, index: readIndex });
    const reply = machine.read(state.machine, request.op);
    out.respond(id, markAnsweredBySelf(state, reply));
  }
}
