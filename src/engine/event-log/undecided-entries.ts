/**
 * Notes which entries the replicated logs hold at a given time, and tracks those entries until each
 * is committed or removed.
 */
import type { ReplicaView, Slot } from '../kernel/ports.ts';

/** The last index of one replica's log at some point in time. */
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
 * Returns the logs in `ends` that are still undecided. A log is undecided while it has an
 * uncommitted entry at or before its recorded end.
 */
export const logsWithUncommittedEntries = (
  ends: readonly LogEnd[],
  replicas: readonly ReplicaView[],
): readonly LogEnd[] =>
  ends.filter(({ slot, index }) => {
    const facts = logFactsOf(replicas[slot]!);
    return facts !== null && facts.commitIndex < Math.min(index, facts.lastLogIndex);
  });
