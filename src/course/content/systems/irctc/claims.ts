import type { Reading, Readings } from '../../../../engine/reading/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { InclusiveRange, SystemVariant } from '../../../../engine/systems/system.ts';
import {
  BERTH_COUNT,
  ISOLATE_MUMBAI_SETTINGS,
  PARTITION_HEALS_AT,
  BOOKING_OPENS_AT,
} from './scenario.ts';

export const SCENARIO_VARIANTS: Record<string, SystemVariant> = {
  whole: {},
  cut: { settings: ISOLATE_MUMBAI_SETTINGS },
};

const CONFIRMED = { measure: 'amount', outcome: 'ok' } as const;
const answered = (site?: string): Reading => ({
  op: 'plus',
  of: (['ok', 'declined'] as const).map((outcome) => ({
    measure: 'requests',
    outcome,
    ...(site && { site }),
  })),
});
const RETRIED: Reading = {
  op: 'plus',
  of: [
    { measure: 'requests', retried: true },
    { measure: 'open', retried: true },
  ],
};

/** The train booking metrics. `price` is the assumed cost in rupees of a berth that is sold twice or left empty. */
export const READINGS = {
  confirmed: { ...CONFIRMED, unit: 'count' },
  'sold-twice': {
    op: 'max',
    of: [0, { op: 'minus', of: [CONFIRMED, BERTH_COUNT] }],
    unit: 'count',
    price: 1000,
  },
  empty: { op: 'max', of: [0, { measure: 'stored' }], unit: 'count', price: 2000 },
  'taken-untold': {
    op: 'minus',
    of: [BERTH_COUNT, { measure: 'stored' }, CONFIRMED],
    unit: 'count',
  },
  'sold-out': { measure: 'requests', outcome: 'declined', unit: 'count' },
  answered: { ...answered(), unit: 'count' },
  'mumbai-answered': { ...answered('mumbai'), unit: 'count' },
  retried: { ...RETRIED, unit: 'count' },
  'retried-share': {
    op: 'ratio',
    of: [RETRIED, { op: 'plus', of: [{ measure: 'requests' }, { measure: 'open' }] }],
    unit: 'share',
  },
  'last-answer': { measure: 'completionTime', manual: false, since: BOOKING_OPENS_AT, unit: 'ms' },
  'last-berth': { measure: 'completionTime', since: BOOKING_OPENS_AT, outcome: 'ok', unit: 'ms' },
} as const satisfies Readings;

/**
 * The time at which results are measured: just before the partition heals. By then, the clients
 * outside the cut-off city have stopped retrying.
 */
const SETTLED = PARTITION_HEALS_AT - 1;

type Expected = InclusiveRange | number;

/**
 * Builds the expected results of one strategy. `whole` has the ranges without a partition, and
 * `cut` has the ranges with Mumbai cut off.
 */
function outcome(
  strategy: string,
  whole: Record<'confirmed' | 'sold-twice' | 'retried-share' | 'last-answer', Expected>,
  cut: Record<'mumbai-answered' | 'sold-twice', Expected>,
) {
  const claims = (variant: string, expected: Partial<Record<keyof typeof READINGS, Expected>>) =>
    Object.entries(expected).map(([reading, range]) =>
      claimBuilderFor({ strategy, variant })(`${strategy}-${variant}-${reading}`, reading, range, {
        at: SETTLED,
      }),
    );
  return [
    // Without a partition, all 240 clients get a reply. So no berth is taken without its buyer
    // being told (`taken-untold`).
    ...claims('whole', { ...whole, answered: 240, 'taken-untold': 0 }),
    ...claims('cut', cut),
  ];
}

export const EXPECTED_RESULTS = [
  ...outcome(
    'plain',
    {
      confirmed: 60,
      'sold-twice': 0,
      'retried-share': [0.35, 0.65],
      'last-answer': [5000, 15_000],
    },
    { 'mumbai-answered': 0, 'sold-twice': 0 },
  ),
  // The waiting room lets all 240 clients through at 25 per second, so the last reply takes 9.6 s.
  ...outcome(
    'room',
    { confirmed: 60, 'sold-twice': 0, 'retried-share': [0, 0.02], 'last-answer': [9500, 10_000] },
    { 'mumbai-answered': 0, 'sold-twice': 0 },
  ),
  claimBuilderFor<typeof READINGS>({ strategy: 'room', variant: 'whole' })(
    'room-last-berth',
    'last-berth',
    [2400, 3500],
    { at: SETTLED },
  ),
  // With a fixed quota per city, three train berths stay unsold: Chennai has 15 berths for 12 buyers.
  ...outcome(
    'split',
    { confirmed: 57, 'sold-twice': 0, 'retried-share': [0.08, 0.25], 'last-answer': [2500, 9000] },
    { 'mumbai-answered': 72, 'sold-twice': 0 },
  ),
  // Some clients must retry, because Delhi's replica is overloaded by the other data centres' bookings.
  ...outcome(
    'later',
    {
      confirmed: [61, 80],
      'sold-twice': [1, 20],
      'retried-share': [0.05, 0.18],
      'last-answer': [2000, 4500],
    },
    { 'mumbai-answered': 72, 'sold-twice': [60, 75] },
  ),
];
