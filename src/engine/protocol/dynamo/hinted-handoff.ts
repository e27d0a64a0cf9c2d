/**
 * Hinted handoff (Dynamo §4.6): versions kept for an absent replica are handed over once it is
 * believed alive again, and forgotten only when it has acknowledged them.
 */
import { INITIAL } from '../../model.ts';
import type { ReplicaId } from '../../model.ts';
import { NEVER, owe, settle, tellsAges } from './ages.ts';
import { confirm } from './confirmed.ts';
import { isAlive } from './failure-detector.ts';
import { nameOf } from './hints.ts';
import { addHint, apply, removeHints, storeHint } from './store.ts';
import type { Step, Version } from './types.ts';

/** Hints in one message; the acknowledgement asks for the next. */
const BATCH = 64;

/** Sends the oldest hints kept for `owner`, if any. */
export function handOff(step: Step, owner: ReplicaId): void {
  const { state, config, out } = step;
  const versions = state.hints.list
    .filter((hint) => hint.owner === owner)
    .slice(0, BATCH)
    .map(({ version }) => version);
  if (versions.length === 0) return;
  out.send(owner, { kind: 'handoff', versions });
  if (config.bug === 'hint-dropped-before-ack') {
    removeHints(step, owner, versions.map(nameOf));
  }
}

export function onHandoff(step: Step, from: ReplicaId, versions: readonly Version[]): void {
  for (const version of versions) apply(step, version);
  step.out.send(from, { kind: 'handoff-ack', ids: versions.map(nameOf) });
}

export function onHandoffAck(step: Step, owner: ReplicaId, ids: readonly number[]): void {
  const handed = removeHints(step, owner, ids);
  if (handed.length === 0) return;
  for (const { version } of handed) {
    settle(step, owner, version);
    confirm(step, owner, version);
  }
  const versions = handed.map(({ version }) => version.value.id);
  step.out.note({ kind: 'hint-handed-off', owner, versions });
  handOff(step, owner);
}

/**
 * Keeps a version for an owner that did not get it, unless that has been down for too long (Cassandra's hint
 * window). Not for stand-ins: what they keep is what the write rests on.
 * Simplified: a replica that restarts begins to count anew.
 */
export function hintFor(step: Step, owner: ReplicaId, version: Version): void {
  const { state, config, steady, out } = step;
  const isGone = !isAlive(state, owner) && steady - state.heardAt[owner]! > config.hintWindow;
  if (!isGone) return storeHint(step, owner, version);
  out.note({ kind: 'no-hint', owner, key: version.key, version: version.value.id });
}

/**
 * Whoever was down has forgotten what it had not sent to whom. Where answers say how old they are it owes all
 * that it holds to all others, and hands it over. Not in the journal: the next start owes it again.
 */
export function oweAll(step: Step): void {
  const { state, config, now } = step;
  if (!tellsAges(config)) return;
  for (const version of state.store.values()) {
    if (version.value.id === INITIAL) continue;
    owe(step, version, NEVER);
    if (!config.hintedHandoff) continue;
    for (const owner of state.peers) addHint(state, { owner, version, storedAt: now });
  }
  for (const owner of state.peers) handOff(step, owner);
}

/** Tries every live owner again: a handoff may have been lost. */
export function onHintsTimer(step: Step): void {
  const { state, config, out } = step;
  const owners = new Set(state.hints.list.map(({ owner }) => owner));
  for (const owner of owners) if (isAlive(state, owner)) handOff(step, owner);
  out.setTimer('hints', config.hintInterval, config.hintInterval);
}
