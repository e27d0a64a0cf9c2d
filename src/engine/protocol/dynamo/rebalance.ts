/**
 * Rebalances an escrow CRDT (a bounded counter), in which each replica may spend only its own
 * share. Once a second, a replica transfers spending rights to live peers. A transfer is persisted
 * before it is sent. If its message is lost, anti-entropy delivers the transfer later.
 */
import type { Micros } from '../../model.ts';
import { isAlive } from './failure-detector.ts';
import { withLocalChange, isCrdtVersion } from './crdt-versions.ts';
import { preferenceListOf } from './ring.ts';
import { applyVersion, isOwner } from './store.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

const REBALANCE_INTERVAL: Micros = 1_000_000;

export function scheduleRebalance({ state, config, out }: DynamoStep): void {
  const tends = [...state.store.keys()].some((key) => config.kindOf(key).tend);
  if (tends) out.setTimer('tend', REBALANCE_INTERVAL, REBALANCE_INTERVAL);
}

function rebalanced(
  { state, config, now }: DynamoStep,
  version: DynamoVersion,
): DynamoVersion | null {
  const { self, ring } = state;
  const { key, value, stamp, seen } = version;
  const { tend } = config.kindOf(key);
  if (!tend || !isCrdtVersion(version)) return null;
  const heard = preferenceListOf(ring, key).owners.filter(
    (peer) => peer !== self && isAlive(state, peer),
  );
  const content = tend(value, { replica: self, replicaCount: config.members.length, heard });
  if (!content) return null;
  state.lastStamp = Math.max(now, state.lastStamp + 1, stamp[0] + 1);
  // A version's id is normally that of the client operation that wrote it. Rebalancing has no such
  // operation, so the new version keeps the previous version's id.
  return { ...withLocalChange(version, value, content, self, [state.lastStamp, self]), seen };
}

export function onRebalanceTimer(step: DynamoStep): void {
  const { state, out } = step;
  const made = [...state.store.values()].flatMap((version) => rebalanced(step, version) ?? []);
  for (const version of made) applyVersion(step, version);
  for (const peer of state.peers) {
    const versions = made.filter(({ key }) => isOwner(state, key, peer));
    if (versions.length > 0 && isAlive(state, peer))
      out.send(peer, { kind: 'merkle-versions', leaves: [], versions, answer: false });
  }
  scheduleRebalance(step);
}
