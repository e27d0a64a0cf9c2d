import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, SystemVariant } from '../../../../engine/systems/system.ts';
import {
  FLOOD_PERIOD,
  MEMBERSHIP_CHANGE_TIMES,
  MONSOON_SETTINGS,
  REPAIRED_AT,
  variantThatAddsReplicasAt,
} from './scenario.ts';

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  dry: {},
  monsoon: { settings: MONSOON_SETTINGS },
  'grow-early': variantThatAddsReplicasAt(MEMBERSHIP_CHANGE_TIMES.early),
  'grow-late': variantThatAddsReplicasAt(MEMBERSHIP_CHANGE_TIMES.late),
};

const wait = (site: string) =>
  ({ measure: 'latency', percentile: 50, operation: 'read', site, unit: 'ms' }) as const;
const unanswered = (...site: string[]) => ({ measure: 'unanswered', site, unit: 'count' }) as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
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
  'answered-in-flood': { measure: 'ok', from: 'partition', to: 'heal', unit: 'count' },
  violations: { measure: 'violations', unit: 'count' },
} satisfies Readings;

type Row = [keyof typeof READINGS, Claim['range'] | number, mean?: Claim['range']];

const claimsFor = (variant: string, strategy: string, ...rows: Row[]): Claim[] =>
  rows.map(([reading, range, mean]) =>
    claimBuilderFor<typeof READINGS>({ variant, strategy })(
      `${variant}-${strategy}-${reading}`,
      reading,
      range,
      { at: REPAIRED_AT + 5 * SECOND, ...(mean && { mean }) },
    ),
  );

/**
 * The expected number of unanswered requests at a site that is cut off once. A site sends 4.2
 * requests a second, so about 62 during a 15 s partition. Messages in flight and failure detection
 * can prolong the outage by as much as 2 s.
 */
const ONE_CUT = [55, 78] as const;
/** The expected latency, in ms, of a read that the client's own replica answers alone. */
const LOCAL = [2, 4] as const;

function growth(variant: string, answered: Claim['range'] | number): Claim[] {
  const claim = claimBuilderFor<typeof READINGS>({ variant });
  return [
    claim(`${variant}-answered`, 'answered-in-flood', answered, { at: FLOOD_PERIOD.to }),
    claim(`${variant}-violations`, 'violations', 0),
  ];
}

export const EXPECTED_RESULTS: Claim[] = [
  // With three replicas, a quorum consists of the client's own replica and its nearest neighbour.
  // So a read takes one round trip on the cable between them.
  ...claimsFor(
    'dry',
    'quorum',
    ['metro-wait', [70, 90]],
    ['village-wait', [330, 420]],
    ['stale', 0],
    ['unanswered', 0],
  ),
  // Some replica is out of date for 0.85 s in every 6 s, so about 24 reads are stale in the 43 s
  // measured.
  ...claimsFor('dry', 'one', ['village-wait', LOCAL], ['stale', [12, 45]]),
  // Expect about 3.8 stale reads in the metro. Each of the village's 7 writes takes 0.175 s to
  // reach the town, but a read from the metro gets there in 0.04 s. So a read overtakes a write if
  // it starts within 0.135 s of that write. At 4 reads a second, that gives 7 × 0.135 × 4 = 3.8.
  //
  // The count is nearly Poisson distributed. It is 0 in one run out of 45, and above 11 in one run
  // out of 1,500. The mean of 100 runs has a standard error of 0.2.
  ...claimsFor(
    'dry',
    'by-tier',
    ['metro-wait', [70, 90]],
    ['village-wait', LOCAL],
    ['metro-stale', [0, 11], [3, 4.6]],
  ),
  // With five replicas, a quorum is three. The site `metro` forms a quorum with the two other large
  // cities. The village needs replies from as far away as `metro`.
  ...claimsFor('dry', 'five', ['metro-wait', [38, 50]], ['village-wait', [405, 510]], ['stale', 0]),
  // While the cable between the metro and the town is cut, the town and the village form the
  // majority, so the metro gets no answers.
  ...claimsFor(
    'monsoon',
    'quorum',
    ['metro-unanswered', ONE_CUT],
    ['village-unanswered', ONE_CUT],
    ['stale', 0],
  ),
  // During a partition, the isolated site lacks the newest price two thirds of the time, and the
  // other two sites a third of the time. That gives 160 stale reads, and replication lag adds some
  // more.
  ...claimsFor('monsoon', 'one', ['unanswered', 0], ['stale', [160, 240]]),
  // The metro gets stale reads although it reads at QUORUM. It misses two of the village's price
  // updates for 2 s each in the first partition, and two more for 0.4 s each. That is 4.8 s in
  // total, or 19 reads at 4 reads a second. The range allows three standard deviations (3 × √19)
  // either way.
  ...claimsFor(
    'monsoon',
    'by-tier',
    ['village-unanswered', 0],
    ['metro-unanswered', ONE_CUT],
    ['metro-stale', [6, 32]],
  ),
  // The three metros always form the majority, so the village lacks a quorum in both partitions.
  ...claimsFor(
    'monsoon',
    'five',
    ['metro-unanswered', 0],
    ['town-unanswered', ONE_CUT],
    ['village-unanswered', [118, 145]],
    ['stale', 0],
  ),
  // The metro sends 83 requests during the partition. A few may fail during one or two elections.
  ...growth('grow-early', [45, 90]),
  // No request is answered, because a membership change during the partition cannot get a majority
  // of the three old voters.
  ...growth('grow-late', 0),
];
