import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';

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
  // Control case: if the only coordinator never restarts, the `pending` metric must count the stuck payment.
  onOne({ variant: 'alone-gone' })('alone-pending', 'pending', 1),
];
