import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention } from '../../../../engine/scenario/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, SystemVariant } from '../../../../engine/systems/system.ts';
import {
  CUSTOMERS,
  JOINT_ACCOUNT_KEY,
  MUMBAI_FIBRE_IDS,
  ACCOUNTS_SERVICE,
  failoverAfterSeconds,
} from './scenario.ts';

const seconds = (count: number) => ms(count * 1000);
const host = 'mumbai';

/** The primary site crashes halfway between two log shipments to the standby. */
const SITE_LOST: Intervention[] = [
  { kind: 'crash', at: seconds(10.5), host },
  { kind: 'restart', at: seconds(50), host },
];
const cutUntil = (end: number): Intervention[] => [
  { kind: 'cut', at: seconds(10), fibres: MUMBAI_FIBRE_IDS },
  { kind: 'heal', at: seconds(end), fibres: MUMBAI_FIBRE_IDS },
];
const switchover = (at: number, to: string): Intervention => ({
  kind: 'transfer',
  at: seconds(at),
  service: ACCOUNTS_SERVICE,
  host: to,
});
const DRILL = [switchover(10, 'hyderabad'), switchover(20, 'mumbai')];

/**
 * Settings that slow the standby to 50 ms per message. The standby is then too slow even to forward
 * requests, so these settings also connect the clients directly to the primary.
 */
const OLD_MACHINE = [
  { path: 'hosts.hyderabad.serviceMicros', value: ms(50) },
  { path: 'clients.customer-*.host', value: 'mumbai' },
];
const REDIRECT = CUSTOMERS.map(({ id }): Intervention => ({
  kind: 'move',
  at: seconds(18),
  client: id,
  host: 'hyderabad',
}));

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  'site-lost': { timeline: SITE_LOST },
  'site-lost-operator': { timeline: SITE_LOST, settings: failoverAfterSeconds(30) },
  'site-lost-old': { timeline: [...SITE_LOST, ...REDIRECT], settings: OLD_MACHINE },
  partition: { timeline: cutUntil(35) },
  'partition-operator': { timeline: cutUntil(35), settings: failoverAfterSeconds(30) },
  'two-faults': {
    timeline: [
      ...cutUntil(50),
      { kind: 'crash', at: seconds(20), host },
      { kind: 'restart', at: seconds(50), host },
    ],
  },
  drill: { timeline: DRILL },
  'drill-old': { timeline: DRILL, settings: OLD_MACHINE },
};

const hyderabad = { site: 'hyderabad' } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  lost: { measure: 'lostWrites', unit: 'count' },
  rpo: { measure: 'recoveryPoint', unit: 'ms' },
  // Measure the recovery time (RTO) with the clients in Hyderabad, the standby's site. The clients
  // in Mumbai are not redirected after a failover, so they stay without service even after the
  // standby has taken over.
  rto: { measure: 'longestOutage', ...hyderabad, unit: 'ms' },
  'rto-mumbai': { measure: 'longestOutage', site: 'mumbai', unit: 'ms' },
  'split-brain': { measure: 'splitBrainTime', service: ACCOUNTS_SERVICE, unit: 'ms' },
  lag: { measure: 'replicationLag', service: ACCOUNTS_SERVICE, unit: 'ms' },
  unanswered: { measure: 'unanswered', unit: 'count' },
  slowest: { measure: 'latency', percentile: 100, unit: 'ms' },
  median: { measure: 'latency', percentile: 50, site: 'mumbai', to: 'crash', unit: 'ms' },
  'second-confirmed': { measure: 'ok', ...hyderabad, from: 'partition', to: 'heal', unit: 'count' },
  'last-availability': { measure: 'availability', last: seconds(8), unit: 'share' },
  'first-unanswered': { measure: 'unanswered', to: seconds(9), unit: 'count' },
  'joint-paid': { measure: 'amount', key: JOINT_ACCOUNT_KEY, outcome: 'ok', unit: 'rupees' },
} satisfies Readings;

type Row = [keyof typeof READINGS, Claim['range'] | number];

/**
 * Builds one `Claim` (expected result) per row. A row names one of the `READINGS`, and the range in
 * which it must lie at time `at`, in seconds.
 */
const claimsFor = (variant: string, strategy: string, at: number, ...rows: Row[]): Claim[] =>
  rows.map(([reading, range]) =>
    claimBuilderFor<typeof READINGS>({ variant, strategy })(
      `${variant}-${strategy}-${reading}`,
      reading,
      range,
      { at: seconds(at) },
    ),
  );

const AUTOMATIC_RECOVERY_TIME: Row = ['rto', [7800, 8500]];

export const EXPECTED_RESULTS: Claim[] = [
  // About 25 payments are lost: there are 50 a second, and the standby last received the log 0.5 s before the crash.
  ...claimsFor(
    'site-lost',
    'async',
    20,
    ['median', [9, 14]],
    ['lost', [12, 40]],
    ['rpo', [350, 550]],
  ),
  // Recovery takes 8 s: 5 s to detect the failure, and 3 s for the standby to take over.
  ...claimsFor('site-lost', 'async', 20, AUTOMATIC_RECOVERY_TIME),
  ...claimsFor('site-lost', 'sync', 20, ['median', [37, 50]], ['lost', 0], AUTOMATIC_RECOVERY_TIME),
  // The recovery time (`rto`, in ms) is one Raft election, 0.4 to 0.8 s, or twice that after a split vote.
  ...claimsFor('site-lost', 'majority', 14, ['lost', 0], ['rto', [350, 2000]]),
  ...claimsFor('site-lost-operator', 'async', 45, ['rto', [32_800, 33_500]]),
  // Expect 1,250 to 1,300 unanswered payments, give or take 20: 50 per second for the 25 s partition, plus up to 1 s
  // for an election.
  ...claimsFor('partition-operator', 'sync', 38, ['unanswered', [1230, 1320]], ['lost', 0]),
  // About 250 payments are lost: the primary acknowledges 25 a second for 10 s without replicating, then crashes.
  ...claimsFor('two-faults', 'semi-sync', 21, ['lost', [210, 265]]),
  // Expect about 675 lost payments. The old primary accepts 625 during the partition, and another
  // 50 have not been replicated when the partition starts. The standby confirms about 425 payments:
  // 25 a second for the 17 s after it takes over.
  ...claimsFor(
    'partition',
    'async',
    37,
    ['lost', [650, 700]],
    ['second-confirmed', [400, 450]],
    ['split-brain', [16_800, 17_500]],
  ),
  // The isolated primary stays available with async replication. With majority quorums, it is unavailable for the full
  // 10 s.
  ...claimsFor('partition', 'async', 34, ['rto-mumbai', 0]),
  ...claimsFor('partition', 'majority', 20, ['rto-mumbai', [9800, 10_050]]),
  // Synchronous replication prevents split brain: an isolated primary acknowledges no writes and steps down.
  ...claimsFor('partition', 'sync', 20, ['lost', 0], ['split-brain', 0]),
  ...claimsFor('drill', 'async', 22, ['lost', 0], ['unanswered', 0], ['rto', 0], ['rto-mumbai', 0]),
  // During a planned switchover, a payment takes at most 200 ms. Forwarding takes 40 ms, a redirect adds 28 ms, and
  // waiting for the Raft membership change adds 132 ms.
  ...claimsFor('drill', 'async', 22, ['slowest', [40, 200]]),
  // The slow standby handles only 20 of the 50 payments per second, which caps availability at about 40%.
  ...claimsFor('drill-old', 'async', 20, ['first-unanswered', 0], ['last-availability', [0, 0.45]]),
  ...claimsFor('site-lost-old', 'async', 30, ['last-availability', [0, 0.45]]),
];
