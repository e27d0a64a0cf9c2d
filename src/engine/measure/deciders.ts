/**
 * Of whom a majority is counted: under Raft of those who vote, whoever else has a copy; under Dynamo of
 * those who keep the key. Who decides may change in mid-run, so the newest word among some replicas counts:
 * of any majority that could decide, one knows it.
 */
import type { ReplicaView } from '../kernel/ports.ts';
import type { Deciders, Key } from '../model.ts';

/** Null: none of these replicas is up, or none has heard which protocol answers. */
export function decidersAmong(replicas: readonly ReplicaView[], key: Key): Deciders | null {
  let newest: Deciders | null = null;
  for (const { state, protocol, outdated } of replicas) {
    if (!state || outdated) continue;
    const known = protocol.deciders(state, key);
    // Who keeps a key never changes.
    if (protocol.agreesBy === 'versions') return known;
    if (!newest || known.since > newest.since) newest = known;
  }
  return newest;
}

/** Whether these replicas of one service are more than half of every group that decides about the key. */
export function canDecide(replicas: readonly ReplicaView[], key: Key): boolean {
  const deciders = decidersAmong(replicas, key);
  if (!deciders) return false;
  for (const group of deciders.groups) {
    let among = 0;
    for (const { id } of replicas) if (group.includes(id)) among++;
    if (among * 2 <= group.length) return false;
  }
  return true;
}
