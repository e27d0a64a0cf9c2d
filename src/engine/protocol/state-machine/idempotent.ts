/**
 * A state machine for data types that detect retries themselves, by storing each operation's
 * result. It therefore needs no Raft client sessions.
 */
import type { DataKindLookup } from '../../datatypes/record.ts';
import type { Change, Key, Reply, Request } from '../../model.ts';
import type { StateMachine } from './types.ts';

export interface IdempotentState {
  readonly inner: object;
  /** Recently written keys. raft/calling.ts reads and clears this list. */
  changedKeys: readonly Key[];
}

/** A placeholder reply for a change whose outcome is not known yet. */
export interface PlaceholderReply extends Reply {
  readonly pending: { readonly key: Key; readonly change: Change };
}
export const isPlaceholderReply = (reply: Reply): reply is PlaceholderReply => 'pending' in reply;

/**
 * Builds the reply to operation `id`. The data type records each operation's outcome inside the
 * key's value, and this function looks it up there. Returns null if no outcome is recorded yet.
 */
export function replyFromRecordedOutcome(
  kindOf: DataKindLookup,
  reply: Reply,
  { id, key, change }: { readonly id: number; readonly key: Key; readonly change: Change },
): Reply | null {
  const { data = null, is } = reply;
  const result = kindOf(key).storedResult?.({ data, ...(is !== undefined && { is }) }, id, change);
  if (result === null || result === undefined) return null;
  if (result === 'ok') return reply;
  const isFailure = result === 'partition-limit' || result === 'timed-out';
  return { ...reply, outcome: isFailure ? 'failed' : 'declined', why: result };
}

/**
 * Wraps the state machine `registers` for data types that store each operation's result, so that a
 * retry gets the stored result.
 */
export function createIdempotentMachine<S extends object>(
  registers: StateMachine<S>,
  kindOf: DataKindLookup,
): StateMachine<IdempotentState> {
  const innerOf = ({ inner }: IdempotentState): S => inner as S;
  const holding = (inner: S): IdempotentState => ({ inner, changedKeys: [] });
  return {
    initial: () => holding(registers.initial()),
    deduplicates: (request) =>
      kindOf(request.op.key).storedResult !== undefined ||
      registers.deduplicates?.(request) === true,
    apply(state, request: Request, index, term) {
      const reply = registers.apply(innerOf(state), request, index, term);
      const { id, op } = request;
      if (op.f !== 'update' || reply.outcome !== 'ok' || !kindOf(op.key).storedResult) return reply;
      const { key, change } = op;
      const { calls, batches } = kindOf(key);
      if ((calls || batches) && !state.changedKeys.includes(key))
        state.changedKeys = [...state.changedKeys, key];
      return (
        replyFromRecordedOutcome(kindOf, reply, { id, key, change }) ?? {
          ...reply,
          pending: { key, change },
        }
      );
    },
    read: (state, op) => registers.read(innerOf(state), op),
    clone: (state) => ({ ...state, inner: registers.clone(innerOf(state)) }),
    snapshot: (state) => registers.snapshot(innerOf(state)),
    restore: (snapshot) => holding(registers.restore(snapshot)),
    versions: (state) => registers.versions(innerOf(state)),
  };
}
