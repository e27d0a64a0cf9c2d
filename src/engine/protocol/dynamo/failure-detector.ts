/**
 * A local failure detector (Dynamo §4.8.3). Every replica sends heartbeats to every other, instead
 * of using gossip. A replica suspects a peer that has sent nothing for too long. A false suspicion
 * may fail a request or create a needless hint, but never corrupts data.
 */
import type { ReplicaId } from '../../model.ts';
import { heartbeatFor, rerankPeersByDistance } from './round-trips.ts';
import type { DynamoState, DynamoStep, SuspectTimer } from './types.ts';

const SUSPECT = 'suspect:';

/**
 * Returns true if `timer` is one that marks a peer as suspected when that peer has been silent for
 * too long.
 */
export const isSuspectTimer = (timer: string): timer is SuspectTimer => timer.startsWith(SUSPECT);

export const peerOfSuspectTimer = (timer: SuspectTimer): ReplicaId =>
  Number(timer.slice(SUSPECT.length));

export function isAlive(state: DynamoState, replica: ReplicaId): boolean {
  return !state.suspected.has(replica);
}

function heardFrom({ state, config, monotonicNow, out }: DynamoStep, peer: ReplicaId): void {
  state.heardAt[peer] = monotonicNow;
  if (config.suspectByTimer && peer !== state.self)
    out.setTimer(`${SUSPECT}${peer}`, config.suspectAfter, config.suspectAfter);
}

/**
 * Starts the failure detector after a boot. Every peer is assumed to be alive until `suspectAfter`
 * has passed.
 */
export function startFailureDetector(step: DynamoStep): void {
  for (const peer of step.state.peers) heardFrom(step, peer);
}

/** Marks a message's sender as alive. Returns true if it was suspected until now. */
export function markAlive(step: DynamoStep, from: ReplicaId): boolean {
  const { state, out } = step;
  heardFrom(step, from);
  if (!state.suspected.delete(from)) return false;
  state.placements = new Map();
  out.note({ kind: 'alive-again', replica: from });
  return true;
}

export function markSuspected({ state, out }: DynamoStep, peer: ReplicaId): void {
  state.suspected.add(peer);
  state.placements = new Map();
  out.note({ kind: 'suspected', replica: peer });
}

export function onHeartbeatTimer(step: DynamoStep): void {
  const { state, config, monotonicNow, out } = step;
  for (const peer of state.peers) {
    const isSilent = monotonicNow - state.heardAt[peer]! > config.suspectAfter;
    if (isSilent && !config.suspectByTimer && isAlive(state, peer)) markSuspected(step, peer);
    out.send(peer, heartbeatFor(step, peer));
  }
  rerankPeersByDistance(state);
  out.setTimer('heartbeat', config.heartbeat, config.heartbeat);
}
