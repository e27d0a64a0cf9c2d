/**
 * A Byzantine replica that equivocates: it tells each replica what that one wants to hear. It follows the decided
 * blocks like any other, but keeps its real votes to itself, ignores its lock and passes nothing on.
 */
import type { ReplicaId } from '../../model.ts';
import type { Signed } from './messages.ts';
import { blockOf } from './state.ts';
import type { TendermintOut, TendermintState } from './state.ts';

/**
 * Takes the place of a broadcast. As proposer it sends the waiting requests to one half of the replicas, and to the
 * other half a block without the first of them. At every third height that block repeats an old request.
 */
export function sendConflicting(state: TendermintState, message: Signed, out: TendermintOut): void {
  if (message.kind !== 'proposal') return out.send(state.self, message);
  const { height, round } = message;
  const { replicas } = state.config;
  const waiting = [...state.mempool.values()];
  const repeated = height % 3 === 0 ? state.block.requests : [];
  const [first, second] = [waiting, [...repeated, ...waiting.slice(1)]].map((requests) =>
    blockOf(state, requests),
  );
  if (first!.id !== second!.id) out.note({ kind: 'block-equivocated', height, round });
  for (const replica of replicas) {
    const block = 2 * replica < replicas.length ? first! : second!;
    out.send(replica, { ...message, block, validRound: -1 });
  }
}

/** Answers each of a replica's own votes with the same vote, so that every side counts this replica as its own. */
export function echoVotes(
  { self, config }: TendermintState,
  from: ReplicaId,
  messages: readonly Signed[],
  out: TendermintOut,
): void {
  if (config.byzantine.includes(from)) return;
  for (const message of messages)
    if (message.kind !== 'proposal' && message.by === from)
      out.send(from, { ...message, by: self });
}
