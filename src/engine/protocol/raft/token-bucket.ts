/** A token-bucket rate limiter that allows a burst of one second's worth of tokens (GCRA, ITU-T I.371). */
import { SECOND } from '../../model.ts';
import type { Micros } from '../../model.ts';

/**
 * Takes one token from a bucket. The bucket's whole state is `fullAt`, the time at which it will be
 * full again. Returns the new `fullAt`, or null if no token is available.
 */
export function takeToken(fullAt: Micros, perSecond: number, now: Micros): Micros | null {
  const next = Math.max(fullAt, now) + Math.floor(SECOND / perSecond);
  return next - now > SECOND ? null : next;
}

/**
 * The token bucket of each service, stored as the time at which the bucket will be full again. A
 * service without an entry has a full bucket.
 */
export type TokenBuckets = ReadonlyMap<string, Micros>;
export const FULL_TOKEN_BUCKETS: TokenBuckets = new Map();

/** Takes a token from the bucket of each needed service. Returns the new buckets, or null if any is empty. */
export function takeTokens(
  buckets: TokenBuckets,
  needs: readonly string[],
  limits: Readonly<Record<string, number>>,
  now: Micros,
): TokenBuckets | null {
  const left = new Map(buckets);
  for (const service of new Set(needs)) {
    if (!Object.hasOwn(limits, service)) continue;
    const fullAt = takeToken(buckets.get(service) ?? 0, limits[service]!, now);
    if (fullAt === null) return null;
    left.set(service, fullAt);
  }
  return left;
}
