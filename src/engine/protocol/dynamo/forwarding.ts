/**
 * Request forwarding (Dynamo §4.5). If only a key's preference list may coordinate, any other replica forwards the
 * request to the nearest live member and relays the reply.
 */
import { delegateOut } from '../delegate-out.ts';
import type { Out, ReplicaId, Request } from '../../model.ts';
import { placementOf, regionOf } from './placement.ts';
import type { DynamoState, DynamoTypes, DynamoStep } from './types.ts';

/** Forwards the request if this replica may not coordinate it. Returns true if it did. */
export function forwardsToOwner(step: DynamoStep, request: Request): boolean {
  if (!step.config.membersCoordinate) return false;
  const { live: everywhere } = placementOf(step, request.op.key);
  // Under LOCAL_SERIAL, forward only within this region: a coordinator elsewhere would run Paxos among its own region's
  // replicas.
  const region = regionOf(step.config);
  const live =
    step.config.write === 'LOCAL_SERIAL'
      ? everywhere.filter((member) => region(member) === region(step.state.self))
      : everywhere;
  const [nearest] = live;
  // With no live member to forward to, this replica refuses the request itself.
  if (nearest === undefined || live.includes(step.state.self)) return false;
  step.out.send(nearest, { kind: 'pass-on', request });
  return true;
}

/** Records a forwarded request. Returns a copy of `step` that sends the reply back to the forwarding replica. */
export function onPassOn(step: DynamoStep, from: ReplicaId, { id }: Request): DynamoStep {
  step.state.passedOnBy.set(id, from);
  return { ...step, out: withForwardedReplies(step.state, step.out) };
}

/** Wraps `out` so that replies to forwarded requests go to the forwarder. Returns `out` if there are none. */
export function withForwardedReplies(state: DynamoState, out: Out<DynamoTypes>): Out<DynamoTypes> {
  return state.passedOnBy.size === 0 ? out : sendingBack(state, out);
}

function sendingBack(state: DynamoState, out: Out<DynamoTypes>): Out<DynamoTypes> {
  return {
    ...delegateOut(out),
    respond(id, reply) {
      const from = state.passedOnBy.get(id);
      if (from === undefined) return out.respond(id, reply);
      state.passedOnBy.delete(id);
      return out.send(from, { kind: 'pass-back', id, reply });
    },
  };
}
