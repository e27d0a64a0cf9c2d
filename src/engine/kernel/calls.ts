/**
 * Builds the messages for calls between services. A call's destination, delay and loss do not depend on other traffic,
 * so they are the same in every consistency mode.
 */
import { STEPS, ordinalOf, parentOperation } from '../model.ts';
import type { Request } from '../model.ts';
import { attemptCause, hashText, mixHash } from './random.ts';
import { requestTo } from './envelopes.ts';
import type { Replica } from './replica.ts';
import type { Slot } from './ports.ts';
import type { Transit } from './transit.ts';

/**
 * A function that builds the message for one attempt of a call to another service. `attempt` counts
 * from 0, and `era` is the caller's Raft term.
 */
export type Calls = (
  from: Replica,
  service: string,
  request: Request,
  attempt: number,
  era: number,
) => Transit;
/** Creates a `Calls` function for one kernel, given all of that kernel's replicas. */
export type CallsFor = (all: readonly Replica[]) => Calls;

const CALL = hashText('call');

/**
 * Returns a factory for the function that builds requests from one service to another.
 * `replicasFrom` lists the called service's replicas, in the order in which the caller tries them.
 */
export const callsBy =
  (replicasFrom: (from: Slot, service: string) => readonly Slot[]): CallsFor =>
  (all) =>
  (from, service, request, attempt, era) => {
    const replicas = replicasFrom(from.slot, service);
    const to = all[replicas[attempt % replicas.length]!]!;
    const parent = parentOperation(request.id);
    const index = mixHash(mixHash(mixHash(CALL, ordinalOf(request.id) % STEPS), era), attempt);
    const reason = { cause: attemptCause(parent, 0), depth: 0, index };
    return requestTo(to, from.slot, request, reason, from.gate);
  };
