/**
 * Tracks the calls that a Raft leader has made to other services, and retries each call until it
 * gets an answer.
 */

import type { ServiceCall, CallResult } from '../../datatypes/record.ts';
import {
  FIRST_SERVICE_CLIENT_ID,
  clientOf,
  packOperationId,
  ordinalOf,
  parentOperationId,
} from '../../model.ts';
import type { Key, Micros, OperationId, StepEffects, Request, OutcomeReason } from '../../model.ts';
import type { RaftTypes } from './state.ts';

export interface OutboundCall {
  readonly call: ServiceCall;
  /**
   * The key of the data that the client's request updates. The pending request, on whose behalf
   * this call is made, is stored in that key's value.
   */
  readonly requestKey: Key;
  readonly startedAt: Micros;
  readonly attempts: number;
  /**
   * True once the call has been sent. `attempts` cannot show this, because it also selects the
   * replica to call: a call that must skip the nearest replica starts with `attempts` at 1.
   */
  readonly wasSent: boolean;
  /** The leader's term when the call was started. */
  readonly term: number;
  /** An index into `call.pauses`, the list of delays between retries. It selects the next delay. */
  readonly backoffIndex: number;
  readonly nextAttemptAt: Micros;
  /** True once this call has timed out and the leader has proposed a log entry that records the timeout. */
  readonly isTimeoutRecorded: boolean;
}
export type OutboundCalls = Map<OperationId, OutboundCall>;

/**
 * When a replica refuses a call, the caller waits this long before trying another replica. The wait
 * prevents a tight retry loop when all replicas refuse.
 */
const RETRY_AFTER_REFUSAL: Micros = 100_000;
const ANSWERS: readonly CallResult[] = ['yes', 'no', 'silent'];

const pauseOf = ({ pauses }: ServiceCall, place: number): Micros =>
  pauses[Math.min(place, pauses.length - 1)]!;

const hasTimedOut = ({ call, startedAt, isTimeoutRecorded }: OutboundCall, now: Micros): boolean =>
  !isTimeoutRecorded && call.patience !== undefined && startedAt + call.patience <= now;

const dueAt = ({ call, startedAt, nextAttemptAt, isTimeoutRecorded }: OutboundCall): Micros =>
  call.patience === undefined || isTimeoutRecorded
    ? nextAttemptAt
    : Math.min(nextAttemptAt, startedAt + call.patience);

/**
 * Returns the fields that identify a call between services in a note (an event that Raft reports
 * for the event log).
 */
export const callNoteFields = ({ id, service, change }: ServiceCall) => ({
  id: parentOperationId(id),
  call: id,
  callee: service,
  act: change.kind === 'act' ? change.name : change.kind,
});

function sendCall(
  outboundCalls: OutboundCalls,
  outbound: OutboundCall,
  now: Micros,
  out: StepEffects<RaftTypes>,
): void {
  const { call, attempts, backoffIndex, term } = outbound;
  const { id, service, key, change } = call;
  out.call(service, { id, client: clientOf(id), op: { f: 'update', key, change } }, attempts, term);
  out.note({ kind: 'called', ...callNoteFields(call), again: outbound.wasSent });
  const nextAttemptAt = now + pauseOf(call, backoffIndex);
  outboundCalls.set(id, {
    ...outbound,
    attempts: attempts + 1,
    wasSent: true,
    backoffIndex: backoffIndex + 1,
    nextAttemptAt,
  });
}

/**
 * Brings the tracked calls for `requestKey` up to date. `calls` lists the calls that the key's
 * replicated state now waits for. New calls are started, and calls that are no longer needed are
 * dropped.
 */
export function reconcileOutboundCalls(
  outboundCalls: OutboundCalls,
  requestKey: Key,
  calls: readonly ServiceCall[],
  term: number,
  now: Micros,
  out: StepEffects<RaftTypes>,
): void {
  const before = new Map<OperationId, OutboundCall>();
  for (const outbound of outboundCalls.values())
    if (outbound.requestKey === requestKey) before.set(outbound.call.id, outbound);
  for (const id of before.keys()) outboundCalls.delete(id);
  for (const call of calls) {
    const known = before.get(call.id);
    if (!known || (call.delay && known.call.stage !== call.stage)) {
      const startedAt = now + (call.delay ?? 0);
      const attempts = known?.attempts ?? (call.elsewhere ? 1 : 0);
      const first = {
        call,
        requestKey,
        term,
        startedAt,
        attempts,
        wasSent: known?.wasSent ?? false,
        backoffIndex: 0,
        nextAttemptAt: startedAt,
        isTimeoutRecorded: false,
      };
      if (call.delay) outboundCalls.set(call.id, first);
      else sendCall(outboundCalls, first, now, out);
    } else if (known.call.stage === call.stage) {
      outboundCalls.set(call.id, { ...known, call });
    } else {
      // The payment that needs this call has moved to a new stage, but still waits for the same
      // call. Restart the call's backoff and timeout.
      const nextAttemptAt = now + pauseOf(call, 0);
      outboundCalls.set(call.id, {
        ...known,
        call,
        backoffIndex: 1,
        startedAt: now,
        nextAttemptAt,
        isTimeoutRecorded: false,
      });
    }
  }
}

/** Resends the calls that are due, and returns those that have just timed out. */
export function retryDueCalls(
  outboundCalls: OutboundCalls,
  now: Micros,
  out: StepEffects<RaftTypes>,
): readonly OutboundCall[] {
  for (const outbound of outboundCalls.values())
    if (outbound.nextAttemptAt <= now) sendCall(outboundCalls, outbound, now, out);
  const silent = [...outboundCalls.values()].filter((outbound) => hasTimedOut(outbound, now));
  for (const outbound of silent)
    outboundCalls.set(outbound.call.id, { ...outbound, isTimeoutRecorded: true });
  return silent;
}

/** Brings a refused call's next attempt forward, to at most `RETRY_AFTER_REFUSAL` from now. */
export function retryCallSoon(
  outboundCalls: OutboundCalls,
  outbound: OutboundCall,
  now: Micros,
): void {
  const nextAttemptAt = Math.min(outbound.nextAttemptAt, now + RETRY_AFTER_REFUSAL);
  // A refused call should not lengthen the backoff, so undo the increase made by `sendCall`.
  outboundCalls.set(outbound.call.id, {
    ...outbound,
    nextAttemptAt,
    backoffIndex: Math.max(0, outbound.backoffIndex - 1),
  });
}

export function scheduleCallTimer(
  outboundCalls: OutboundCalls,
  now: Micros,
  out: StepEffects<RaftTypes>,
): void {
  let next = Infinity;
  for (const outbound of outboundCalls.values()) next = Math.min(next, dueAt(outbound));
  const wait = Math.max(1, next - now);
  if (next < Infinity) out.setTimer('call', wait, wait);
  else out.cancelTimer('call');
}

/** Builds the log command that records the result of a call to another service. `requestKey` is the key to update. */
export function callResultCommand(
  { call, requestKey }: OutboundCall,
  answer: CallResult,
  why?: OutcomeReason,
): Request {
  const client = clientOf(call.id) + FIRST_SERVICE_CLIENT_ID * (1 + ANSWERS.indexOf(answer));
  const fields = { of: call.id, answer, ...(why === 'overload' && { why }) };
  const change = { kind: 'act', name: 'returned', fields } as const;
  const op = { f: 'update', key: requestKey, change } as const;
  return { id: packOperationId(client, ordinalOf(call.id)), client, op };
}
