/** What payments between banks must show, and why a run comes to such numbers. */
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { claimsOn } from '../system.ts';

export const READINGS = {
  prepared: { measure: 'prepared', unit: 'count' },
  pending: { measure: 'pending', unit: 'count' },
  'since-crash': { measure: 'elapsed', since: 'crash', unit: 'ms' },
} as const satisfies Readings;

const onOne = claimsOn<typeof READINGS>;
const twoPhase = (variant: string) => onOne({ variant, strategy: 'two-phase' });
/** No bank holds the money any longer. */
const RELEASED = { at: { reading: 'prepared', equals: 0, every: ms(10) } };

export const CLAIMS = [
  // An election takes 0.4 to 0.8 s, rarely twice more.
  twoPhase('failover')('successor-frees', 'since-crash', [0, 3000], RELEASED),
  // One machine has no successor.
  twoPhase('alone')('alone-holds', 'since-crash', [20_000, 60_000], RELEASED),
  // The counter-run of "no Pending is left".
  onOne({ variant: 'alone-gone' })('alone-pending', 'pending', 1),
];
