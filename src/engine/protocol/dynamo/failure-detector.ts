/**
 * A local failure detector (Dynamo §4.8.3) with all-to-all heartbeats, not gossip. It suspects replicas that stay
 * silent. A false suspicion may fail a request or create a needless hint, but is safe.
 */
import type { ReplicaId } from '../../model.ts';
import { heartbeatFor, keepInOrder } from './round-trips.ts';
import type { DynamoState, DynamoStep } from './types.ts';

export function isAlive(state: DynamoState, replica: ReplicaId): boolean {
  return !state.suspected.has(replica);
}

/** After a start, assumes that every peer is alive until `suspectAfter` has passed. */
export function startDetecting({ state, monotonicNow }: DynamoStep): void {
  for (const peer of state.peers) state.heardAt[peer] = monotonicNow;
}

/** Marks a message's sender as alive. Returns true if it was suspected until now. */
export function markAlive({ state, monotonicNow, out }: DynamoStep, from: ReplicaId): boolean {
  state.heardAt[from] = monotonicNow;
  if (!state.suspected.delete(from)) return false;
  state.placements = new Map();
  out.note({ kind: 'alive-again', replica: from });
  return true;
}

export function onHeartbeatTimer(step: DynamoStep): void {
  const { state, config, monotonicNow, out } = step;
  for (const peer of state.peers) {
    const silent = monotonicNow - state.heardAt[peer]!;
    if (silent > config.suspectAfter && isAlive(state, peer)) {
      state.suspected.add(peer);
      state.placements = new Map();
      out.note({ kind: 'suspected', replica: peer });
    }
    out.send(peer, heartbeatFor(step, peer));
  }
  keepInOrder(state);
  out.setTimer('heartbeat', config.heartbeat, config.heartbeat);
}
