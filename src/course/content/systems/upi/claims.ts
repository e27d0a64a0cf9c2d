import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  prepared: { measure: 'prepared', unit: 'count' },
  pending: { measure: 'pending', unit: 'count' },
  'since-crash': { measure: 'elapsed', since: 'crash', unit: 'ms' },
} as const satisfies Readings;

const onOne = claimBuilderFor<typeof READINGS>;
const twoPhase = (variant: string) => onOne({ variant, strategy: 'two-phase' });
const RELEASED = { at: { reading: 'prepared', equals: 0, every: ms(10) } };

export const EXPECTED_RESULTS = [
  // After the two-phase commit coordinator crashes, its successor releases the locked funds within 3 s. That allows for
  // three elections of 0.4 to 0.8 s each.
  twoPhase('failover')('successor-frees', 'since-crash', [0, 3000], RELEASED),
  twoPhase('alone')('alone-holds', 'since-crash', [20_000, 60_000], RELEASED),
  // Check that the `pending` reading can detect a stuck payment. If the only coordinator never
  // restarts, it must count one.
  onOne({ variant: 'alone-gone' })('alone-pending', 'pending', 1),
];
