/** Expected results per protocol: who gets replies while Delhi is cut off, and which payments survive the heal. */
import type { OperationFilter, Reading, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  BYZANTINE_HOST_SETTING,
  CUT_AT,
  DELHI_FIBRE_IDS,
  WALLET_COUNT,
  LONGER_PARTITION_SETTING,
  PLAIN_MAJORITY_BUG_SETTING,
  ONE_RACK_FIBRE_IDS,
  BLOCK_DELHI_BENGALURU,
  REPAIRED_AT,
  confirmationDepthSetting,
  ledgersScenario,
  walletPayment,
} from './scenario.ts';

const SOUTH = ['mumbai', 'bengaluru'];
const paid = (filter: OperationFilter = {}) =>
  ({ measure: 'ok', operation: 'write', ...filter }) as const;
const answered = (filter: OperationFilter = {}): Reading => ({
  op: 'minus',
  of: [
    { measure: 'requests', ...filter },
    { measure: 'unanswered', ...filter },
  ],
});
const count = (reading: Reading) => ({ ...reading, unit: 'count' }) as const;
/**
 * Turns a count into 1 if it is above 0, and into 0 otherwise. Its mean over many runs is then the
 * share of runs with a non-zero count.
 */
const ifAny = (reading: Reading) => ({ op: 'min', of: [1, reading], unit: 'share' }) as const;

const undone = { measure: 'lostWrites', cause: 'rollback' } as const;
const doubleSpends = { measure: 'breaches', invariant: 'no-double-spend' } as const;
const forked = { measure: 'blocks', service: 'main', forked: true } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'delhi-paid': count(paid({ site: 'delhi' })),
  'south-paid': count(paid({ site: SOUTH })),
  'delhi-answered': count(answered({ site: 'delhi' })),
  // Availability in the southern cities. The measurement starts at 13 s, to leave out any election
  // that cutting off Delhi causes.
  'south-settled': { measure: 'availability', site: SOUTH, from: ms(13_000), unit: 'share' },
  answered: count(answered()),
  // Count only answers that took at most 50 s. The last payment starts 50 s before the partition
  // heals, so this excludes every answer that had to wait for the heal.
  'answered-soon': count(answered({ within: ms(50_000) })),
  'anybody-answered': ifAny(answered()),
  'since-repair': { measure: 'elapsed', since: 'heal', unit: 'ms' },
  'others-answered': {
    measure: 'availability',
    host: ledgersScenario.services['main']!.hosts.filter((host) => host !== 'delhi-1'),
    unit: 'share',
  },
  'double-spends': count(doubleSpends),
  'all-paid-twice': ifAny({
    op: 'max',
    of: [0, { op: 'minus', of: [doubleSpends, WALLET_COUNT - 1] }],
  }),
  undone: count(undone),
  'undone-less-twice': count({ op: 'minus', of: [undone, doubleSpends] }),
  'phones-undone': ifAny({ ...undone, manual: true }),
  'delhi-wins': ifAny({ ...undone, site: SOUTH }),
  'forked-blocks': count(forked),
  'forked-share': {
    op: 'ratio',
    of: [forked, { measure: 'blocks', service: 'main' }],
    unit: 'share',
  },
  violations: count({ measure: 'violations' }),
  diverged: count({ measure: 'breaches', invariant: 'converged' }),
  'payment-p50': { measure: 'latency', percentile: 50, operation: 'write', unit: 'ms' },
} as const satisfies Readings;

const withByzantine = (...settings: NonNullable<SystemVariant['settings']>): SystemVariant => ({
  settings: [BYZANTINE_HOST_SETTING, ...settings],
  timeline: [{ ...BLOCK_DELHI_BENGALURU, at: CUT_AT }],
  only: { site: ['delhi', 'bengaluru'] },
});

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  joined: { timeline: [] },
  'one-rack': { timeline: [{ kind: 'cut', at: CUT_AT, fibres: ONE_RACK_FIBRE_IDS }] },
  'delhi-off': {},
  'longer-partition': {
    settings: [confirmationDepthSetting(12), { path: 'duration', value: ms(160_000) }],
    timeline: [
      ledgersScenario.timeline[0]!,
      { ...walletPayment('kabir', 400), at: ms(11_000) },
      { ...walletPayment('divya', 300), at: ms(11_000) },
      { kind: 'heal', at: LONGER_PARTITION_SETTING.value as number, fibres: DELHI_FIBRE_IDS },
    ],
  },
  byzantine: withByzantine(),
  'byzantine-majority': withByzantine(PLAIN_MAJORITY_BUG_SETTING),
};

const claimBuilder = (strategy: string, variant = 'delhi-off') =>
  claimBuilderFor<typeof READINGS>({ variant, strategy });
const bank = claimBuilder('bank');
const votes = claimBuilder('votes');
const chain = claimBuilder('chain');
const BEFORE_REPAIR = { at: REPAIRED_AT };
const AFTER_PAYMENTS = { at: ms(40_000) };

export const EXPECTED_RESULTS = [
  bank('bank-south', 'south-settled', 1, BEFORE_REPAIR),
  bank('bank-delhi', 'delhi-answered', 0, BEFORE_REPAIR),
  bank('bank-violations', 'violations', 0, BEFORE_REPAIR),

  votes('votes-nobody', 'answered', 0, BEFORE_REPAIR),
  votes('votes-late', 'answered-soon', 0),
  votes('votes-resume', 'since-repair', [200, 3000], {
    at: { reading: 'anybody-answered', equals: 1, every: ms(50) },
  }),
  votes('votes-violations', 'violations', 0),
  votes('votes-no-fork', 'forked-blocks', 0),
  claimBuilder('votes', 'one-rack')('votes-one-rack', 'others-answered', 1, AFTER_PAYMENTS),

  // In 96% of runs, both sides of the partition mine the 6 blocks needed to confirm their payments, so every wallet is
  // spent twice.
  chain('chain-twice', 'all-paid-twice', [0, 1], { mean: [0.85, 1] }),
  chain('chain-undone', 'undone-less-twice', 0),
  chain('chain-converges', 'diverged', 0),
  // When the partition heals, the shorter fork is discarded. The forks' lengths are Poisson distributed with means 12.9
  // and 17.1 blocks, so the shorter one averages about 12.
  chain('chain-discarded', 'forked-blocks', [3, 23], { mean: [11, 13.4] }),
  chain('chain-delhi-wins', 'delhi-wins', [0, 1], { mean: [0.09, 0.34] }),
  claimBuilder('chain', 'joined')('chain-natural-forks', 'forked-share', [0, 1], {
    mean: [0.002, 0.02],
  }),
  claimBuilder('chain', 'joined')('chain-joined-undone', 'undone', 0),
  claimBuilder('chain', 'longer-partition')('chain-deeper', 'phones-undone', [0, 1], {
    mean: [0.97, 1],
  }),

  claimBuilder('votes', 'byzantine')('byzantine-stops', 'answered', 0, AFTER_PAYMENTS),
  // At most 37 double spends: only 37 wallets are used from both Delhi and Bengaluru.
  claimBuilder('votes', 'byzantine-majority')(
    'byzantine-wins',
    'double-spends',
    [1, 37],
    AFTER_PAYMENTS,
  ),
];
