import type { System } from '../system.ts';
import { CLAIMS, READINGS } from './claims.ts';
import { BACKWARDS } from './people.ts';
import { merging, timelineWith } from './scenario.ts';
import { TRIES, told } from './shown.ts';

export const MERGING: System = {
  scenario: merging,
  variants: {
    likes: { only: { service: 'likes' } },
    list: { only: { service: 'shared' } },
    backwards: { only: { service: 'shared' }, timeline: timelineWith(BACKWARDS) },
    seats: { only: { service: 'seats' } },
    'one-city': { only: { service: 'seats', site: 'mumbai' } },
  },
  readings: READINGS,
  claims: CLAIMS,
  picture: {},
  oldTries: TRIES,
  told,
};
