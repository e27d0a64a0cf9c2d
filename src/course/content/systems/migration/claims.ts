import { SECOND } from '../../../../engine/model.ts';
import type { Micros } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, SystemVariant } from '../../../../engine/systems/system.ts';
import { PHASE_DURATION, PHASED_MIGRATION_VARIANTS } from './phases.ts';
import {
  COPY_DURATION,
  OLD_TO_NEW_FIBRE_IDS,
  MIGRATION_START,
  WALLETS_SERVICE,
  SLOW_HOST_SETTINGS,
  TIME_UNTIL_ROLLBACK,
  migrationScenario,
} from './scenario.ts';

/** Builds a scenario variant that cuts the cable to the new database for 10 s, starting at `at`. */
const cutFrom = (at: Micros): SystemVariant => ({
  timeline: [
    ...migrationScenario.timeline,
    { kind: 'cut', at, fibres: OLD_TO_NEW_FIBRE_IDS },
    { kind: 'heal', at: at + 10 * SECOND, fibres: OLD_TO_NEW_FIBRE_IDS },
  ],
});

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  calm: {},
  'cut-before': cutFrom(MIGRATION_START - 12 * SECOND),
  'cut-during': cutFrom(MIGRATION_START - 4 * SECOND),
  slow: { settings: SLOW_HOST_SETTINGS },
  // Widen the window of the displayed statistics, so that it covers the migration as well as the
  // partition.
  'cut-and-move': {
    ...cutFrom(MIGRATION_START - 12 * SECOND),
    settings: [{ path: 'shown.window.since', value: SECOND }],
  },
  ...PHASED_MIGRATION_VARIANTS,
};

/**
 * Selects the payments that the new database has missed for good. They were acknowledged but
 * reached only the old database, and the application has stopped retrying them.
 */
const ONLY_OLD = {
  outcome: 'ok',
  stage: 'given-up',
  applied: ['old'],
  notApplied: ['new'],
} as const;
const payments = { measure: 'latency', percentile: 50, operation: 'write', unit: 'ms' } as const;
const cutOver = { from: MIGRATION_START - SECOND, to: MIGRATION_START + SECOND } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  lost: {
    op: 'plus',
    of: [{ measure: 'lostWrites' }, { measure: 'requests', ...ONLY_OLD }],
    unit: 'count',
  },
  'only-old': { measure: 'amount', ...ONLY_OLD, unit: 'rupees' },
  unanswered: { measure: 'unanswered', unit: 'count' },
  outage: { measure: 'longestOutage', unit: 'ms' },
  lag: { measure: 'replicationLag', service: WALLETS_SERVICE, unit: 'ms' },
  median: { ...payments, last: 3 * SECOND },
  'median-before': { ...payments, to: MIGRATION_START },
  slowest: { measure: 'latency', percentile: 100, unit: 'ms' },
  // Requests delayed by the cut-over: those not answered within 70 ms. An undelayed request takes at most 65 ms.
  held: {
    op: 'minus',
    of: [
      { measure: 'requests', ...cutOver },
      { measure: 'requests', ...cutOver, within: ms(70) },
    ],
    unit: 'count',
  },
  'last-answered': { measure: 'availability', last: 10 * SECOND, unit: 'share' },
  'failed-payments': { measure: 'unanswered', operation: 'write', unit: 'count' },
  'failed-reads': { measure: 'unanswered', operation: 'read', unit: 'count' },
  stale: { measure: 'staleReads', unit: 'count' },
} satisfies Readings;

type Row = [keyof typeof READINGS, Claim['range'] | number];

const AT = {
  tried: 2 * PHASE_DURATION + 2 * SECOND,
  undone: 5 * PHASE_DURATION,
  unrepaired: MIGRATION_START - 2 * SECOND - 1,
  repaired: MIGRATION_START - ms(1300),
  moved: MIGRATION_START + 10 * SECOND,
  copied: MIGRATION_START + COPY_DURATION + 2 * SECOND,
  back: MIGRATION_START + TIME_UNTIL_ROLLBACK + 8 * SECOND,
  reopened: MIGRATION_START + COPY_DURATION + TIME_UNTIL_ROLLBACK + 2 * SECOND,
};

const claimsFor = (
  variant: string,
  strategy: string,
  at: keyof typeof AT,
  ...rows: Row[]
): Claim[] =>
  rows.map(([reading, range]) =>
    claimBuilderFor<typeof READINGS>({ variant, strategy })(
      `${variant}-${strategy}-${at}-${reading}`,
      reading,
      range,
      { at: AT[at] },
    ),
  );

const inPhases = (variant: string, at: keyof typeof AT, ...rows: Row[]): Claim[] =>
  rows.map(([reading, range]) =>
    claimBuilderFor<typeof READINGS>({ variant })(`${variant}-${reading}`, reading, range, {
      at: AT[at],
    }),
  );

const UNNOTICED: Row[] = [
  ['lost', 0],
  ['unanswered', 0],
];

export const EXPECTED_RESULTS: Claim[] = [
  // The database is down for 12 s while it is copied. Requests sent in the last 0.3 s of that time
  // wait and are then answered. The rest, about 700 (60 a second for 11.7 s), go unanswered.
  ...claimsFor('calm', 'stop-and-copy', 'copied', ['unanswered', [675, 730]], ['lost', 0]),
  // Rolling back loses the writes that the old database never got: 30 payments/s x 20 s.
  ...claimsFor('calm', 'stop-and-copy', 'reopened', ['lost', [535, 665]]),
  ...claimsFor('calm', 'dual-writes', 'moved', ...UNNOTICED),
  // About 300 payments (30 a second for the 10 s partition), averaging Rs 55, are recorded only in the old database.
  ...claimsFor(
    'cut-before',
    'dual-writes',
    'moved',
    ['lost', [255, 345]],
    ['only-old', [13_500, 19_500]],
    ['unanswered', 0],
  ),
  ...claimsFor(
    'calm',
    'log-shipping',
    'moved',
    ['median-before', [8, 12]],
    ['median', [55, 95]],
    // Requests delayed by the cut-over: 60 requests/s x 0.1 s = 6, plus or minus two standard deviations.
    ['held', [1, 12]],
  ),
  // The slowest request takes from 55 ms (a normal payment) to 400 ms (one that also waits 300 ms for the cut-over).
  ...claimsFor('calm', 'log-shipping', 'back', ...UNNOTICED, ['slowest', [55, 400]]),
  // Replication lag grows to 10 s during the 10 s partition, and is back to one batch interval after the heal.
  ...claimsFor('cut-before', 'log-shipping', 'unrepaired', ['lag', [9900, 10_600]]),
  ...claimsFor('cut-before', 'log-shipping', 'repaired', ['lag', [0, 550]]),
  ...claimsFor('cut-before', 'log-shipping', 'moved', ...UNNOTICED),
  // The partition aborts the cut-over, so the nearby old database keeps serving requests. The median latency is 2 to 4
  // ms of network time plus 5 ms of disk time.
  ...claimsFor('cut-during', 'log-shipping', 'moved', ...UNNOTICED, ['median', [7, 9]]),
  // The new hosts are overloaded: they can handle 20 messages/s but get 60 requests/s.
  ...claimsFor('slow', 'log-shipping', 'moved', ['last-answered', [0, 0.4]], ['lost', 0]),
  // Requests go unanswered during two elections: after the mode switch, and when Mumbai's replicas stop being voters.
  ...claimsFor('calm', 'in-place', 'moved', ['unanswered', [40, 150]], ['lost', 0]),
  ...claimsFor('calm', 'in-place', 'back', ['lost', 0]),
  // Expect nearly all payments to fail, because the slow new hosts are overloaded. Between 180 and
  // 210 payments have ended since the migration. Only the first few of them succeeded, while the
  // queue was still short.
  ...inPhases('at-once-slow', 'tried', ['failed-payments', [150, 215]]),
  // Most of the 150 reads fail. They wait in the same queue as log replication on the slow host, so
  // only those of the first 0.5 to 1.5 s are answered.
  ...inPhases(
    'reads-first-slow',
    'undone',
    ['failed-reads', [100, 145]],
    ['failed-payments', 0],
    ['lost', 0],
    ['last-answered', 1],
  ),
  // Expect about 40 stale reads. Reads and writes go to different databases for 10 s in total, and
  // 300 reads are made in that time. Their data is 0.27 s old on average, and each wallet changes
  // every 2 s. That gives 300 × 0.27 / 2 stale reads.
  ...inPhases('phases', 'undone', ...UNNOTICED, ['stale', [22, 60]]),
];
