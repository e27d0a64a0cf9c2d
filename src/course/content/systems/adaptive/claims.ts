/** Expected results of fixed consistency levels and of each adaptive policy, under the same load and faults. */
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention, Setting } from '../../../../engine/scenario/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  PEAK_END,
  HOST_PAIRS_FROM_DELHI,
  INTERCITY_FIBRE_IDS,
  PEAK_START,
  BASE_CLIENT_COUNT,
  SHOPPERS,
  policySetting,
} from './scenario.ts';

/**
 * The time at which faults start. It leaves a second of normal traffic first, and falls between two
 * evaluations of the adaptive policy.
 */
const FAULT = ms(1500);
const ONE_WAY_ENDS = ms(10_000);
const HALF_MINUTE = ms(30_000);

const answered = { measure: 'availability', unit: 'share' } as const;
const stale = { measure: 'staleReads', unit: 'count' } as const;
const verdict = (name: 'needless' | 'late' | 'blind') =>
  ({ measure: 'policyVerdicts', verdict: name, strategy: 'quorum', unit: 'count' }) as const;
const inMumbai = [1, 2, 3].map(
  (rack) => ({ measure: 'policyChanges', host: `mumbai-${rack}` }) as const,
);
const elsewhere = ['mumbai-*', 'bengaluru-*'];

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  answered,
  'mumbai-answered': { ...answered, site: 'mumbai' },
  'mumbai-at-peak': { ...answered, site: 'mumbai', from: PEAK_START, to: PEAK_END },
  'in-storm': { ...answered, from: FAULT },
  'delhi-one-way': { ...answered, site: 'delhi', from: 'partition' },
  'delhi-later': { ...answered, site: 'delhi', from: FAULT + ms(4000) },
  'others-one-way': { ...answered, host: elsewhere, from: FAULT + ms(500) },
  stale,
  'stale-share': {
    op: 'ratio',
    of: [{ measure: 'staleReads' }, { measure: 'ok', operation: 'read' }],
    unit: 'share',
  },
  'fewer-stale': {
    op: 'minus',
    of: [{ measure: 'staleReads', strategy: 'one' }, { measure: 'staleReads' }],
    unit: 'count',
  },
  changes: { measure: 'policyChanges', unit: 'count' },
  'delhi-changes': { measure: 'policyChanges', host: 'delhi-*', unit: 'count' },
  'most-changes': { op: 'max', of: inMumbai, unit: 'count' },
  oscillating: { measure: 'policyOscillations', unit: 'count' },
  needless: verdict('needless'),
  late: verdict('late'),
  'late-in-delhi': { ...verdict('late'), host: 'delhi-*' },
  blind: verdict('blind'),
  'double-spends': { measure: 'breaches', invariant: 'no-double-spend', unit: 'count' },
} as const satisfies Readings;

const workload = (id: string, field: string, value: number): Setting => ({
  path: `clients.${id}.workload.${field}`,
  value,
});
const othersStart = (at: number) =>
  SHOPPERS.slice(BASE_CLIENT_COUNT).map(({ id }) => workload(id, 'start', at));
const ALL_AT_ONCE = othersStart(0);
const ONLY_REGULARS = othersStart(PEAK_END);

/**
 * Settings that mix consistency levels. Mumbai's clients only write, at level ONE. All other
 * clients only read, at level QUORUM.
 */
const MIXED_LEVELS = [
  ...ONLY_REGULARS,
  ...SHOPPERS.slice(0, BASE_CLIENT_COUNT).map(({ id, site }) =>
    workload(id, 'readShare', site === 'mumbai' ? 0 : 1),
  ),
  ...['peak', 'busy', 'mumbai'].map((id) => policySetting(`rules.${id}.off`, id !== 'mumbai')),
];

const STORM: Intervention[] = [
  { kind: 'storm', at: FAULT, fibres: INTERCITY_FIBRE_IDS, duration: HALF_MINUTE },
];
const ONE_WAY: Intervention[] = [{ kind: 'block', at: FAULT, pairs: HOST_PAIRS_FROM_DELHI }];
const DATAGRAMS = { path: 'transport', value: 'datagram' };
const pays = (client: string, amount: number, at: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  peak: { settings: ALL_AT_ONCE },
  'peak-no-hold': { settings: [...ALL_AT_ONCE, policySetting('hold', 0)] },
  storm: { settings: ONLY_REGULARS, timeline: STORM },
  'storm-datagrams': { settings: [...ONLY_REGULARS, DATAGRAMS], timeline: STORM },
  mixed: { settings: MIXED_LEVELS },
  'mixed-storm': { settings: [...MIXED_LEVELS, DATAGRAMS], timeline: STORM },
  'one-way': { timeline: ONE_WAY },
  'one-way-slow': { settings: [policySetting('every', ms(5000))], timeline: ONE_WAY },
  // This variant causes a double spend. The client Meera pays at level ONE, after Kabir's payment
  // has read the balance but before it has written the new one.
  money: {
    settings: ALL_AT_ONCE,
    timeline: [pays('meera', 400, ms(2540)), pays('kabir', 300, ms(2500))],
  },
  'money-quiet': { timeline: [pays('meera', 400, ms(2500)), pays('kabir', 300, ms(2500))] },
};

/**
 * Returns a builder of claims (expected results) about runs with the given strategy and scenario
 * variant. Each claim gives the range in which a reading must lie at simulated time `at`.
 */
const on = (strategy: string | null, variant?: string, at?: number) => {
  const claim = claimBuilderFor<typeof READINGS>({
    ...(strategy && { strategy }),
    ...(variant && { variant }),
  });
  return (...[id, reading, range]: Parameters<typeof claim>) =>
    claim(id, reading, range, at ? { at } : {});
};
const AFTER_STORM = FAULT + HALF_MINUTE;

export const EXPECTED_RESULTS = [
  // These two availability ranges are measured from runs, not derived from theory (see docs/models.md).
  on('quorum', 'peak', HALF_MINUTE)('peak-answered', 'answered', [0.5, 0.8]),
  on('quorum', 'peak', HALF_MINUTE)('peak-mumbai', 'mumbai-answered', [0.3, 0.62]),
  on('quorum', 'peak', HALF_MINUTE)('peak-stale', 'stale', 0),

  on('one')('one-answered', 'answered', [0.995, 1]),
  on('one')('one-stale', 'stale-share', [250 / 15_000, 500 / 15_000]),
  on('local-quorum')('local-answered', 'answered', [0.995, 1]),
  on('local-quorum')('local-stale', 'stale-share', [50 / 15_000, 200 / 15_000]),
  on('by-load')('load-answered', 'mumbai-at-peak', [0.95, 1]),
  // Expect 50 to 200 fewer stale reads with the `by-load` policy than with all clients at ONE,
  // because the policy keeps half the clients at QUORUM.
  on('by-load')('load-stale', 'fewer-stale', [50, 200]),

  on(null, 'mixed', ms(12_000))('mixed-stale', 'stale', 0),
  on(null, 'mixed-storm', AFTER_STORM)('mixed-storm-stale', 'stale', [1, 25]),

  // The hold time is the minimum time between two changes of a replica's active policy rule. With
  // no hold time, the rule changes up to 30 times in 30 s. With a hold time of 10 s, it changes at
  // most 4 times.
  on('by-lateness', 'peak-no-hold', HALF_MINUTE)('no-hold-changes', 'most-changes', [5, 30]),
  on('by-lateness', 'peak', HALF_MINUTE)('hold-changes', 'most-changes', [1, 4]),
  on('by-lateness', 'peak', HALF_MINUTE)('hold-oscillating', 'oscillating', 0),

  on('quorum', 'storm', AFTER_STORM)('storm-quorum', 'in-storm', [0.33, 0.53]),
  // The range is wide because the storm makes fibres (network connections) fail at random: each is
  // down 10% ± 2.5% of the time.
  {
    ...on('quorum', 'storm-datagrams', AFTER_STORM)('datagram-quorum', 'in-storm', [0.66, 0.81]),
    mean: [0.7, 0.8] as const,
  },
  on('local-quorum', 'storm', AFTER_STORM)('storm-local', 'in-storm', 1),
  on('local-quorum', 'storm', AFTER_STORM)('storm-local-stale', 'stale', [100, 400]),

  on('by-silence', 'one-way', ONE_WAY_ENDS)('silence-delhi', 'delhi-one-way', 0),
  on('by-silence', 'one-way', ONE_WAY_ENDS)('silence-blind', 'blind', 3),
  on('by-silence', 'one-way', ONE_WAY_ENDS)('silence-needless', 'needless', 6),
  on('quorum', 'one-way', ONE_WAY_ENDS)('quorum-elsewhere', 'others-one-way', [0.99, 1]),
  on('by-lateness', 'one-way', ONE_WAY_ENDS)('lateness-delhi', 'delhi-later', 1),
  on('by-lateness', 'one-way-slow', ONE_WAY_ENDS)('slow-late', 'late-in-delhi', 3),

  // Most runs have one double spend. In the others, the second payment sees the first and is declined.
  {
    ...on('by-load', 'money', ms(3500))('money-policy', 'double-spends', [0, 1]),
    mean: [0.9, 1] as const,
  },
  on('quorum', 'money-quiet', ms(3500))('money-quorum', 'double-spends', 1),
];
