/**
 * Tracks the versions that each peer has confirmed on disk, so that data types can cap unreplicated changes. Not
 * persisted: after a crash, assuming that peers have nothing is safe.
 */
import type { Content, Key, ReplicaId } from '../../model.ts';
import { joinVersions, merges } from './crdt-versions.ts';
import { walkOf } from './ring.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

export function confirm(
  { state, config }: DynamoStep,
  peer: ReplicaId,
  version: DynamoVersion,
): void {
  const { key } = version;
  if (!merges(version) || !config.kindOf(key).needsOthers) return;
  const known = state.knownPeerVersions.get(key) ?? config.members.map(() => null);
  const before = known[peer];
  const all = before && merges(before) ? joinVersions(before, version, config) : version;
  state.knownPeerVersions.set(key, known.with(peer, all));
}

/** The content that the other owners of `key` are known to hold, one entry per owner; null where unknown. */
export const peerContentsOf = ({ state }: DynamoStep, key: Key): readonly (Content | null)[] =>
  walkOf(state.ring, key)
    .owners.filter((owner) => owner !== state.self)
    .map((owner) => state.knownPeerVersions.get(key)?.[owner]?.value ?? null);
