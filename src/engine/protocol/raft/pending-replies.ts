import type { DataKindLookup } from '../../datatypes/record.ts';
import type {
  Change,
  ReplicaInput,
  Key,
  OperationId,
  StepEffects,
  ReplicaId,
  Reply,
  Request,
  Value,
} from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import { isPlaceholderReply, replyFromRecordedOutcome } from '../state-machine/idempotent.ts';
import type { RaftTypes } from './state.ts';

/**
 * A client request whose reply is postponed until the calls that it makes to other services have
 * finished.
 */
export interface PendingReply {
  readonly key: Key;
  readonly change: Change;
  /** The replica that received the client's request. */
  readonly origin: ReplicaId;
}

/**
 * Returns the client request in an input, whether it came directly or was forwarded. Returns null
 * if the input has no request.
 */
export function clientRequestIn(
  input: ReplicaInput<RaftTypes>,
  self: ReplicaId,
): { readonly request: Request; readonly origin: ReplicaId } | null {
  if (input.kind === 'invoke') return { request: input.request, origin: self };
  if (input.kind !== 'deliver' || input.message.kind !== 'forward') return null;
  return { request: input.message.request, origin: input.from };
}

/**
 * Wraps `out` so that it sends no placeholder replies. The state machine returns a placeholder for
 * a request that is still waiting for another service. The wrapper adds such a request to `waiting`
 * instead, to be answered later.
 */
export function withholdPendingReplies(
  waiting: Map<OperationId, PendingReply>,
  self: ReplicaId,
  out: StepEffects<RaftTypes>,
): StepEffects<RaftTypes> {
  const withholds = (origin: ReplicaId, id: OperationId, reply: Reply): boolean => {
    if (!isPlaceholderReply(reply)) return false;
    waiting.set(id, { ...reply.pending, origin });
    return true;
  };
  return {
    ...createDelegatingEffects(out),
    send: (to, message) => {
      const isWithheld =
        message.kind === 'forward-reply' && withholds(to, message.id, message.reply);
      if (!isWithheld) out.send(to, message);
    },
    respond: (id, reply) => {
      if (!withholds(self, id, reply)) out.respond(id, reply);
    },
  };
}

/**
 * Answers the requests in `waiting` that have finished. A request has finished once its outcome is
 * recorded in the key's value. Only the requests for `key` are checked.
 */
export function replyToFinishedRequests(
  waiting: Map<OperationId, PendingReply>,
  self: ReplicaId,
  key: Key,
  { data, is }: Value,
  kindOf: DataKindLookup,
  out: StepEffects<RaftTypes>,
): void {
  const known: Reply = {
    outcome: 'ok',
    data: data ?? 0,
    ...(is !== undefined && { is }),
    answeredBy: [self],
  };
  for (const [id, { key: own, change, origin }] of waiting) {
    const reply = own === key ? replyFromRecordedOutcome(kindOf, known, { id, key, change }) : null;
    if (!reply) continue;
    waiting.delete(id);
    if (origin === self) out.respond(id, reply);
    else out.send(origin, { kind: 'forward-reply', id, reply });
  }
}
