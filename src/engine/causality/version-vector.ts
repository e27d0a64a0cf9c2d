/**
 * Version vectors (Dynamo §4.4 calls them vector clocks). A vector has one counter per replica. For
 * example, [2, 1] describes a version that descends from the first two events of replica 0 and the
 * first event of replica 1. A missing entry counts as 0.
 */

export type VersionVector = readonly number[];

export type Causality = 'equal' | 'before' | 'after' | 'concurrent';

export const EMPTY_VERSION_VECTOR: VersionVector = [];

/** Returns the element-wise maximum, which is the least vector that dominates both `a` and `b`. */
export function joinVectors(a: VersionVector, b: VersionVector): VersionVector {
  if (dominates(a, b)) return a;
  if (dominates(b, a)) return b;
  const [longer, shorter] = a.length < b.length ? [b, a] : [a, b];
  return longer.map((counter, replica) => Math.max(counter, shorter[replica] ?? 0));
}

/**
 * Returns true if `a` is at least `b` in every entry, which means that `a` equals `b` or descends
 * from it.
 */
export function dominates(a: VersionVector, b: VersionVector): boolean {
  for (let replica = 0; replica < b.length; replica += 1) {
    if (b[replica]! > (a[replica] ?? 0)) return false;
  }
  return true;
}

/**
 * Returns the causal order of `a` relative to `b`. For example, 'after' means that `a` descends
 * from `b`.
 */
export function compareVectors(a: VersionVector, b: VersionVector): Causality {
  const knowsB = dominates(a, b);
  const knownToB = dominates(b, a);
  if (knowsB && knownToB) return 'equal';
  if (knowsB) return 'after';
  return knownToB ? 'before' : 'concurrent';
}

/** Returns `vector` with `replica`'s entry set to `counter`, which must exceed the current entry. */
export function advanceVector(
  vector: VersionVector,
  replica: number,
  counter: number,
): VersionVector {
  const next = vector.slice();
  while (next.length <= replica) next.push(0);
  next[replica] = counter;
  return next;
}
