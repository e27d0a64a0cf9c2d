/**
 * Registers of which some keep each change with what was said to it (`told` of their kind of data). Those need
 * no session: a change that comes again, or late, is answered from the state. What is not over yet has no
 * answer; the reply names the key then.
 */
import type { KindOf } from '../../data/record.ts';
import type { Change, Key, Reply, Request, StateMachine } from '../../model.ts';

export interface Remembering {
  readonly inner: object;
  /** Keys that were written since somebody looked. */
  changed: readonly Key[];
}

/** Nobody can say yet what comes of it. */
export interface Pending extends Reply {
  readonly pending: { readonly key: Key; readonly change: Change };
}
export const isPending = (reply: Reply): reply is Pending => 'pending' in reply;

/** What is said to a change that is in the state. */
export function toldBy(
  kindOf: KindOf,
  reply: Reply,
  { id, key, change }: { readonly id: number; readonly key: Key; readonly change: Change },
): Reply | null {
  const { data = null, is } = reply;
  const told = kindOf(key).told?.({ data, ...(is !== undefined && { is }) }, id, change);
  if (told === null || told === undefined) return null;
  if (told === 'ok') return reply;
  return { ...reply, outcome: told === 'partition-limit' ? 'failed' : 'declined', why: told };
}

export function createRemembering<S extends object>(
  registers: StateMachine<S>,
  kindOf: KindOf,
): StateMachine<Remembering> {
  const innerOf = ({ inner }: Remembering): S => inner as S;
  const holding = (inner: S): Remembering => ({ inner, changed: [] });
  return {
    initial: () => holding(registers.initial()),
    remembers: (request) =>
      kindOf(request.op.key).told !== undefined || registers.remembers?.(request) === true,
    apply(state, request: Request, index, term) {
      const reply = registers.apply(innerOf(state), request, index, term);
      const { id, op } = request;
      if (op.f !== 'update' || reply.outcome !== 'ok' || !kindOf(op.key).told) return reply;
      const { key, change } = op;
      const { calls, batches } = kindOf(key);
      if ((calls || batches) && !state.changed.includes(key))
        state.changed = [...state.changed, key];
      return toldBy(kindOf, reply, { id, key, change }) ?? { ...reply, pending: { key, change } };
    },
    read: (state, op) => registers.read(innerOf(state), op),
    clone: (state) => ({ ...state, inner: registers.clone(innerOf(state)) }),
    snapshot: (state) => registers.snapshot(innerOf(state)),
    restore: (snapshot) => holding(registers.restore(snapshot)),
    versions: (state) => registers.versions(innerOf(state)),
  };
}
