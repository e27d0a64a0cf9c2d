/** Expected results: a faster network lowers CP's latency, but does not make CP more available in a partition. */
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { InclusiveRange } from '../../../../engine/systems/system.ts';

const payments = { measure: 'latency', percentile: 50, operation: 'write' } as const;
const delhi = { measure: 'availability', site: 'delhi' } as const;
const south = { measure: 'availability', site: ['mumbai', 'bengaluru'] } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'payment-p50': { ...payments, unit: 'ms' },
  'p50-above-ap': { op: 'minus', of: [payments, { ...payments, mode: 'ap' }], unit: 'ms' },
  'delhi-availability': { ...delhi, unit: 'share' },
  'delhi-above-today': {
    op: 'minus',
    of: [delhi, { ...delhi, strategy: 'today', mode: 'cp' }],
    unit: 'share',
  },
  'delhi-unanswered': { measure: 'unanswered', site: 'delhi', unit: 'count' },
  'delhi-in-partition': { ...delhi, from: 'partition', to: 'heal', unit: 'share' },
  'south-availability': { ...south, unit: 'share' },
  'south-in-partition': { ...south, from: 'partition', to: 'heal', unit: 'share' },
  'all-availability': { measure: 'availability', unit: 'share' },
  'stale-reads': { measure: 'staleReads', unit: 'count' },
  violations: { measure: 'violations', unit: 'count' },
  'double-spends': { measure: 'breaches', invariant: 'no-double-spend', unit: 'count' },
  'not-converged': { measure: 'breaches', invariant: 'converged', unit: 'count' },
} as const satisfies Readings;

const on = claimBuilderFor<typeof READINGS>;
const wholeCp = (strategy: string, leader = 'mumbai') =>
  on({ variant: `whole-${leader}`, strategy });
const wholeAp = (strategy: string) => on({ variant: 'whole-ap', strategy });
const cutCp = (strategy: string) => on({ strategy });
const cutAp = (strategy: string) => on({ variant: 'ap', strategy });

/** A range of ±10 % around `time` (in ms), rounded to whole nanoseconds. */
const roughly = (time: number): InclusiveRange => [
  Math.round(time * 900_000) / 1_000_000,
  Math.round(time * 1_100_000) / 1_000_000,
];
/** Expected availability of a site that is unavailable only during the partition (20 s out of 59 s). */
const OUTSIDE_PARTITION: InclusiveRange = [0.65, 0.67];
/** Expected requests from Delhi during the partition: 33 to 35% of the 2,950 that Delhi sends in the whole run. */
const THOUSAND: InclusiveRange = [970, 1035];
/** No run reaches 12,000 requests, so in effect this range has no upper bound. */
const AT_LEAST_800: InclusiveRange = [800, 12_000];
const BEFORE_HEAL = { at: ms(30_000) - 1 };

export const EXPECTED_RESULTS = [
  wholeCp('today')('today-cp-p50', 'payment-p50', roughly(127)),
  wholeAp('today')('today-ap-p50', 'payment-p50', roughly(41)),
  wholeCp('radio')('radio-cp-p50', 'payment-p50', roughly(87)),
  wholeAp('radio')('radio-ap-p50', 'payment-p50', roughly(2.3)),
  wholeCp('straight')('straight-cp-p50', 'payment-p50', roughly(25)),
  wholeAp('straight')('straight-ap-p50', 'payment-p50', roughly(2.3)),
  // In the strategy `nothing`, each network hop takes 1 µs. An AP payment needs 4 hops. A CP
  // payment needs 16: the same 4, another 6 to the leader and back, and 6 more from the leader to a
  // majority and back.
  wholeCp('nothing')('nothing-cp-p50', 'payment-p50', roughly(0.016)),
  wholeAp('nothing')('nothing-ap-p50', 'payment-p50', roughly(0.004)),

  // These ranges say how many ms slower the median payment is under CP than under AP. The gap comes
  // from the distance between cities. So straight-line fibre (`straight`) shrinks it, but faster
  // mobile links (`radio`) do not.
  wholeCp('today')('today-consensus', 'p50-above-ap', [81, 91]),
  wholeCp('radio')('radio-consensus', 'p50-above-ap', [80, 90]),
  wholeCp('straight')('straight-consensus', 'p50-above-ap', [17, 27]),
  // A CP write takes two round trips. Moving the leader farther away lengthens each round trip by 5
  // ms with fast mobile links (`radio`), and by 3 ms with straight-line fibre (`straight`).
  wholeCp('radio', 'bengaluru')('radio-far-leader', 'p50-above-ap', [90, 100]),
  wholeCp('straight', 'delhi')('straight-far-leader', 'p50-above-ap', [23, 33]),

  // Today's network gives no stale reads: replication takes 26 ms, but a client needs 36 ms to get a write's reply and
  // then read. With faster mobile links (`radio`), the read can arrive before the write has replicated.
  wholeAp('today')('today-stale', 'stale-reads', 0),
  wholeAp('radio')('radio-stale', 'stale-reads', [110, 210]),
  wholeAp('nothing')('nothing-stale', 'stale-reads', 0),

  ...['today', 'nothing'].flatMap((network) => [
    cutCp(network)(`${network}-cp-delhi`, 'delhi-availability', OUTSIDE_PARTITION),
    cutCp(network)(`${network}-cp-unanswered`, 'delhi-unanswered', THOUSAND),
    cutCp(network)(`${network}-cp-violations`, 'violations', 0),
    cutAp(network)(`${network}-ap-answered`, 'all-availability', 1),
    cutAp(network)(`${network}-ap-violations`, 'violations', AT_LEAST_800),
    cutAp(network)(`${network}-ap-converged`, 'not-converged', 0),
  ]),
  cutCp('nothing')('nothing-cp-gain', 'delhi-above-today', [-0.01, 0.01]),

  // Delhi stays almost fully available: rerouting over the satellite links after the cut takes only 0.2 s.
  cutCp('low-satellites')('low-delhi', 'delhi-availability', [0.99, 1]),
  // Delhi gets no answers: one round trip over the satellite takes 480 ms, and the client deadline is 250 ms.
  cutCp('high-satellite')('high-delhi', 'delhi-in-partition', 0, BEFORE_HEAL),
  // Availability in the south is either near 0 or near 1. It is near 0 if the leader is in Delhi.
  // Commits over the satellite are then too slow, but the leader's heartbeats still arrive, so the
  // south does not elect a new leader.
  cutCp('high-satellite')('high-south', 'south-in-partition', [0, 1], {
    ...BEFORE_HEAL,
    mean: [0.2, 0.8],
  }),

  cutCp('heads')('heads-delhi', 'delhi-availability', 1),
  cutCp('heads')('heads-south', 'south-availability', OUTSIDE_PARTITION),
  cutCp('heads')('heads-double-spends', 'double-spends', 0),
  cutCp('tails')('tails-delhi', 'delhi-availability', OUTSIDE_PARTITION),
  cutCp('tails')('tails-south', 'south-availability', 1),
  cutCp('tails')('tails-double-spends', 'double-spends', 0),
];
