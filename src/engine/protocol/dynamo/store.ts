/**
 * A Dynamo replica's local storage. It holds the versions of the keys that the replica owns, and
 * the hints (missed writes) that it keeps for other replicas. After a crash, both are rebuilt from
 * the journal.
 */

import { INITIAL_STAMP, compareVersionsByStamp } from '../../causality/stamp.ts';
import { EMPTY_VERSION_VECTOR, dominates, joinVectors } from '../../causality/version-vector.ts';
import { INITIAL_VERSION_ID, withItemAppended } from '../../model.ts';
import type { Content, Key, ReplicaId } from '../../model.ts';
import { journalRecordForVersion } from './applied-record.ts';
import { dynamoAssertions } from './assertions.ts';
import { dropHints, findMatchingHint, putHint } from './hints.ts';
import {
  INITIAL_CRDT_METADATA,
  hasChangesMissingFrom,
  joinCrdtVersions,
  isCrdtVersion,
} from './crdt-versions.ts';
import { preferenceListOf } from './ring.ts';
import type {
  DynamoConfig,
  DynamoJournalRecord,
  DynamoState,
  Hint,
  DynamoStep,
  DynamoVersion,
} from './types.ts';

export function isOwner(state: DynamoState, key: Key, replica: ReplicaId): boolean {
  return preferenceListOf(state.ring, key).isOwner[replica] === true;
}

const NO_CONTENT: Content = { data: null };

export function initialVersion(config: DynamoConfig, key: Key): DynamoVersion {
  const written = config.initial[key];
  const kind = config.kindOf(key);
  const content = written === undefined ? NO_CONTENT : kind.initial(written);
  const value = { id: INITIAL_VERSION_ID, ...content };
  const first = { key, value, stamp: INITIAL_STAMP, vector: EMPTY_VERSION_VECTOR, seen: null };
  if (!kind.join) return first;
  const { merged, mark } = INITIAL_CRDT_METADATA;
  return { ...first, value: { ...value, mark }, merged };
}

/**
 * Returns true if `a` beats `b` under last-write-wins. For a CRDT, returns true if `a` has a change
 * that `b` lacks.
 */
export function wouldUpdate(a: DynamoVersion, b: DynamoVersion, config: DynamoConfig): boolean {
  if (isCrdtVersion(a) && isCrdtVersion(b)) return hasChangesMissingFrom(a, b);
  const order = compareVersionsByStamp(a, b);
  if (config.bug === 'lww-keeps-older') return order < 0;
  return order > 0;
}

export function newestVersionOf(
  versions: readonly DynamoVersion[],
  config: DynamoConfig,
): DynamoVersion {
  return versions.reduce((best, version) => {
    if (isCrdtVersion(best) && isCrdtVersion(version))
      return joinCrdtVersions(best, version, config);
    return wouldUpdate(version, best, config) ? version : best;
  });
}

export function storedVersion(state: DynamoState, config: DynamoConfig, key: Key): DynamoVersion {
  return state.store.get(key) ?? initialVersion(config, key);
}

/**
 * Returns the version that a read gets from this replica. A replica that does not own the key also
 * checks its hints.
 */
export function readableVersion(state: DynamoState, config: DynamoConfig, key: Key): DynamoVersion {
  const own = storedVersion(state, config, key);
  if (isOwner(state, key, state.self)) return own;
  const hinted = state.hints.list.filter(({ version }) => version.key === key);
  return newestVersionOf([own, ...hinted.map(({ version }) => version)], config);
}

/**
 * Merges a version into the local store. Applying the same version again has no effect. If
 * `overwritesNewer` is true, the version replaces even a newer version.
 */
export function applyVersion(
  step: DynamoStep,
  version: DynamoVersion,
  overwritesNewer = false,
): void {
  const { state, config, out } = step;
  const { key } = version;
  const current = storedVersion(state, config, key);
  if (isCrdtVersion(current) && isCrdtVersion(version))
    return storeJoined(step, joinCrdtVersions(current, version, config));
  if (compareVersionsByStamp(current, version) === 0) return;
  const wins = overwritesNewer || wouldUpdate(version, current, config);
  const winner = wins ? version : current;
  const dropped = wins ? current : version;
  const knew = recordSeen(state, version);
  if (wins) {
    const taken = withTombstoneBug(version, config);
    dynamoAssertions.active?.storing(step, current, taken);
    state.store.set(key, taken);
    state.changedKeys = withItemAppended(state.changedKeys, key);
    out.persist(journalRecordForVersion(taken), config.commitLog === 'batch');
  }
  // If a client retries through another coordinator, the same write gets a second timestamp. So two
  // versions with the same id are one write, and do not conflict.
  const sameId = current.value.id === version.value.id;
  // Report a concurrent version that last-write-wins discards, but only the first time it is seen.
  if (!knew && !sameId && !dominates(winner.vector, dropped.vector)) {
    out.note({ kind: 'superseded', key, winner: winner.value.id, dropped: dropped.value.id });
  }
}

/**
 * Stores a merged CRDT version. The version is always synced to disk before any reply is sent.
 * Otherwise the replica could lose its own change in a crash, and then reuse that change's sequence
 * number.
 */
function storeJoined(step: DynamoStep, version: DynamoVersion): void {
  const { state, config, out } = step;
  const { key } = version;
  if (state.store.get(key) === version) return;
  dynamoAssertions.active?.storing(step, storedVersion(state, config, key), version);
  recordSeen(state, version);
  state.store.set(key, version);
  state.changedKeys = withItemAppended(state.changedKeys, key);
  out.persist(journalRecordForVersion(version));
}

/**
 * Applies the injected bug `tombstone-dropped`, if it is on. The bug removes a delete's timestamp,
 * so an old value can reappear.
 */
function withTombstoneBug(version: DynamoVersion, { bug }: DynamoConfig): DynamoVersion {
  const dropped = bug === 'tombstone-dropped' && version.value.data === null;
  return dropped ? { ...version, stamp: INITIAL_STAMP } : version;
}

/** Stores and journals a hint: a copy of `version` to deliver later to the replica `absent`. */
export function storeHint(step: DynamoStep, absent: ReplicaId, version: DynamoVersion): void {
  const { state, config, now, out } = step;
  const { members } = config;
  const owner =
    config.bug === 'hint-for-wrong-copy'
      ? members[(members.indexOf(absent) + 1) % members.length]!
      : absent;
  const { id } = version.value;
  const known = findMatchingHint(state.hints, owner, version);
  if (known !== undefined && !wouldUpdate(version, known.version, config)) return;
  const winner = known ? newestVersionOf([known.version, version], config) : version;
  const hint: Hint = { owner, version: winner, storedAt: now };
  addHintInMemory(state, hint);
  out.persist({ kind: 'hint-stored', hint }, config.commitLog === 'batch');
  out.note({ kind: 'hint-stored', owner, key: version.key, version: id });
}

/** Adds a hint to the replica's in-memory state, without journaling it. */
export function addHintInMemory(state: DynamoState, hint: Hint): void {
  putHint(state.hints, hint);
  recordSeen(state, hint.version);
}

export function removeHints(
  step: DynamoStep,
  owner: ReplicaId,
  ids: readonly number[],
): readonly Hint[] {
  const removed = dropHints(step.state.hints, owner, ids);
  // Persist the removal without waiting for the disk. If a crash loses this record, the hints are
  // just handed off again, which is harmless.
  if (removed.length > 0) step.out.persist({ kind: 'hints-removed', owner, ids }, false);
  return removed;
}

export function replayJournalRecord(state: DynamoState, record: DynamoJournalRecord): void {
  switch (record.kind) {
    case 'applied':
      state.store.set(record.version.key, record.version);
      recordSeen(state, record.version);
      return;
    case 'hint-stored':
      addHintInMemory(state, record.hint);
      return;
    case 'hints-removed':
      dropHints(state.hints, record.owner, record.ids);
      return;
    case 'paxos-acceptor':
      state.paxos.acceptors.set(record.key, record.acceptor);
      return;
    case 'paxos-ballot':
      state.paxos.highestBallots.set(record.key, record.ballot);
      return;
    default:
      record satisfies never;
  }
}

/**
 * A timestamp below this limit is assumed to come from a counter instead of the clock. Clock skew
 * can make a replica's clock negative, but timestamps must be positive. Such a replica stamps its
 * writes 1 µs, 2 µs and so on instead.
 */
const MAX_COUNTED_STAMP = 1000;

/** Merges `version` into the key's version vector. Returns true if the vector already included it. */
function recordSeen(state: DynamoState, version: DynamoVersion): boolean {
  const { key, vector } = version;
  const context = state.contexts.get(key) ?? EMPTY_VERSION_VECTOR;
  const all = joinVectors(context, vector);
  if (all !== context) state.contexts.set(key, all);
  // Raise `lastStamp` to the latest timestamp that this replica has issued, so that no timestamp is
  // reused after a crash.
  //
  // With `volatileTimestamps`, a crash is meant to forget the issued timestamps, so this is
  // skipped. The exception is a timestamp below `MAX_COUNTED_STAMP`, which came from a counter that
  // stands in for a negative clock. Restarting that counter would reorder writes that a real clock
  // would have kept in order.
  const issued = vector[state.self] ?? 0;
  if (!state.placementConfig.volatileTimestamps || issued < MAX_COUNTED_STAMP)
    state.lastStamp = Math.max(state.lastStamp, issued);
  state.recentWrites.add(version);
  return all === context;
}
