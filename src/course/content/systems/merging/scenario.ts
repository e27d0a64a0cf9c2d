/**
 * A CRDT system in which three cities accept all writes during a partition, and merge them
 * afterwards. This fails for the counter of available seats: each seat is sold three times, once
 * per city.
 */
import { uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  Intervention,
  KeySettings,
  Scenario,
  Workload,
} from '../../../../engine/scenario/types.ts';
import { SCRIPTED_EDITS, EDITING_CLIENTS } from './people.ts';

export const CITIES = ['mumbai', 'delhi', 'bengaluru'] as const;
const HOSTS = CITIES.map((city) => `${city}-1`);
export const INTERCITY_FIBRE_IDS = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
export const PARTITION_PERIOD = { from: ms(10_000), to: ms(40_000) };
/** Time at which the generated workloads stop. */
const LIKED_UNTIL = ms(55_000);
export const SEAT_COUNT = 90;
const PEOPLE = 20;

type Keys = Readonly<Record<string, Omit<KeySettings, 'join'>>>;

const service = (initial: Record<string, number>, keys: Keys) => ({
  mode: 'ap' as const,
  switchable: true,
  hosts: HOSTS,
  initial,
  keys: Object.fromEntries(
    Object.entries(keys).map(([key, settings]) => [key, { ...settings, join: 'merge' as const }]),
  ),
});

const workloadWith = (overrides: Partial<Workload>): Workload => ({
  kind: 'open-loop',
  keys: [],
  readShare: 0,
  payMin: 1,
  payMax: 1,
  gapMin: ms(300),
  gapMax: ms(500),
  start: ms(1000),
  end: LIKED_UNTIL,
  ...overrides,
});

const crowd = (name: string, of: string, workload: Workload): ClientSettings[] =>
  CITIES.flatMap((city) =>
    Array.from({ length: PEOPLE }, (_, i) => ({
      id: `${name}-${city}-${i + 1}`,
      site: city,
      service: of,
      host: `${city}-1`,
      access: { kind: 'constant', micros: ms(1) },
      // The deadline is below the smallest gap between requests, so a client has at most one pending operation.
      deadline: ms(250),
      workload,
    })),
  );

/** One extra client per city. It has no workload and sends requests only when an intervention tells it to. */
const byHand = (names: readonly string[], key: string): ClientSettings[] =>
  CITIES.map((city, i) => ({
    id: names[i]!,
    site: city,
    service: key,
    host: `${city}-1`,
    access: { kind: 'constant', micros: ms(1) },
    deadline: ms(1000),
    key,
  }));

/**
 * Returns a timeline with the given interventions and a partition that separates all three cities.
 */
export const timelineWithPartition = (interventions: readonly Intervention[]): Intervention[] => [
  { kind: 'cut', at: PARTITION_PERIOD.from, fibres: INTERCITY_FIBRE_IDS },
  { kind: 'heal', at: PARTITION_PERIOD.to, fibres: INTERCITY_FIBRE_IDS },
  ...interventions,
];

const strategies: NonNullable<Scenario['strategies']> = {
  'later-wins': [{ path: 'services.likes.keys.likes.join', value: 'last-writer' }],
  'decided-by-hand': [{ path: 'services.shared.keys.list.join', value: 'siblings' }],
  'shared-out': [{ path: 'services.seats.keys.seats.kind', value: 'shares' }],
};

export const mergingScenario: Scenario = {
  version: 1,
  name: 'merging',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: [
    { id: 'mumbai', lon: 72.8777, lat: 19.076, region: 'mumbai' },
    { id: 'delhi', lon: 77.209, lat: 28.6139, region: 'delhi' },
    { id: 'bengaluru', lon: 77.5946, lat: 12.9716, region: 'bengaluru' },
    { id: 'indore', lon: 75.8577, lat: 22.7196, region: 'mumbai' },
  ],
  fibres: [
    uniformLatencyFibre('mumbai-delhi', 'mumbai', 'delhi', 19_500, 20_500),
    uniformLatencyFibre('mumbai-bengaluru', 'mumbai', 'bengaluru', 24_500, 25_500),
    uniformLatencyFibre('delhi-bengaluru', 'delhi', 'bengaluru', 22_000, 23_000),
    uniformLatencyFibre('indore-mumbai', 'indore', 'mumbai', 5500, 6500),
  ],
  hosts: HOSTS.map((id, i) => ({ id, site: CITIES[i]! })),
  services: {
    likes: service({ likes: 0 }, { likes: { kind: 'counter', unit: 'likes' } }),
    seats: service({ seats: SEAT_COUNT }, { seats: { kind: 'counter', unit: 'seats' } }),
    shared: service({ list: 0, page: 0 }, { list: { kind: 'set' }, page: { kind: 'text' } }),
  },
  clients: [
    ...EDITING_CLIENTS,
    ...crowd('fan', 'likes', workloadWith({ keys: ['likes'], change: 'add' })),
    ...crowd('buyer', 'seats', workloadWith({ keys: ['seats'], start: ms(12_000) })),
    ...byHand(['sunita', 'arjun', 'farah'], 'likes'),
    ...byHand(['imran', 'priya', 'joseph'], 'seats'),
  ],
  cuts: [
    {
      id: 'each-alone',
      fibres: INTERCITY_FIBRE_IDS,
      groups: HOSTS.map((host, i) => ({ name: CITIES[i]!, hosts: [host] })),
    },
    {
      id: 'delhi-off',
      fibres: ['mumbai-delhi', 'delhi-bengaluru'],
      groups: [
        { name: 'delhi', hosts: ['delhi-1'] },
        { name: 'mumbai-and-bengaluru', hosts: ['mumbai-1', 'bengaluru-1'] },
      ],
    },
  ],
  timeline: timelineWithPartition(SCRIPTED_EDITS),
  strategies,
  invariants: [
    { name: 'converged', guaranteedIn: ['cp', 'ap', 'tunable'] },
    { name: 'same-knowledge-same-answer', guaranteedIn: ['ap', 'tunable'] },
    { name: 'nothing-lost', guaranteedIn: ['ap', 'tunable'] },
    // No mode guarantees this invariant, since the seat counter can be oversold.
    { name: 'not-below-zero', guaranteedIn: [] },
  ],
};
