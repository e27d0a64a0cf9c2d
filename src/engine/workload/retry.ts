/** Simulates a person who tries a request again after the client's automatic retries have failed or timed out. */
import { uniformInteger } from '../kernel/random.ts';
import type { Micros } from '../model.ts';

export interface RetryPolicy {
  /** The delay before each retry, with ±20% jitter. The array's length is the number of retries. */
  backoff: Micros[];
  /**
   * The operation id of a retry. With `same`, the retry reuses the id, which is its idempotency
   * key. With `new`, it gets a new id, so both attempts may take effect.
   */
  id: 'same' | 'new';
}

export const withJitter = (pause: Micros, draw: number): Micros =>
  uniformInteger(Math.round(0.8 * pause), Math.round(1.2 * pause), draw);

/** Returns how long a client waits before it automatically resends a request that was refused. */
export const resendDelay = (draw: number): Micros => uniformInteger(20_000, 60_000, draw);
