import { SECOND } from '../../model.ts';
import type { Readings } from '../../reading/types.ts';
import { claimsOn } from '../system.ts';
import type { Claim, Variant } from '../system.ts';
import { MONSOON_SEASON, REPAIR } from './scenario.ts';

export const VARIANTS: Readonly<Record<string, Variant>> = {
  dry: {},
  monsoon: { settings: MONSOON_SEASON },
};

const wait = (site: string) =>
  ({ measure: 'latency', percentile: 50, operation: 'read', site, unit: 'ms' }) as const;
const unanswered = (...site: string[]) =>
  ({ measure: 'unanswered', site, from: 'partition', unit: 'count' }) as const;

export const READINGS = {
  'metro-wait': wait('metro'),
  'village-wait': wait('village'),
  'metro-unanswered': unanswered('metro'),
  'town-unanswered': unanswered('town'),
  'village-unanswered': unanswered('village'),
  'rural-unanswered': unanswered('town', 'village'),
  unanswered: { measure: 'unanswered', unit: 'count' },
  stale: { measure: 'staleReads', unit: 'count' },
  'metro-stale': { measure: 'staleReads', site: 'metro', unit: 'count' },
} satisfies Readings;

type Row = [keyof typeof READINGS, Claim['range'] | number];

const about = (variant: string, strategy: string, ...rows: Row[]): Claim[] =>
  rows.map(([reading, range]) =>
    claimsOn<typeof READINGS>({ variant, strategy })(
      `${variant}-${strategy}-${reading}`,
      reading,
      range,
      { at: REPAIR + 5 * SECOND },
    ),
  );

/**
 * A tier makes 4.2 requests a second: 62 in a cut of 15 s, and up to 2 s more for messages under way and for detection.
 */
const ONE_CUT = [55, 78] as const;
/** Only the way from the phone to its own replica and back. */
const LOCAL = [2, 4] as const;

export const CLAIMS: Claim[] = [
  // A quorum of three replicas is one's own and the nearest other: one round trip on that cable.
  ...about(
    'dry',
    'quorum',
    ['metro-wait', [70, 90]],
    ['village-wait', [330, 420]],
    ['stale', 0],
    ['unanswered', 0],
  ),
  // In each 6 s, replicas lag for 0.85 s in all: about 24 of the reads of 43 s.
  ...about('dry', 'one', ['village-wait', LOCAL], ['stale', [12, 45]]),
  // The village's 7 writes need 0.18 s to reach the town, where the metro's quorum would find them.
  ...about(
    'dry',
    'by-tier',
    ['metro-wait', [70, 90]],
    ['village-wait', LOCAL],
    ['metro-stale', [1, 10]],
  ),
  // Three of five: the metro asks the other metros, and the village has to reach the metro.
  ...about('dry', 'five', ['metro-wait', [38, 50]], ['village-wait', [405, 510]], ['stale', 0]),
  // While the town's cable is cut, town and village are the majority.
  ...about(
    'monsoon',
    'quorum',
    ['metro-unanswered', ONE_CUT],
    ['village-unanswered', ONE_CUT],
    ['stale', 0],
  ),
  // The tier that is alone lacks the newest price two thirds of the time, and the other two a third: 160, and the lag.
  ...about('monsoon', 'one', ['unanswered', 0], ['stale', [160, 240]]),
  // The metro misses the village's prices for about 5 s of the first cut, though it reads at QUORUM.
  ...about(
    'monsoon',
    'by-tier',
    ['village-unanswered', 0],
    ['metro-unanswered', ONE_CUT],
    ['metro-stale', [12, 36]],
  ),
  // The three metros are always the majority, so the village is without one in both cuts.
  ...about(
    'monsoon',
    'five',
    ['metro-unanswered', 0],
    ['town-unanswered', ONE_CUT],
    ['village-unanswered', [118, 145]],
    ['stale', 0],
  ),
];
