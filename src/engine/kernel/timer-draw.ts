/** Draws the random number that decides how long a randomised timer waits. */
import { createRandomPurpose } from './random.ts';
import type { CausalContext } from './transit.ts';
import type { KeyedRandom } from './random.ts';

const TIMEOUT = createRandomPurpose('timeout');

/**
 * Returns a number in [0, 1). It depends on the replica, the timer's name and the event that set
 * the timer, so unrelated events cannot change it.
 */
export function randomDrawForTimer(
  draws: KeyedRandom,
  slot: number,
  nameHash: number,
  { cause, index }: CausalContext,
): number {
  return draws.uniform(TIMEOUT, slot, nameHash, 0, 0, cause, index);
}
