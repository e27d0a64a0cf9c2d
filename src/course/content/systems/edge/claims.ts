import type { OperationFilter, NamedReading, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { NamedCut } from '../../../../engine/scenario/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  EDGE_SITE_PARTITION,
  LIKES_LOCATION,
  REGION_PARTITION,
  SLOW_CLOCK_SETTING,
  WALLET_LOCATION,
  walletPayment,
} from './scenario.ts';

const CUT = ms(20_000);
const HEAL = ms(60_000);
const COUNTED = HEAL + ms(2000);

const cutOf = ({ fibres }: NamedCut): SystemVariant => ({
  timeline: [
    { kind: 'cut', at: CUT, fibres },
    { kind: 'heal', at: HEAL, fibres },
  ],
  // Stop the clients that send likes as soon as the partition heals. No like is then still in
  // flight when the likes are counted.
  settings: [{ path: 'clients.like-*.workload.end', value: HEAL }],
});
const walletOnly = { service: 'wallets-*' };

/** A variant in which two clients pay ₹400 and ₹300 from one ₹600 wallet, `later` ms apart. */
const race = (later: number): SystemVariant => ({
  only: walletOnly,
  timeline: [
    { ...walletPayment('asha', 400), at: ms(3000) },
    { ...walletPayment('ravi', 300), at: ms(3000 + later) },
  ],
});

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  'edge-off': cutOf(EDGE_SITE_PARTITION),
  'region-off': cutOf(REGION_PARTITION),
  'slow-clock': {
    timeline: cutOf(EDGE_SITE_PARTITION).timeline!,
    settings: [SLOW_CLOCK_SETTING],
    only: walletOnly,
  },
  race: race(20),
  'no-race': race(200),
};

const median = (client: string): NamedReading => ({
  measure: 'latency',
  percentile: 50,
  client,
  to: CUT,
  unit: 'ms',
});
const share = (filter: OperationFilter): NamedReading => ({
  measure: 'availability',
  ...filter,
  unit: 'share',
});

/**
 * The time window to measure. It starts once the replicas have detected the partition. It ends
 * early enough that its requests finish before the partition heals.
 */
const inCut = { from: CUT + ms(500), to: HEAL - ms(800) };
const atEdge = { site: 'ahmedabad', ...inCut };
const inRegion = { site: ['ahmedabad', 'goa'], ...inCut };
const now = { site: 'ahmedabad', last: ms(2000) };
const ofWallets = { service: 'wallets-*' };
const CACHED = ['page-*', 'like-*'];

const tooOld = { measure: 'ageViolations', ...ofWallets } as const;
const lost = { measure: 'lostWrites', ...ofWallets } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'pay-now': share({ ...now, client: 'pay-*' }),
  'exact-now': share({ ...now, client: 'exact-*' }),
  'bounded-now': share({ ...now, client: 'bounded-*' }),
  'cached-now': share({ ...now, client: CACHED }),
  wrong: { op: 'plus', of: [tooOld, lost], unit: 'count' },
  'too-old': { ...tooOld, unit: 'count' },
  lost: { ...lost, unit: 'count' },
  stalest: { measure: 'staleness', ...ofWallets, unit: 'ms' },
  'page-age': { measure: 'age', service: 'pages', unit: 'ms' },
  'likes-missing': {
    op: 'minus',
    of: [
      { measure: 'ok', service: LIKES_LOCATION.service, operation: 'write' },
      {
        op: 'min',
        of: ['ahmedabad', 'lucknow'].map((host) => ({
          measure: 'stored',
          ...LIKES_LOCATION,
          host,
        })),
      },
    ],
    unit: 'count',
  },
  paid: { measure: 'amount', ...WALLET_LOCATION, outcome: 'ok', unit: 'rupees' },
  'pay-refused': { measure: 'unanswered', site: 'ahmedabad', client: 'pay-*', unit: 'count' },
  'far-refused': { measure: 'unanswered', site: 'ahmedabad', client: 'exact-far-*', unit: 'count' },
  'bounded-lasted': {
    measure: 'completionTime',
    site: 'ahmedabad',
    client: 'bounded-*',
    since: 'partition',
    to: 'heal',
    unit: 'ms',
  },

  'pay-median': median('pay-*'),
  'exact-near-median': median('exact-near-*'),
  'exact-far-median': median('exact-far-*'),
  'bounded-median': median('bounded-*'),
  'page-median': median('page-*'),
  'like-median': median('like-*'),
  'edge-exact': share({ ...atEdge, client: ['pay-*', 'exact-*'] }),
  'edge-bounded': share({ ...atEdge, client: 'bounded-*' }),
  'edge-late': { measure: 'ok', ...atEdge, client: 'bounded-*', from: ms(25_100), unit: 'count' },
  'region-near': share({ ...inRegion, client: ['pay-*', 'exact-near-*', 'bounded-near-*'] }),
  'region-exact': share({ ...inRegion, client: 'exact-far-*' }),
  'region-bounded': share({ ...inRegion, client: 'bounded-far-*' }),
  'cut-too-old': { ...tooOld, from: CUT, unit: 'count' },
  cached: share({ client: CACHED }),
} satisfies Readings;

const claimBuilder = (variant: string, strategy = 'home', at = COUNTED) => {
  const claim = claimBuilderFor<typeof READINGS>({ variant, strategy });
  return (reading: keyof typeof READINGS, range: number | readonly [number, number], more = {}) =>
    claim(`${variant}-${strategy}-${reading}`, reading, range, { at, ...more });
};
const edgeOff = claimBuilder('edge-off');
const regionOff = claimBuilder('region-off');
const slow = claimBuilder('slow-clock', 'home', ms(35_000));

/**
 * The expected fraction of reads that a cut-off replica answers. It stops answering once its data
 * is 5 s old, so it answers for about 4 s of the 38.7 s measured: about a tenth. The first range
 * applies to each run, and the second to the mean of all runs.
 */
const FEW_READS_ANSWERED = [[0.05, 0.15], { mean: [0.08, 0.13] }] as const;

export const EXPECTED_RESULTS = [
  // A payment should take a 14.2 ms round trip to the leader, plus 2.4 ms to commit. If the leader is in another
  // region, add 26 to 31 ms each way.
  edgeOff('pay-median', [14, 22]),
  edgeOff('exact-near-median', [14, 22]),
  edgeOff('exact-far-median', [60, 90]),
  edgeOff('bounded-median', [2, 4]),
  edgeOff('page-median', [2, 4]),
  edgeOff('like-median', [2, 4]),
  edgeOff('edge-exact', 0),
  edgeOff('edge-bounded', ...FEW_READS_ANSWERED),
  edgeOff('edge-late', 0),
  regionOff('region-near', [0.99, 1]),
  regionOff('region-exact', 0),
  regionOff('region-bounded', ...FEW_READS_ANSWERED),
  ...[edgeOff, regionOff].flatMap((cut) => [
    cut('cached', 1),
    cut('page-age', [39_000, 41_500]),
    cut('likes-missing', 0),
    cut('stalest', [0, 5000]),
    cut('wrong', 0),
  ]),
  // A half-speed clock stretches the 5 s staleness bound to 10 s, so the replica serves reads that violate the bound.
  slow('stalest', [7000, 10_000]),
  slow('cut-too-old', [12, 20]),
  // Under AP, two payments 20 ms apart both succeed (Rs 700 in total). Replication takes 41 ms, so
  // the second payment does not see the first.
  claimBuilder('race', 'everywhere', ms(4000))('paid', 700),
  claimBuilder('no-race', 'everywhere', ms(4000))('paid', 400),
  claimBuilder('race', 'home', ms(4000))('paid', 400),
];
