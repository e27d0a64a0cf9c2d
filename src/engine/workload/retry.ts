/** Retries after a refusal or timeout, as when a person taps again. They follow the retries within one deadline. */
import { uniformInteger } from '../kernel/random.ts';
import type { Micros } from '../model.ts';

export interface RetryPolicy {
  /** The pause before each retry, which varies by 20 % either way. Its length is the number of retries. */
  backoff: Micros[];
  /**
   * `same`: a retry has the first try's operation id, which is its idempotency key. `new`: it is a new operation,
   * so both may take effect.
   */
  id: 'same' | 'new';
}

export const withJitter = (pause: Micros, draw: number): Micros =>
  uniformInteger(Math.round(0.8 * pause), Math.round(1.2 * pause), draw);
