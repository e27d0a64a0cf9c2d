/**
 * Builds the messages for calls between services.
 *
 * Each consistency mode sends different messages between a service's replicas, and that must not
 * change what happens to the service's calls. So a call's destination, delay and loss are derived
 * from the call alone, and do not depend on other traffic.
 */
import { CALL_IDS_PER_OPERATION, ordinalOf, parentOperationId } from '../model.ts';
import type { Request } from '../model.ts';
import { attemptCauseId, hashText, mixHash } from './random.ts';
import { createRequestTransit } from './envelopes.ts';
import type { Replica } from './replica.ts';
import type { Slot } from './ports.ts';
import type { TransitMessage } from './transit.ts';

/**
 * A function that builds the message for one attempt of a call to another service. `attempt` counts
 * from 0, and `era` is the caller's Raft term.
 */
export type CallBuilder = (
  from: Replica,
  service: string,
  request: Request,
  attempt: number,
  era: number,
) => TransitMessage;
/** Creates a `CallBuilder` function for one kernel, given all of that kernel's replicas. */
export type CallBuilderFactory = (all: readonly Replica[]) => CallBuilder;

const CALL = hashText('call');

/**
 * Returns a `CallBuilderFactory`. `replicasFrom(from, service)` must list the replicas of `service`
 * in the order in which the caller `from` tries them.
 */
export const createCallBuilderFactory =
  (replicasFrom: (from: Slot, service: string) => readonly Slot[]): CallBuilderFactory =>
  (all) =>
  (from, service, request, attempt, era) => {
    const replicas = replicasFrom(from.slot, service);
    const to = all[replicas[attempt % replicas.length]!]!;
    const parent = parentOperationId(request.id);
    const index = mixHash(
      mixHash(mixHash(CALL, ordinalOf(request.id) % CALL_IDS_PER_OPERATION), era),
      attempt,
    );
    const reason = { cause: attemptCauseId(parent, 0), depth: 0, index };
    return createRequestTransit(to, from.slot, request, reason, from.gate);
  };
