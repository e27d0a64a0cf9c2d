/** Expected results per consistency level: availability in each partition, write latency and balance safety. */
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention } from '../../../../engine/scenario/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  BACKGROUND_PAYMENT_SETTINGS,
  LOCAL_WALLET_SETTINGS,
  TOTAL_INITIAL_RUPEES,
  CONSISTENCY_LEVEL_IDS,
  fibresOfCut,
  walletWrite,
} from './scenario.ts';

const median = { measure: 'latency', percentile: 50, operation: 'write', unit: 'ms' } as const;
const answered = { measure: 'availability', unit: 'share' } as const;
const inPartition = { ...answered, from: 'partition', to: 'heal' } as const;
const PAYMENTS_FROM = 2000;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'mumbai-answered': { ...answered, site: 'mumbai' },
  'delhi-answered': { ...answered, site: 'delhi' },
  'all-answered': answered,
  'delhi-in-partition': { ...inPartition, site: 'delhi' },
  'south-in-partition': { ...inPartition, site: ['mumbai', 'bengaluru'] },
  'write-p50': { ...median, to: ms(PAYMENTS_FROM) },
  'payment-p50': { ...median, change: 'pay' },
  'double-spends': { measure: 'breaches', invariant: 'no-double-spend', unit: 'count' },
  violations: { measure: 'violations', unit: 'count' },
  // Rupees confirmed as paid but not debited. Clamped at 0, since a debit may precede its confirmation.
  'never-debited': {
    op: 'max',
    of: [
      0,
      {
        op: 'minus',
        of: [
          { measure: 'amount', operation: 'write', outcome: 'ok' },
          { op: 'minus', of: [TOTAL_INITIAL_RUPEES, { measure: 'stored' }] },
        ],
      },
    ],
    unit: 'rupees',
  },
} as const satisfies Readings;

export const PARTITION_IDS = ['joined', 'one-rack', 'two-racks', 'delhi-off', 'all-apart'];

/**
 * `BOTH`, `MUMBAI`, `DELHI` and `NEITHER` list the cities that can serve requests. The arrays after
 * them hold one such list per partition, in the order of `PARTITION_IDS`.
 */
const BOTH = ['mumbai', 'delhi'];
const MUMBAI = ['mumbai'];
const DELHI = ['delhi'];
const NEITHER: string[] = [];
const TWO_OF_THREE = [BOTH, BOTH, DELHI, BOTH, BOTH];
const FIVE_OF_NINE = [BOTH, BOTH, BOTH, MUMBAI, NEITHER];
const ANSWERED: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'local-quorum': TWO_OF_THREE,
  'local-serial': TWO_OF_THREE,
  quorum: FIVE_OF_NINE,
  serial: FIVE_OF_NINE,
  'each-quorum': [BOTH, BOTH, NEITHER, NEITHER, NEITHER],
  all: [BOTH, NEITHER, NEITHER, NEITHER, NEITHER],
};

const cut = (name: string, at: number): Intervention => ({
  kind: 'cut',
  at: ms(at),
  fibres: fibresOfCut(name),
});

/**
 * Builds a scenario variant in which the named partition starts at 0.2 s ('joined' means no partition). A client in
 * Mumbai then pays at 1.2 s, and a client in Delhi at 1.5 s.
 */
const cell = (partition: string): SystemVariant => ({
  timeline: [
    ...(partition === 'joined' ? [] : [cut(partition, 200)]),
    { ...walletWrite('meera', 'pay', 100), at: ms(1200) },
    { ...walletWrite('kabir', 'pay', 50), at: ms(1500) },
  ],
});
/**
 * The time at which every run of the results grid is measured. The grid has one run for each
 * combination of consistency level and partition.
 */
export const GRID_MEASUREMENT_TIME = ms(2000);

const fiveTimes = (kind: 'pay' | 'set', amount: number, from: number): Intervention[] =>
  [0, 1, 2, 3, 4].map((n) => ({ ...walletWrite('meera', kind, amount), at: ms(from + 250 * n) }));

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  ...Object.fromEntries(PARTITION_IDS.map((partition) => [partition, cell(partition)])),
  'no-rival': { timeline: [...fiveTimes('set', 600, 500), ...fiveTimes('pay', 10, PAYMENTS_FROM)] },
  wallets: { settings: BACKGROUND_PAYMENT_SETTINGS },
  'local-wallets': { settings: [...BACKGROUND_PAYMENT_SETTINGS, ...LOCAL_WALLET_SETTINGS] },
  'wallets-delhi-off': {
    settings: BACKGROUND_PAYMENT_SETTINGS,
    timeline: [
      cut('delhi-off', 10_000),
      { kind: 'heal', at: ms(30_000), fibres: fibresOfCut('delhi-off') },
    ],
  },
};

const claimBuilder = (variant: string, strategy: string) =>
  claimBuilderFor<typeof READINGS>({ variant, strategy });

const CELLS = CONSISTENCY_LEVEL_IDS.flatMap((level) =>
  PARTITION_IDS.flatMap((partition, column) =>
    (['mumbai', 'delhi'] as const).map((city) =>
      claimBuilder(partition, level)(
        `${level}-${partition}-${city}`,
        `${city}-answered`,
        Number((ANSWERED[level]?.[column] ?? BOTH).includes(city)),
        { at: GRID_MEASUREMENT_TIME },
      ),
    ),
  ),
);

const WRITTEN = { at: ms(PAYMENTS_FROM) };
const PAID = { at: ms(3500) };

export const EXPECTED_RESULTS = [
  ...CELLS,

  // A write takes 3 ms plus the round trip to the farthest replica it waits for. Round trips are 2.4 ms locally, 42.4
  // ms to Delhi and 52.4 ms to Bengaluru.
  claimBuilder('no-rival', 'local-one')('local-one-write', 'write-p50', [2, 5], WRITTEN),
  claimBuilder('no-rival', 'local-quorum')('local-quorum-write', 'write-p50', [4, 8], WRITTEN),
  claimBuilder('no-rival', 'quorum')('quorum-write', 'write-p50', [43, 49], WRITTEN),
  claimBuilder('no-rival', 'each-quorum')('each-quorum-write', 'write-p50', [52, 59], WRITTEN),
  // A Paxos (SERIAL) payment takes four round trips, so it is about four times as slow as a QUORUM write.
  claimBuilder('no-rival', 'serial')('serial-payment', 'payment-p50', [165, 185], PAID),
  claimBuilder('no-rival', 'local-serial')('local-serial-payment', 'payment-p50', [11, 17], PAID),

  claimBuilder('wallets', 'quorum')('quorum-double-spends', 'double-spends', [5, 45]),
  claimBuilder('wallets', 'serial')('serial-double-spends', 'double-spends', 0),
  claimBuilder('wallets', 'serial')('serial-violations', 'violations', 0),
  claimBuilder('wallets', 'serial')('serial-answered', 'all-answered', [0.95, 1]),
  claimBuilder('wallets', 'local-serial')('local-serial-double-spends', 'double-spends', [3, 35]),
  claimBuilder('local-wallets', 'local-serial')('one-city-double-spends', 'double-spends', 0),

  claimBuilder('wallets-delhi-off', 'serial')('serial-cut-delhi', 'delhi-in-partition', 0),
  claimBuilder('wallets-delhi-off', 'serial')('serial-cut-south', 'south-in-partition', [0.93, 1]),
  claimBuilder('wallets-delhi-off', 'serial')('serial-cut-double-spends', 'double-spends', 0),
  claimBuilder('wallets-delhi-off', 'local-serial')('local-serial-cut-answered', 'all-answered', 1),
  claimBuilder('wallets-delhi-off', 'local-serial')(
    'local-serial-cut-lost',
    'never-debited',
    [5000, 8000],
  ),
];
