/**
 * Timestamps for last-writer-wins. A stamp is a pair of a clock time and a replica id. The greater
 * pair wins, so all replicas break ties in the same way.
 */
import type { HeldVersion, Key } from '../model.ts';

/**
 * A last-writer-wins timestamp: the clock time in microseconds, and the id of the replica that made
 * the stamp.
 */
export type Stamp = readonly [time: number, replica: number];

/** The stamp of initial values, lower than any stamp that a clock produces. */
export const INITIAL_STAMP: Stamp = [0, -1];

/**
 * Compares two stamps. The result is negative if `a` loses to `b`, 0 if they are equal, and
 * positive if `a` wins.
 */
export function compareStamps(a: Stamp, b: Stamp): number {
  return a[0] - b[0] || a[1] - b[1];
}

interface Stamped {
  readonly stamp: Stamp;
  readonly value: { readonly id: number };
}

export function compareVersionsByStamp(a: Stamped, b: Stamped): number {
  return compareStamps(a.stamp, b.stamp) || a.value.id - b.value.id;
}

export function newestVersionPerKey(versions: readonly HeldVersion[]): HeldVersion[] {
  const newest = new Map<Key, HeldVersion>();
  for (const version of versions) {
    const known = newest.get(version.key);
    if (!known || compareVersionsByStamp(version, known) > 0) newest.set(version.key, version);
  }
  return [...newest.values()];
}
