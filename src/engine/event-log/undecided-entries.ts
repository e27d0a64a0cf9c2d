/**
 * Tracks the entries that replicated logs hold at a given time, until each entry is committed or
 * removed.
 */
import type { ReplicaView, Slot } from '../kernel/ports.ts';

export interface LogEnd {
  readonly slot: Slot;
  readonly index: number;
}

/** Returns a replica's status, or null unless the replica is running and keeps a replicated log. */
const logFactsOf = ({ protocol, state, paused }: ReplicaView) =>
  state && !paused && protocol.agreesBy === 'log' ? protocol.facts(state) : null;

export const logEndsOf = (replicas: readonly ReplicaView[]): readonly LogEnd[] =>
  replicas.map((view) => ({ slot: view.slot, index: logFactsOf(view)?.lastLogIndex ?? 0 }));

/**
 * Returns the logs among `ends` that still have an uncommitted entry at or before the recorded
 * index.
 */
export const logsWithUncommittedEntries = (
  ends: readonly LogEnd[],
  replicas: readonly ReplicaView[],
): readonly LogEnd[] =>
  ends.filter(({ slot, index }) => {
    const facts = logFactsOf(replicas[slot]!);
    return facts !== null && facts.commitIndex < Math.min(index, facts.lastLogIndex);
  });
