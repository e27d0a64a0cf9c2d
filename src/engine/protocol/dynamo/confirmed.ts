/**
 * What the other copies of a key are known to have, for a kind of data whose "no" rests on it. Whoever
 * acknowledges a version has it on its disk, and so has whoever holds all that is here. Not in the journal:
 * after a crash a copy knows of nothing, and errs towards "no".
 */
import type { Content, Key, ReplicaId } from '../../model.ts';
import { joined, merges } from './joining.ts';
import { walkOf } from './ring.ts';
import type { Step, Version } from './types.ts';

export function confirm({ state, config }: Step, peer: ReplicaId, version: Version): void {
  const { key } = version;
  if (!merges(version) || !config.kindOf(key).needsOthers) return;
  const known = state.confirmed.get(key) ?? config.members.map(() => null);
  const before = known[peer];
  const all = before && merges(before) ? joined(before, version, config) : version;
  state.confirmed.set(key, known.with(peer, all));
}

/** Of each other copy of the key; null: nothing is known. */
export const othersOf = ({ state }: Step, key: Key): readonly (Content | null)[] =>
  walkOf(state.ring, key)
    .owners.filter((owner) => owner !== state.self)
    .map((owner) => state.confirmed.get(key)?.[owner]?.value ?? null);
