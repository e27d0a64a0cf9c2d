/** Wishes that are in the log, and whose end nobody can tell yet: who has to hear of it. */
import type { KindOf } from '../../data/record.ts';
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
import { passing } from '../passing.ts';
import { isPending, toldBy } from '../state-machine/remembering.ts';
import type { RaftTypes } from './state.ts';

export interface Waiting {
  readonly key: Key;
  readonly change: Change;
  /** The copy that it was asked of. */
  readonly origin: ReplicaId;
}

/** What a client asks here, or through another copy. */
export function askedIn(
  input: Input<RaftTypes>,
  self: ReplicaId,
): { readonly request: Request; readonly origin: ReplicaId } | null {
  if (input.kind === 'invoke') return { request: input.request, origin: self };
  if (input.kind !== 'deliver' || input.message.kind !== 'forward') return null;
  return { request: input.message.request, origin: input.from };
}

/** Raft's effects, but for answers that say nothing yet. */
export function keeping(
  waiting: Map<OperationId, Waiting>,
  self: ReplicaId,
  out: Out<RaftTypes>,
): Out<RaftTypes> {
  const keeps = (origin: ReplicaId, id: OperationId, reply: Reply): boolean => {
    if (!isPending(reply)) return false;
    waiting.set(id, { ...reply.pending, origin });
    return true;
  };
  return {
    ...passing(out),
    send: (to, message) => {
      const isKept = message.kind === 'forward-reply' && keeps(to, message.id, message.reply);
      if (!isKept) out.send(to, message);
    },
    respond: (id, reply) => {
      if (!keeps(self, id, reply)) out.respond(id, reply);
    },
  };
}

/** Tells those who wait for a key what came of their wishes, as far as what it holds says so. */
export function answerFrom(
  waiting: Map<OperationId, Waiting>,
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
    const reply = own === key ? toldBy(kindOf, known, { id, key, change }) : null;
    if (!reply) continue;
    waiting.delete(id);
    if (origin === self) out.respond(id, reply);
    else out.send(origin, { kind: 'forward-reply', id, reply });
  }
}
