/** Finds the replicas that count towards a majority: the current voters under Raft, the key's owners under Dynamo. */
import type { ReplicaView } from '../kernel/ports.ts';
import type { VoterGroups, Key } from '../model.ts';
import { isMajority } from '../quorum.ts';

/**
 * Returns the newest voter set known to any of these replicas. Ignores replicas that are down or missed a protocol
 * switch, and returns null if that leaves none.
 */
export function newestKnownVoters(replicas: readonly ReplicaView[], key: Key): VoterGroups | null {
  let newest: VoterGroups | null = null;
  for (const { state, protocol, outdated } of replicas) {
    if (!state || outdated) continue;
    const known = protocol.deciders(state, key);
    // Under Dynamo, a key's voters never change, so there is no need to ask the other replicas.
    if (protocol.agreesBy === 'versions') return known;
    if (!newest || known.since > newest.since) newest = known;
  }
  return newest;
}

/**
 * Returns true if `replicas` include a majority of the key's voters. During joint consensus, they
 * must include a majority of both voter sets.
 */
export function formsMajority(replicas: readonly ReplicaView[], key: Key): boolean {
  const voters = newestKnownVoters(replicas, key);
  if (!voters) return false;
  for (const group of voters.groups) {
    let among = 0;
    for (const { id } of replicas) if (group.includes(id)) among++;
    if (!isMajority(among, group.length)) return false;
  }
  return true;
}
