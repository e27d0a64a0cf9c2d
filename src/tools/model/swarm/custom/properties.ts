/**
 * The properties that random runs check for a user's own protocol. Such a protocol does not declare
 * its guarantees, so it is tested as a CP system. Its replies to clients must be linearizable, and
 * it must answer again once the faults are repaired.
 */
import { DEFAULT_PROFILE } from '../../../../engine/bugs/profile.ts';
import type { RandomRunProfile } from '../../../../engine/bugs/profile.ts';
import { isAvailableAfterRecovery, propertyBuildersFor } from '../property.ts';

const { safety, liveness } = propertyBuildersFor('custom');
const given = (): boolean => true;

export const CUSTOM_PROPERTIES = [
  safety('linearizable', {
    given,
    holds: ({ simulation }) => simulation.measures().verdict === 'ok',
  }),
  liveness('answers-again', { given, holds: isAvailableAfterRecovery }),
];

/**
 * Returns the profile of random runs for a user's protocol. Clients do not retry, so the protocol
 * does not need to deduplicate requests.
 */
export const profileForCustomProtocol = (source: string): RandomRunProfile => ({
  ...DEFAULT_PROFILE,
  modes: ['custom'],
  custom: { source },
  retries: 0,
  retryAfter: 0,
  switches: 0,
});
