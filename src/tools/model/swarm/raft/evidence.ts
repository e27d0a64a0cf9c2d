/** Evidence that an internal Raft property is violated, possibly before any client sees a wrong reply. */
import type { Key, ReplicaId } from '../../../../engine/model.ts';
import type { RaftState } from '../../../../engine/protocol/raft/state.ts';
import type { SwarmObservation } from '../property.ts';
import { expectedBalances } from './properties.ts';

export type RaftEvidence =
  /** The host is a second leader in this term. */
  | { readonly kind: 'second-leader'; readonly host: string; readonly term: number }
  /** The host is leader, but its log lacks or has changed the entry committed at `index`. */
  | { readonly kind: 'lacks-committed'; readonly host: string; readonly index: number }
  /**
   * The host's balance is `held`, but it would equal `right` if each payment had been applied
   * exactly once.
   */
  | {
      readonly kind: 'taken-twice';
      readonly host: string;
      readonly key: Key;
      readonly held: number;
      readonly right: number;
    };

/**
 * Finds evidence in the replicas' state that `property` was violated. Returns null if the violation shows only in the
 * replies to clients.
 */
export function findRaftEvidence(seen: SwarmObservation, property: string): RaftEvidence | null {
  const { simulation, invariants } = seen;
  const { hosts } = simulation.scenario;
  const hostOf = (replica: ReplicaId): string => {
    const view = simulation.replicas.find(({ id }) => id === replica);
    return hosts[view?.host ?? 0]!.id;
  };
  if (property === 'exactly-once') return takenTwice(seen);
  const [broken] = invariants.broken.filter(({ invariant }) => NAMES[property] === invariant);
  if (!broken) return null;
  const { replica, index, term } = broken;
  const host = hostOf(replica);
  return property === 'election-safety'
    ? { kind: 'second-leader', host, term }
    : { kind: 'lacks-committed', host, index };
}

const NAMES: Readonly<Record<string, string>> = {
  'election-safety': 'Election Safety',
  'leader-completeness': 'Leader Completeness',
};

function takenTwice({ simulation, invariants }: SwarmObservation): RaftEvidence | null {
  const { scenario, replicas } = simulation;
  const initial = Object.values(scenario.services)[0]!.initial;
  for (const { slot, host, state } of replicas) {
    if (!state) continue;
    const { lastApplied } = state as RaftState;
    for (const [key, right] of expectedBalances(
      invariants.applied.slice(0, lastApplied + 1),
      initial,
    )) {
      const held = simulation.held(slot, key)?.data ?? null;
      if (held !== null && held !== right)
        return { kind: 'taken-twice', host: scenario.hosts[host]!.id, key, held, right };
    }
  }
  return null;
}
