/**
 * What a replica holds: its own versions under last-writer-wins, and hints for others.
 * Every change that must survive is journalled.
 */
import { FIRST_STAMP, compareVersions } from '../../causality/stamp.ts';
import { NO_HISTORY, dominates, join } from '../../causality/version-vector.ts';
import { INITIAL, appended } from '../../model.ts';
import type { Content, Key, ReplicaId } from '../../model.ts';
import { applied } from './applied.ts';
import { dropHints, hintLike, putHint } from './hints.ts';
import { NOTHING_MERGED, hasMore, joined, merges } from './joining.ts';
import { walkOf } from './ring.ts';
import type { DynamoConfig, DynamoRecord, DynamoState, Hint, Step, Version } from './types.ts';

export function isOwner(state: DynamoState, key: Key, replica: ReplicaId): boolean {
  return walkOf(state.ring, key).isOwner[replica] === true;
}

const NOTHING: Content = { data: null };

/** The version of a key that no operation wrote. */
export function initialVersion(config: DynamoConfig, key: Key): Version {
  const written = config.initial[key];
  const kind = config.kindOf(key);
  const content = written === undefined ? NOTHING : kind.initial(written);
  const value = { id: INITIAL, ...content };
  const first = { key, value, stamp: FIRST_STAMP, vector: NO_HISTORY, seen: null };
  if (!kind.join) return first;
  const { merged, mark } = NOTHING_MERGED;
  return { ...first, value: { ...value, mark }, merged };
}

/** Last writer wins: whether `a` supersedes `b`. Where versions merge: whether it has anything that `b` lacks. */
export function supersedes(a: Version, b: Version, config: DynamoConfig): boolean {
  if (merges(a) && merges(b)) return hasMore(a, b);
  const order = compareVersions(a, b);
  if (config.bug === 'lww-keeps-older') return order < 0;
  return order > 0;
}

/** Where versions merge: all that any of them has. */
export function newestOf(versions: readonly Version[], config: DynamoConfig): Version {
  return versions.reduce((best, version) => {
    if (merges(best) && merges(version)) return joined(best, version, config);
    return supersedes(version, best, config) ? version : best;
  });
}

export function stored(state: DynamoState, config: DynamoConfig, key: Key): Version {
  return state.store.get(key) ?? initialVersion(config, key);
}

/**
 * What a read finds here. In sloppy mode a stand-in answers with its hints, too; an owner has in
 * its own store whatever it keeps for others.
 */
export function readable(state: DynamoState, config: DynamoConfig, key: Key): Version {
  const own = stored(state, config, key);
  if (isOwner(state, key, state.self)) return own;
  const hinted = state.hints.list.filter(({ version }) => version.key === key);
  return newestOf([own, ...hinted.map(({ version }) => version)], config);
}

/**
 * Merges a version into this replica's own store. Applying it twice changes nothing. `blindly`: whatever
 * is there.
 */
export function apply(step: Step, version: Version, blindly = false): void {
  const { state, config, out } = step;
  const { key } = version;
  const current = stored(state, config, key);
  if (merges(current) && merges(version)) return take(step, joined(current, version, config));
  if (compareVersions(current, version) === 0) return;
  const wins = blindly || supersedes(version, current, config);
  const kept = wins ? version : current;
  const dropped = wins ? current : version;
  const knew = keep(state, version);
  if (wins) {
    const taken = undated(version, config);
    state.store.set(key, taken);
    state.changed = appended(state.changed, key);
    out.persist(applied(taken), config.commitLog === 'batch');
  }
  // A retry through another coordinator may carry the same id under another stamp.
  const sameId = current.value.id === version.value.id;
  // A version met before was already weighed; say so once.
  if (!knew && !sameId && !dominates(kept.vector, dropped.vector)) {
    out.note({ kind: 'superseded', key, kept: kept.value.id, dropped: dropped.value.id });
  }
}

/**
 * Keeps what was joined. On the disk before anybody is answered, whatever the commit log says: a copy that
 * forgot a change of its own would count its next one as that.
 */
function take({ state, out }: Step, version: Version): void {
  const { key } = version;
  if (state.store.get(key) === version) return;
  keep(state, version);
  state.store.set(key, version);
  state.changed = appended(state.changed, key);
  out.persist(applied(version));
}

/** A removal whose date is thrown away: whatever older version still comes by brings the key back. */
function undated(version: Version, { bug }: DynamoConfig): Version {
  const dropped = bug === 'tombstone-dropped' && version.value.data === null;
  return dropped ? { ...version, stamp: FIRST_STAMP } : version;
}

/** Keeps a version for an absent owner, in the separate hint store. */
export function storeHint(step: Step, absent: ReplicaId, version: Version): void {
  const { state, config, now, out } = step;
  const { members } = config;
  const owner =
    config.bug === 'hint-for-wrong-copy'
      ? members[(members.indexOf(absent) + 1) % members.length]!
      : absent;
  const { id } = version.value;
  const known = hintLike(state.hints, owner, version);
  if (known !== undefined && !supersedes(version, known.version, config)) return;
  const kept = known ? newestOf([known.version, version], config) : version;
  const hint: Hint = { owner, version: kept, storedAt: now };
  addHint(state, hint);
  out.persist({ kind: 'hint-stored', hint }, config.commitLog === 'batch');
  out.note({ kind: 'hint-stored', owner, key: version.key, version: id });
}

export function addHint(state: DynamoState, hint: Hint): void {
  putHint(state.hints, hint);
  keep(state, hint.version);
}

/** Forgets hints. Returns those that were there. */
export function removeHints(step: Step, owner: ReplicaId, ids: readonly number[]): readonly Hint[] {
  const removed = dropHints(step.state.hints, owner, ids);
  // Losing this record only means handing hints over twice, which is harmless.
  if (removed.length > 0) step.out.persist({ kind: 'hints-removed', owner, ids }, false);
  return removed;
}

/** Redoes one journal record on a booting replica. */
export function replay(state: DynamoState, record: DynamoRecord): void {
  switch (record.kind) {
    case 'applied':
      state.store.set(record.version.key, record.version);
      keep(state, record.version);
      return;
    case 'hint-stored':
      addHint(state, record.hint);
      return;
    case 'hints-removed':
      dropHints(state.hints, record.owner, record.ids);
      return;
    default:
      record satisfies never;
  }
}

/**
 * Notes that a version was held here: its causal history, its id, and its stamp if made here. True when all
 * of that history was known.
 */
function keep(state: DynamoState, version: Version): boolean {
  const { key, vector } = version;
  const context = state.contexts.get(key) ?? NO_HISTORY;
  const all = join(context, vector);
  if (all !== context) state.contexts.set(key, all);
  // An own event's counter is the time of its stamp: never reuse one after a crash.
  state.lastStamp = Math.max(state.lastStamp, vector[state.self] ?? 0);
  state.remembered.add(version);
  return all === context;
}
