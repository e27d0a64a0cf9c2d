/**
 * Functions for the versions of a state-based CRDT (Shapiro et al. 2011, §2). Such versions are
 * compared by version vector and not by timestamp, and concurrent versions are merged.
 */
import { hashIntegers } from '../../causality/hash.ts';
import { compareVersionsByStamp } from '../../causality/stamp.ts';
import {
  EMPTY_VERSION_VECTOR,
  advanceVector,
  dominates,
  joinVectors,
} from '../../causality/version-vector.ts';
import type { VersionVector } from '../../causality/version-vector.ts';
import type { Content, ReplicaId, Request } from '../../model.ts';
import type { DynamoConfig, DynamoVersion } from './types.ts';

/** A version of a CRDT. `merged` is the version vector of all the changes that it includes. */
export interface CrdtVersion extends DynamoVersion {
  readonly merged: VersionVector;
}

export const isCrdtVersion = (version: DynamoVersion): version is CrdtVersion =>
  version.merged !== undefined;

/** Returns true if `a` includes a change that `b` lacks. */
export const hasChangesMissingFrom = (a: CrdtVersion, b: CrdtVersion): boolean =>
  !dominates(b.merged, a.merged);

/**
 * Returns a hash of a version vector. It identifies a CRDT's state, because equal vectors imply
 * equal content.
 */
export const hashVersionVector = (merged: VersionVector): number => hashIntegers(merged);

/** Merges two versions of a CRDT into one that includes the changes of both. */
export function joinCrdtVersions(
  a: CrdtVersion,
  b: CrdtVersion,
  config: DynamoConfig,
): CrdtVersion {
  if (!hasChangesMissingFrom(b, a)) return a;
  if (!hasChangesMissingFrom(a, b)) return b;
  const latest = compareVersionsByStamp(a, b) < 0 ? b : a;
  const merged = joinVectors(a.merged, b.merged);
  const content = config.kindOf(a.key).join!(a.value, b.value);
  return {
    ...latest,
    value: { id: latest.value.id, ...content, mark: hashVersionVector(merged) },
    vector: joinVectors(a.vector, b.vector),
    merged,
  };
}

/** Returns the new CRDT version after `replica` changes the value in `base` to `content`. */
export function withLocalChange(
  base: CrdtVersion,
  { id }: Pick<Request, 'id'>,
  content: Content,
  replica: ReplicaId,
  stamp: DynamoVersion['stamp'],
): CrdtVersion {
  const [time] = stamp;
  const merged = advanceVector(base.merged, replica, time);
  return {
    key: base.key,
    value: { id, ...content, mark: hashVersionVector(merged) },
    stamp,
    vector: advanceVector(base.vector, replica, time),
    seen: base.value,
    merged,
  };
}

/** The version vector (`merged`) and its hash (`mark`) for a CRDT that has had no changes yet. */
export const INITIAL_CRDT_METADATA = {
  merged: EMPTY_VERSION_VECTOR,
  mark: hashVersionVector(EMPTY_VERSION_VECTOR),
} as const;
