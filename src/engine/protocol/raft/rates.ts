/**
 * So many a second, and as many at once after a quiet second: a token bucket, kept as the time at which it is
 * full again (the generic cell rate algorithm, ITU-T I.371).
 */
import type { Micros } from '../../model.ts';

const SECOND: Micros = 1_000_000;

/** When the bucket is full again after one more; null: it is empty. */
export function taken(fullAt: Micros, perSecond: number, now: Micros): Micros | null {
  const next = Math.max(fullAt, now) + Math.floor(SECOND / perSecond);
  return next - now > SECOND ? null : next;
}

/** By service. Never changed, only replaced. */
export type Buckets = ReadonlyMap<string, Micros>;
export const FULL: Buckets = new Map();

/** The buckets after a wish that needs these services; null: one of them has had its share. */
export function within(
  buckets: Buckets,
  needs: readonly string[],
  limits: Readonly<Record<string, number>>,
  now: Micros,
): Buckets | null {
  const left = new Map(buckets);
  for (const service of new Set(needs)) {
    if (!Object.hasOwn(limits, service)) continue;
    const fullAt = taken(buckets.get(service) ?? 0, limits[service]!, now);
    if (fullAt === null) return null;
    left.set(service, fullAt);
  }
  return left;
}
