import type { KindOf } from '../../datatypes/record.ts';
import type {
  Change,
  Input,
  Key,
  OperationId,
  Out,
  ReplicaId,
  Reply,
  Request,
  Value,
} from '../../model.ts';
import { delegateOut } from '../delegate-out.ts';
import { isPending, recordedReply } from '../state-machine/idempotent.ts';
import type { RaftTypes } from './state.ts';

export interface PendingReply {
  readonly key: Key;
  readonly change: Change;
  /** The replica that received the client's request. */
  readonly origin: ReplicaId;
}

/** Returns the client request in an input, direct or forwarded; null if there is none. */
export function clientRequestIn(
  input: Input<RaftTypes>,
  self: ReplicaId,
): { readonly request: Request; readonly origin: ReplicaId } | null {
  if (input.kind === 'invoke') return { request: input.request, origin: self };
  if (input.kind !== 'deliver' || input.message.kind !== 'forward') return null;
  return { request: input.message.request, origin: input.from };
}

export function withholdingPending(
  waiting: Map<OperationId, PendingReply>,
  self: ReplicaId,
  out: Out<RaftTypes>,
): Out<RaftTypes> {
  const withholds = (origin: ReplicaId, id: OperationId, reply: Reply): boolean => {
    if (!isPending(reply)) return false;
    waiting.set(id, { ...reply.pending, origin });
    return true;
  };
  return {
    ...delegateOut(out),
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

export function replyToFinished(
  waiting: Map<OperationId, PendingReply>,
  self: ReplicaId,
  key: Key,
  { data, is }: Value,
  kindOf: KindOf,
  out: Out<RaftTypes>,
): void {
  const known: Reply = {
    outcome: 'ok',
    data: data ?? 0,
    ...(is !== undefined && { is }),
    answeredBy: [self],
  };
  for (const [id, { key: own, change, origin }] of waiting) {
    const reply = own === key ? recordedReply(kindOf, known, { id, key, change }) : null;
    if (!reply) continue;
    waiting.delete(id);
    if (origin === self) out.respond(id, reply);
    else out.send(origin, { kind: 'forward-reply', id, reply });
  }
}
