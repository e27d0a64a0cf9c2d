/**
 * One replica asks another service, as a client would. Whom it asks depends on the attempt alone, and the
 * weather of a call on the wish it serves, its step and its attempt: not on who calls, nor on what made it ask
 * again, so that each rule meets the same.
 */
import { STEPS, ordinalOf, wishOf } from '../model.ts';
import type { Request } from '../model.ts';
import { attemptCause, hashText, mix } from './draws.ts';
import { requestTo } from './letters.ts';
import type { Replica } from './replica.ts';
import type { Slot } from './ports.ts';
import type { Transit } from './transit.ts';

/** `attempt`: from 0. */
export type Calls = (
  from: Replica,
  service: string,
  request: Request,
  attempt: number,
  era: number,
) => Transit;
export type CallsFor = (all: readonly Replica[]) => Calls;

const CALL = hashText('call');

/** `copiesFrom`: the copies of a service in the order in which a replica asks them. */
export const callsBy =
  (copiesFrom: (from: Slot, service: string) => readonly Slot[]): CallsFor =>
  (all) =>
  (from, service, request, attempt, era) => {
    const copies = copiesFrom(from.slot, service);
    const to = all[copies[attempt % copies.length]!]!;
    const wish = wishOf(request.id);
    const index = mix(mix(mix(CALL, ordinalOf(request.id) % STEPS), era), attempt);
    const reason = { cause: attemptCause(wish, 0), depth: 0, index };
    return requestTo(to, from.slot, request, reason, from.gate);
  };
