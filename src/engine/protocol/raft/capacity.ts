/**
 * Wraps Raft with a rate limit on changes per second. A change over the limit is declined, and the decline is written
 * to the Raft log, so that a retry gets the same reply.
 */
import type { DataKindLookup } from '../../datatypes/record.ts';
import type { ReplicaInput, Micros, Protocol, Request } from '../../model.ts';
import { takeToken } from './token-bucket.ts';
import type { RaftState, RaftTypes } from './state.ts';
import { clientRequestIn } from './pending-replies.ts';

interface LimitedState extends RaftState {
  bucketFullAt: Micros;
}

function withRequest(input: ReplicaInput<RaftTypes>, request: Request): ReplicaInput<RaftTypes> {
  if (input.kind === 'invoke') return { ...input, request };
  return input.kind === 'deliver' ? { ...input, message: { kind: 'forward', request } } : input;
}

export function createRateLimitedRaft(
  raft: Protocol<RaftTypes>,
  kindOf: DataKindLookup,
  capacity: number,
): Protocol<RaftTypes> {
  const admitted = (
    state: LimitedState,
    input: ReplicaInput<RaftTypes>,
  ): ReplicaInput<RaftTypes> => {
    const request = state.role.kind === 'leader' && clientRequestIn(input, state.self)?.request;
    if (!request || request.op.f !== 'update') return input;
    const { op } = request;
    const change = kindOf(op.key).decline?.(op.change);
    if (!change) return input;
    const fullAt = takeToken(state.bucketFullAt, capacity, input.steady ?? input.now);
    if (fullAt === null) return withRequest(input, { ...request, op: { ...op, change } });
    state.bucketFullAt = fullAt;
    return input;
  };
  return {
    ...raft,
    boot: (self, config, journal): LimitedState => ({
      ...raft.boot(self, config, journal),
      bucketFullAt: 0,
    }),
    step: (state, input, config, out) =>
      raft.step(state, admitted(state as LimitedState, input), config, out),
  };
}
