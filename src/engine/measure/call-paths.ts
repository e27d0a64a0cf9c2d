/**
 * Records the calls that one service makes to another on behalf of each client operation, so that a
 * diagram can show them.
 */

import { OperationMap } from '../history/by-operation.ts';
import type { CloneableObserver, Slot } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';

/**
 * The maximum number of attempt times to keep for one call. A long outage causes many more attempts
 * than a diagram can show, so the later attempts are only counted.
 */
export const MAX_TIMED_ATTEMPTS = 6;

/** One call from a service to another service, with all of its attempts. */
export interface ServiceCallHop {
  readonly call: OperationId;
  readonly service: string;
  readonly act: string;
  readonly askedAt: Micros;
  readonly attempts: number;
  /** The times of the first attempts, up to `MAX_TIMED_ATTEMPTS` of them. */
  readonly attemptTimes: readonly Micros[];
  /** The time at which an attempt first timed out, or null if none has. */
  readonly silentAt: Micros | null;
  /** The first reply to this call that reached the calling service's leader, or null if none has yet. */
  readonly answer: { readonly yes: boolean; readonly at: Micros } | null;
}

/** The shape of Raft's `called` and `call-returned` events, repeated here to avoid importing the protocol. */
interface CallNote {
  readonly kind: string;
  readonly id: OperationId;
  readonly call: OperationId;
  readonly callee: string;
  readonly act: string;
  readonly answer?: string;
}

export class ServiceCallTracker implements CloneableObserver {
  private hops = new OperationMap<readonly ServiceCallHop[]>();

  of(operation: OperationId): readonly ServiceCallHop[] {
    return this.hops.get(operation) ?? [];
  }

  noted(now: Micros, _slot: Slot, note: { readonly kind: string }): void {
    if (note.kind !== 'called' && note.kind !== 'call-returned') return;
    const { id, call, callee: service, act, answer } = note as CallNote;
    const path = this.of(id);
    const place = path.findIndex((hop) => hop.call === call);
    const first = {
      call,
      service,
      act,
      askedAt: now,
      attempts: 0,
      attemptTimes: [],
      silentAt: null,
      answer: null,
    };
    const hop = updatedHop(path[place] ?? first, answer, now);
    this.hops.set(id, place < 0 ? [...path, hop] : path.with(place, hop));
  }

  clone(): ServiceCallTracker {
    const copy = new ServiceCallTracker();
    copy.hops = this.hops.clone();
    return copy;
  }
}

/**
 * Returns a copy of `hop`, the record of one call between services, updated with the call's latest
 * event. `answer` is undefined for a new attempt, 'silent' for a timeout, and otherwise the reply.
 */
function updatedHop(hop: ServiceCallHop, answer: string | undefined, now: Micros): ServiceCallHop {
  if (answer === undefined) {
    const attemptTimes = [...hop.attemptTimes, now].slice(0, MAX_TIMED_ATTEMPTS);
    return { ...hop, attempts: hop.attempts + 1, attemptTimes };
  }
  if (answer === 'silent') return { ...hop, silentAt: hop.silentAt ?? now };
  return { ...hop, answer: hop.answer ?? { yes: answer === 'yes', at: now } };
}
