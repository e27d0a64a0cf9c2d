/**
 * Raft for a service that carries out only so many changes a second. The leader declines the rest, and does
 * so through the log: the same id asked again, of a successor too, gets the same no.
 */
import type { KindOf } from '../../data/record.ts';
import type { Input, Micros, Protocol, Request } from '../../model.ts';
import { taken } from './rates.ts';
import type { RaftState, RaftTypes } from './state.ts';
import { askedIn } from './waiting.ts';

interface LimitedState extends RaftState {
  fullAt: Micros;
}

function withRequest(input: Input<RaftTypes>, request: Request): Input<RaftTypes> {
  if (input.kind === 'invoke') return { ...input, request };
  return input.kind === 'deliver' ? { ...input, message: { kind: 'forward', request } } : input;
}

/** `capacity`: changes a second. */
export function createLimitedRaft(
  raft: Protocol<RaftTypes>,
  kindOf: KindOf,
  capacity: number,
): Protocol<RaftTypes> {
  const admitted = (state: LimitedState, input: Input<RaftTypes>): Input<RaftTypes> => {
    const request = state.role.kind === 'leader' && askedIn(input, state.self)?.request;
    if (!request || request.op.f !== 'update') return input;
    const { op } = request;
    const change = kindOf(op.key).decline?.(op.change);
    if (!change) return input;
    const fullAt = taken(state.fullAt, capacity, input.steady ?? input.now);
    if (fullAt === null) return withRequest(input, { ...request, op: { ...op, change } });
    state.fullAt = fullAt;
    return input;
  };
  return {
    ...raft,
    boot: (self, config, journal): LimitedState => ({
      ...raft.boot(self, config, journal),
      fullAt: 0,
    }),
    step: (state, input, config, out) =>
      raft.step(state, admitted(state as LimitedState, input), config, out),
  };
}
