/**
 * Wraps Raft for a service that calls other services. The replicated state determines which calls
 * are pending, so a new leader can repeat those calls with the same ids. The calls' replies and
 * timeouts are written to the Raft log, so that successive leaders agree on each call's outcome.
 */
import type { DataKindLookup, CallResult } from '../../datatypes/record.ts';
import { parentOperationId } from '../../model.ts';
import type {
  ReplicaInput,
  Micros,
  OperationId,
  StepEffects,
  Protocol,
  Request,
  OutcomeReason,
} from '../../model.ts';
import type { PendingServiceCalls } from '../record.ts';
import type { IdempotentState } from '../state-machine/idempotent.ts';
import { NO_BREAKERS, breakerStateOf } from './breakers.ts';
import { admitOrRefuse, recordCallResult } from './admission.ts';
import type { AdmissionState } from './admission.ts';
import {
  retryDueCalls,
  callNoteFields,
  retryCallSoon,
  scheduleCallTimer,
  callResultCommand,
  reconcileOutboundCalls,
} from './outbound-calls.ts';
import type { OutboundCall, OutboundCalls } from './outbound-calls.ts';
import { termAt } from './log.ts';
import { FULL_TOKEN_BUCKETS } from './token-bucket.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftState, RaftTypes } from './state.ts';
import {
  replyToFinishedRequests,
  clientRequestIn,
  withholdPendingReplies,
} from './pending-replies.ts';
import type { PendingReply } from './pending-replies.ts';

interface CallingState extends RaftState, AdmissionState {
  // The client requests that are waiting for the outcome of their calls. Only the leader has
  // entries, and they are cleared when it steps down.
  readonly pendingReplies: Map<OperationId, PendingReply>;
  readonly outboundCalls: OutboundCalls;
  /** The term in which this replica, as leader, last looked for pending service calls; 0 if it is not leader. */
  lastScannedTerm: number;
}

/**
 * Returns true if the replica is the leader and has committed an entry in its own term. Such a
 * leader knows every entry that earlier leaders committed.
 */
const isEstablishedLeader = ({ role, log, commitIndex, term }: RaftState): boolean =>
  role.kind === 'leader' && termAt(log, commitIndex) === term;

/**
 * Returns true if the operation is in progress and will eventually get a result. That is the case
 * if this leader is committing it, or if it waits for a call to another service and that call has a
 * timeout (`patience`).
 */
function isUnderWay({ role, outboundCalls }: CallingState, operation: OperationId): boolean {
  if (role.kind === 'leader' && role.writes.has(operation)) return true;
  return [...outboundCalls.values()].some(
    ({ call }) => call.patience !== undefined && parentOperationId(call.id) === operation,
  );
}

function clearLeaderState(state: CallingState, out: StepEffects<RaftTypes>): void {
  if (state.lastScannedTerm === 0) return;
  state.lastScannedTerm = 0;
  state.pendingReplies.clear();
  state.outboundCalls.clear();
  state.breakers = NO_BREAKERS;
  out.cancelTimer('call');
}

/**
 * Returns the pending calls to `service` and the state of its circuit breaker, or null if this
 * replica is not the leader.
 */
export function pendingCallsToService(
  replica: object,
  service: string,
  now: Micros,
): PendingServiceCalls | null {
  const state = replica as CallingState;
  if (!state.lastScannedTerm) return null;
  const calls = [...state.outboundCalls.values()]
    .filter(({ call }) => call.service === service)
    .map(({ call, nextAttemptAt }) => ({ call: call.id, nextAt: nextAttemptAt }));
  return { calls, breaker: breakerStateOf(state.breakers, service, now) };
}

function afterStep(
  raft: Protocol<RaftTypes>,
  kindOf: DataKindLookup,
  state: CallingState,
  now: Micros,
  out: StepEffects<RaftTypes>,
  skipsInheritedCalls: boolean,
): void {
  const machine = state.machine as IdempotentState;
  const { changedKeys } = machine;
  if (changedKeys.length > 0) machine.changedKeys = [];
  if (!isEstablishedLeader(state)) return clearLeaderState(state, out);
  const isNew = state.lastScannedTerm !== state.term && !skipsInheritedCalls;
  state.lastScannedTerm = state.term;
  const keys = isNew ? raft.versions(state).map(({ key }) => key) : changedKeys;
  for (const key of keys) {
    const held = raft.held(state, key);
    replyToFinishedRequests(state.pendingReplies, state.self, key, held, kindOf, out);
    reconcileOutboundCalls(
      state.outboundCalls,
      key,
      kindOf(key).calls?.(held, key) ?? [],
      state.term,
      now,
      out,
    );
  }
  if (keys.length > 0) scheduleCallTimer(state.outboundCalls, now, out);
}

/**
 * Wraps `raft` so that it can call other services. `rateLimits` holds a rate limit for each called service, in client
 * requests per second.
 */
export function createRaftWithServiceCalls(
  raft: Protocol<RaftTypes>,
  kindOf: DataKindLookup,
  rateLimits?: Readonly<Record<string, number>>,
): Protocol<RaftTypes> {
  /**
   * Applies admission control to a client request, and returns true if the request was refused. A
   * refused request has no effect.
   */
  const refuses = (
    state: CallingState,
    input: ReplicaInput<RaftTypes>,
    { breaker }: RaftConfig,
    out: StepEffects<RaftTypes>,
  ): boolean => {
    const asked =
      (breaker ?? rateLimits) && state.role.kind === 'leader' && clientRequestIn(input, state.self);
    if (!asked) return false;
    const { request, origin } = asked;
    const { op, id } = request;
    const needs =
      op.f === 'update' && kindOf(op.key).needs?.(raft.held(state, op.key), op.key, op.change, id);
    const guards = {
      breaker,
      rateLimits,
      isUnderWay: (operation: OperationId) => isUnderWay(state, operation),
    };
    const why = admitOrRefuse(
      state,
      { id, requiredServices: needs || [] },
      guards,
      input.steady ?? input.now,
      out,
    );
    if (!why) return false;
    const reply = { outcome: 'failed', why, answeredBy: [] } as const;
    if (origin === state.self) out.respond(id, reply);
    else out.send(origin, { kind: 'forward-reply', id, reply });
    return true;
  };

  return {
    ...raft,
    boot: (self, config, journal): CallingState => ({
      ...raft.boot(self, config, journal),
      pendingReplies: new Map(),
      outboundCalls: new Map(),
      breakers: NO_BREAKERS,
      buckets: FULL_TOKEN_BUCKETS,
      lastScannedTerm: 0,
    }),
    clone: (state): CallingState => ({
      ...(raft.clone(state) as CallingState),
      pendingReplies: new Map((state as CallingState).pendingReplies),
      outboundCalls: new Map((state as CallingState).outboundCalls),
    }),
    step(raftState, input, config, out) {
      const state = raftState as CallingState;
      const { outboundCalls } = state;
      const { now: wallClock, steady = wallClock } = input;
      const effects = withholdPendingReplies(state.pendingReplies, state.self, out);
      const propose = (request: Request): void =>
        raft.step(state, { kind: 'invoke', now: wallClock, steady, request }, config, effects);
      const onCallResult = (
        outbound: OutboundCall,
        answer: CallResult,
        why?: OutcomeReason,
      ): void => {
        out.note({ kind: 'call-returned', ...callNoteFields(outbound.call), answer });
        if (config.breaker)
          recordCallResult(state, outbound.call, answer, config.breaker, steady, out);
        propose(callResultCommand(outbound, answer, why));
      };
      if (input.kind === 'returned') {
        const { outcome, why } = input.reply;
        const outbound = outboundCalls.get(input.id);
        if (outbound && (outcome === 'ok' || outcome === 'declined')) {
          onCallResult(outbound, outcome === 'ok' ? 'yes' : 'no', why);
        } else if (outbound) {
          retryCallSoon(outboundCalls, outbound, steady);
          scheduleCallTimer(outboundCalls, steady, out);
        }
      } else if (input.kind === 'timeout' && input.timer === 'call') {
        const unanswered = retryDueCalls(outboundCalls, steady, out);
        scheduleCallTimer(outboundCalls, steady, out);
        for (const outbound of unanswered) onCallResult(outbound, 'silent');
      } else if (!refuses(state, input, config, out)) raft.step(state, input, config, effects);
      afterStep(raft, kindOf, state, steady, out, config.bug === 'successor-asks-nobody');
    },
  };
}
