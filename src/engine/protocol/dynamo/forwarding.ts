/**
 * Implements request forwarding (Dynamo §4.5). A key's preference list names the replicas that
 * should store the key. A replica that is not on the list forwards the request to the nearest live
 * replica on it.
 */
import { createDelegatingEffects } from '../delegate-out.ts';
import type { StepEffects, ReplicaId, Request } from '../../model.ts';
import { keyPlacementOf, regionLookupFor } from './placement.ts';
import type { DynamoState, DynamoTypes, DynamoStep } from './types.ts';

/**
 * Forwards a request to the nearest live replica on the key's preference list. This happens only if
 * `membersCoordinate` is set and this replica is not on that list. Returns true if the request was
 * forwarded.
 */
export function tryForwardToOwner(step: DynamoStep, request: Request): boolean {
  if (!step.config.membersCoordinate) return false;
  const { liveReplicas: everywhere } = keyPlacementOf(step, request.op.key);
  // Under LOCAL_SERIAL, forward only within this region, since Paxos runs in the coordinator's region.
  const region = regionLookupFor(step.config);
  const live =
    step.config.write === 'LOCAL_SERIAL'
      ? everywhere.filter((member) => region(member) === region(step.state.self))
      : everywhere;
  const [nearest] = live;
  // `live` lists the key's live replicas. Handle the request here if this replica is one of them,
  // or if there is none to forward to.
  if (nearest === undefined || live.includes(step.state.self)) return false;
  step.out.send(nearest, { kind: 'pass-on', request });
  return true;
}

/** Records a forwarded request. Returns a copy of `step` that sends the reply back to the forwarding replica. */
export function acceptForwardedRequest(
  step: DynamoStep,
  from: ReplicaId,
  { id }: Request,
): DynamoStep {
  step.state.passedOnBy.set(id, from);
  return { ...step, out: withRepliesToForwarder(step.state, step.out) };
}

/** Wraps `out` so that replies to forwarded requests go back to the forwarding replica. */
export function withRepliesToForwarder(
  state: DynamoState,
  out: StepEffects<DynamoTypes>,
): StepEffects<DynamoTypes> {
  return state.passedOnBy.size === 0 ? out : sendingBack(state, out);
}

function sendingBack(state: DynamoState, out: StepEffects<DynamoTypes>): StepEffects<DynamoTypes> {
  return {
    ...createDelegatingEffects(out),
    respond(id, reply) {
      const from = state.passedOnBy.get(id);
      if (from === undefined) return out.respond(id, reply);
      state.passedOnBy.delete(id);
      return out.send(from, { kind: 'pass-back', id, reply });
    },
  };
}
