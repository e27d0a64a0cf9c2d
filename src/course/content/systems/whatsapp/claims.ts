import type { OperationFilter, NamedReading, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { NamedCut } from '../../../../engine/scenario/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, InclusiveRange, SystemVariant } from '../../../../engine/systems/system.ts';
import {
  ASHA_POSTS_LOCATION,
  ALL_CABLES_CUT,
  MUMBAI_PARTITION,
  WITHDRAW_ROUTES_SETTINGS,
} from './scenario.ts';

const CUT = ms(30_000);
const HEAL = ms(90_000);

const postsEndAt = (value: number) => ({ path: 'clients.author-*.workload.end', value });

const cutOf = (
  { fibres }: NamedCut,
  ...settings: NonNullable<SystemVariant['settings']>
): SystemVariant => ({
  timeline: [
    { kind: 'cut', at: CUT, fibres },
    { kind: 'heal', at: HEAL, fibres },
  ],
  // Stop posting when the partition heals. Otherwise there would always be new posts that the
  // distant regions have not received, and the replicas would never agree.
  settings: [postsEndAt(HEAL), ...settings],
});

export const SCENARIO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  calm: {},
  /**
   * A variant in which about half of the reads are stale. Writes are replicated in batches, at a
   * fixed interval. Each read follows its write by half that interval, plus the network delay. So
   * there is an even chance that the write's batch has arrived.
   */
  'half-batch': {
    settings: [
      ...Object.entries({ near: 160, middle: 1520, far: 10_030 }).map(([who, after]) => ({
        path: `clients.${who}-*.follows.after`,
        value: ms(after),
      })),
      // Stop posting at 100 s, so that every post is read before the run ends. Posts that stayed
      // unread would bias the share of stale reads.
      postsEndAt(ms(100_000)),
    ],
  },
  'mumbai-off': cutOf(MUMBAI_PARTITION),
  'october-2021': cutOf(ALL_CABLES_CUT, ...WITHDRAW_ROUTES_SETTINGS),
  'routes-stay': cutOf(ALL_CABLES_CUT),
};

const TRAVELLERS = ['near-*', 'middle-*', 'far-*'];
const ownReads = { client: ['asha', ...TRAVELLERS], operation: 'read' } as const;
const atHome = { client: ['author-*', 'friends-*'] };
/**
 * The period during which the partition is measured. It omits the partition's first 1.5 s, when
 * routing has not yet noticed the cut links. It also omits the last 1 s, because requests sent then
 * may finish after the partition heals.
 */
const inCut = { from: CUT + ms(1500), to: HEAL - ms(1000) };

const share = (filter: OperationFilter): NamedReading => ({
  measure: 'availability',
  ...filter,
  unit: 'share',
});
const missing = (client: string): NamedReading => ({
  op: 'ratio',
  of: [
    { measure: 'staleReads', client },
    { measure: 'ok', client },
  ],
  unit: 'share',
});
const slowest = (client: string | string[]): NamedReading => ({
  measure: 'latency',
  percentile: 100,
  client,
  unit: 'ms',
});

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  missing: { measure: 'staleReads', ...ownReads, unit: 'count' },
  'own-refused': { measure: 'unanswered', ...ownReads, unit: 'count' },
  'answered-now': share({ last: ms(2000) }),
  stalest: { measure: 'staleness', client: ['ravi', 'friends-*'], unit: 'ms' },
  'asha-latency': { measure: 'lastLatency', client: 'asha', operation: 'read', unit: 'ms' },
  withdrawn: { measure: 'unanswered', reason: 'policy', unit: 'count' },
  unanswered: { measure: 'unanswered', unit: 'count' },
  'home-answered': share({ ...atHome, from: 'partition' }),

  'near-missing': missing('near-*'),
  'middle-missing': missing('middle-*'),
  'far-missing': missing('far-*'),
  slowest: slowest(TRAVELLERS),
  'middle-slowest': slowest('middle-*'),
  'far-slowest': slowest('far-*'),
  'went-back': { measure: 'regressions', unit: 'count' },
  'cut-answered': share(inCut),
  'cut-home': share({ ...inCut, ...atHome }),
  'cut-away': share({ ...inCut, service: ASHA_POSTS_LOCATION.service, client: TRAVELLERS }),
  'cut-news': { measure: 'largestRise', ...inCut, client: 'friends-*', unit: 'count' },
  lost: { measure: 'lostWrites', unit: 'count' },
  agreed: { measure: 'convergenceTime', since: 'heal', unit: 'ms' },
} satisfies Readings;

const claimBuilder = (variant: string, strategy: string, at?: Claim['at']) => {
  const claim = claimBuilderFor<typeof READINGS>({ variant, strategy });
  return (reading: keyof typeof READINGS, range: number | InclusiveRange, mean?: InclusiveRange) =>
    claim(`${variant}-${strategy}-${reading}`, reading, range, {
      ...(at && { at }),
      ...(mean && { mean }),
    });
};
const eventual = claimBuilder('calm', 'eventual');
const session = claimBuilder('calm', 'session');
const half = claimBuilder('half-batch', 'eventual');
const mumbaiOff = claimBuilder('mumbai-off', 'session', HEAL);
const routesStay = claimBuilder('routes-stay', 'session');

// The system's expected results. If an entry has two ranges, the first applies to each single run,
// and the second to the mean of all runs.
export const EXPECTED_RESULTS = [
  half('near-missing', [0.19, 0.81], [0.4, 0.6]),
  half('middle-missing', [0.3, 0.7], [0.43, 0.57]),
  half('far-missing', [0.1, 0.9], [0.42, 0.58]),
  // A read misses a 1 s old post with probability 2/3 if replication runs every 3 s, and 19/20 if it runs every 20 s.
  eventual('near-missing', 0),
  eventual('middle-missing', [0.48, 0.86], [0.58, 0.74]),
  eventual('far-missing', [0.84, 1], [0.9, 0.98]),
  eventual('slowest', [4, 5]),
  eventual('stalest', [15_000, 20_100]),
  session('missing', 0),
  session('went-back', 0),
  session('unanswered', 0),
  // With session guarantees, the slowest read is a round trip from Guwahati to the data's home
  // region. It takes 66 ms to Delhi and 90 ms to Mumbai.
  session('middle-slowest', [66, 74]),
  session('far-slowest', [90, 98]),
  mumbaiOff('cut-home', [0.99, 1]),
  mumbaiOff('cut-away', 0),
  mumbaiOff('missing', 0),
  ...['eventual', 'session', 'majority'].map((strategy) =>
    claimBuilder('october-2021', strategy, HEAL)('cut-answered', 0),
  ),
  claimBuilder('routes-stay', 'majority', HEAL)('cut-answered', 0),
  routesStay('cut-home', [0.99, 1]),
  routesStay('cut-news', 0),
  routesStay('lost', 0),
  // The partition heals at 90 s, but distant regions get their next replication batch only at 100 s.
  routesStay('agreed', [10_000, 10_200]),
];
