/**
 * Implements hinted handoff (Dynamo §4.6). When a replica misses a write, another replica keeps a
 * copy for it, called a hint. The hint is sent when its target seems alive, and deleted once the
 * target acknowledges it.
 */
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { ReplicaId } from '../../model.ts';
import {
  BEFORE_ALL_WRITES,
  trackUndelivered,
  markDelivered,
  tracksStaleness,
} from './staleness-bounds.ts';
import { recordPeerConfirmation } from './confirmed.ts';
import { isAlive } from './failure-detector.ts';
import { hintIdOf } from './hints.ts';
import { addHintInMemory, applyVersion, removeHints, storeHint } from './store.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

/**
 * The maximum number of hints in one handoff message. Each acknowledgement triggers the next batch.
 */
const BATCH = 64;

export function sendHints(step: DynamoStep, owner: ReplicaId): void {
  const { state, config, out } = step;
  const versions = state.hints.list
    .filter((hint) => hint.owner === owner)
    .slice(0, BATCH)
    .map(({ version }) => version);
  if (versions.length === 0) return;
  out.send(owner, { kind: 'handoff', versions });
  if (config.bug === 'hint-dropped-before-ack') {
    removeHints(step, owner, versions.map(hintIdOf));
  }
}

/** Handles a batch of hints from the replica `from`: the versions that this replica missed. */
export function onHandoff(
  step: DynamoStep,
  from: ReplicaId,
  versions: readonly DynamoVersion[],
): void {
  for (const version of versions) applyVersion(step, version);
  step.out.send(from, { kind: 'handoff-ack', ids: versions.map(hintIdOf) });
}

/** Deletes the hints that `owner`, the replica they were meant for, has acknowledged. */
export function onHandoffAck(step: DynamoStep, owner: ReplicaId, ids: readonly number[]): void {
  const handed = removeHints(step, owner, ids);
  if (handed.length === 0) return;
  for (const { version } of handed) {
    markDelivered(step, owner, version);
    recordPeerConfirmation(step, owner, version);
  }
  const versions = handed.map(({ version }) => version.value.id);
  step.out.note({ kind: 'hint-handed-off', owner, versions });
  sendHints(step, owner);
}

/**
 * Stores a hint for a replica (`owner`) that missed a write. As in Cassandra, no hint is stored if
 * `owner` has been down for longer than the hint window. As a simplification, the measured downtime
 * starts again when this replica restarts.
 *
 * The fallback replicas of a sloppy quorum do not use this function. They must always store their
 * hints, because those hints count towards the write quorum.
 */
export function storeHintIfWithinWindow(
  step: DynamoStep,
  owner: ReplicaId,
  version: DynamoVersion,
): void {
  const { state, config, monotonicNow, out } = step;
  const isGone = !isAlive(state, owner) && monotonicNow - state.heardAt[owner]! > config.hintWindow;
  if (!isGone) return storeHint(step, owner, version);
  out.note({ kind: 'no-hint', owner, key: version.key, version: version.value.id });
}

/**
 * After a restart, resends every stored version to all peers. This is done only if staleness is
 * tracked. To bound staleness, a replica must know which writes each peer has, and the crash erased
 * that knowledge.
 */
export function resendAllAfterRestart(step: DynamoStep): void {
  const { state, config, now } = step;
  if (!tracksStaleness(config)) return;
  for (const version of state.store.values()) {
    if (version.value.id === INITIAL_VERSION_ID) continue;
    trackUndelivered(step, version, BEFORE_ALL_WRITES);
    if (!config.hintedHandoff) continue;
    for (const owner of state.peers) addHintInMemory(state, { owner, version, storedAt: now });
  }
  for (const owner of state.peers) sendHints(step, owner);
}

/** Resends stored hints to the live replicas that they are meant for, in case a message was lost. */
export function onHintsTimer(step: DynamoStep): void {
  const { state, config, out } = step;
  const owners = new Set(state.hints.list.map(({ owner }) => owner));
  for (const owner of owners) if (isAlive(state, owner)) sendHints(step, owner);
  out.setTimer('hints', config.hintInterval, config.hintInterval);
}
