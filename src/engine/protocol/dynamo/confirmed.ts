/**
 * Tracks which versions each peer has confirmed to be on its disk. A data type can use this to
 * limit how many of a replica's changes have not yet reached the peers.
 *
 * The confirmations are kept only in memory. After a crash, the replica assumes that its peers have
 * nothing. That is safe, because it can only overestimate the unreplicated changes.
 */
import type { Content, Key, ReplicaId } from '../../model.ts';
import { joinCrdtVersions, isCrdtVersion } from './crdt-versions.ts';
import { preferenceListOf } from './ring.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

export function recordPeerConfirmation(
  { state, config }: DynamoStep,
  peer: ReplicaId,
  version: DynamoVersion,
): void {
  const { key } = version;
  if (!isCrdtVersion(version) || !config.kindOf(key).needsOthers) return;
  const known = state.knownPeerVersions.get(key) ?? config.members.map(() => null);
  const before = known[peer];
  const all = before && isCrdtVersion(before) ? joinCrdtVersions(before, version, config) : version;
  state.knownPeerVersions.set(key, known.with(peer, all));
}

/**
 * Returns the content that each other owner of `key` is known to hold. An entry is null if that
 * owner has confirmed nothing.
 */
export const peerContentsOf = ({ state }: DynamoStep, key: Key): readonly (Content | null)[] =>
  preferenceListOf(state.ring, key)
    .owners.filter((owner) => owner !== state.self)
    .map((owner) => state.knownPeerVersions.get(key)?.[owner]?.value ?? null);
