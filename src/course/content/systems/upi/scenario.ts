/**
 * Interbank payments: a simplified model based on public information about UPI (India's instant
 * payment system), not affiliated with it.
 *
 * Three banks, each at a single site, hold the accounts. A payment switch routes payments between
 * the banks and logs each payment's progress. The switch is replicated at three sites. Link
 * latencies are chosen so that no detour is faster than a direct link.
 */
import { SECOND } from '../../../../engine/model.ts';
import { uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';
import type {
  StatusPollSchedule,
  ClientSettings,
  Host,
  Scenario,
  Setting,
  Site,
  Workload,
} from '../../../../engine/scenario/types.ts';

const CITIES: readonly Site[] = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  { id: 'delhi', lon: 77.209, lat: 28.6139 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
  { id: 'chennai', lon: 80.2707, lat: 13.0827 },
];
/** The cables between the cities. `time` is the one-way latency in milliseconds. */
const CABLES: readonly (readonly [a: string, b: string, time: number])[] = [
  ['mumbai', 'delhi', 20],
  ['mumbai', 'bengaluru', 25],
  ['delhi', 'bengaluru', 22.5],
  ['mumbai', 'hyderabad', 14],
  ['delhi', 'hyderabad', 17],
  ['hyderabad', 'bengaluru', 12],
  ['hyderabad', 'chennai', 12],
  ['bengaluru', 'chennai', 8],
];

const SWITCH = ['mumbai', 'hyderabad', 'chennai'] as const;
export const BANK_CITIES = ['mumbai', 'delhi', 'bengaluru'] as const;
export type BankCity = (typeof BANK_CITIES)[number];

export const bankServiceOf = (city: BankCity): string => `bank-${city}`;
const machinesOf = (bank: string): string[] => [1, 2, 3].map((n) => `${bank}-${n}`);
/** Offsets a bank's coordinates so that the map draws it beside its city. */
const beside = (degrees: number): number => Number((degrees + 0.4).toFixed(4));

const bankSites = BANK_CITIES.map((city): Site => {
  const { lon, lat } = CITIES.find(({ id }) => id === city)!;
  return { id: bankServiceOf(city), lon: beside(lon), lat: beside(lat) };
});

const ELECTIONS = { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800), heartbeat: ms(100) };
/** The time that the payment switch (the service that routes payments between banks) takes to process one message. */
const WORK = ms(5);

/**
 * For each city, the nearest host of the payment switch (the service that routes payments between banks). `min` and
 * `max` bound the latency from the city's clients to that host, in milliseconds.
 */
const NEAREST_SWITCH_HOST: Readonly<
  Record<BankCity, { readonly host: string; readonly min: number; readonly max: number }>
> = {
  mumbai: { host: 'switch-mumbai', min: 1, max: 2 },
  delhi: { host: 'switch-hyderabad', min: 17, max: 20 },
  bengaluru: { host: 'switch-chennai', min: 8, max: 11 },
};

/** UPI's response time limit (NPCI circular, April 2025). */
const DEADLINE = 15 * SECOND;

/** Returns the key of a customer's account at the bank in `city`. */
export const accountKeyOf = (name: string, city: BankCity): string =>
  `${bankServiceOf(city)}:${name}`;

function customer(id: string, city: BankCity, workload?: Workload): ClientSettings {
  const { host, min, max } = NEAREST_SWITCH_HOST[city];
  return {
    id,
    site: city,
    service: 'switch',
    host,
    access: { kind: 'uniform', min: ms(min), max: ms(max) },
    deadline: DEADLINE,
    ...(workload ? { workload } : { key: accountKeyOf(id, city) }),
  };
}

const FRIENDS: readonly (readonly [name: string, city: BankCity])[] = [
  ['meera', 'mumbai'],
  ['kabir', 'delhi'],
  ['divya', 'bengaluru'],
];

type Customers = readonly (readonly [name: string, city: BankCity])[];

const accountsAt = (city: BankCity, customers: Customers, balance: number) =>
  Object.fromEntries(
    customers.flatMap(([name, at]) => (at === city ? [[accountKeyOf(name, at), balance]] : [])),
  );

/** The polling schedules that a client can use to check the status of a Pending payment. */
export const STATUS_POLL_SCHEDULES = {
  // UPI's operator, NPCI, reportedly allows three polls (April 2025 circular). The first comes 90 s
  // after the payment starts, and we assume that the others come at 180 s and 360 s. `DEADLINE` is
  // subtracted because `first` counts from the payment's timeout, not from its start.
  rule: { first: 90 * SECOND - DEADLINE, pause: 90 * SECOND, growth: 2, maxChecks: 3 },
  growing: { first: SECOND, pause: 2 * SECOND, growth: 2, maxChecks: 12 },
  // Aggressive polling without backoff, as banks did in the UPI outage of 12 April 2025 (per NPCI's report).
  storm: { first: ms(500), pause: ms(500), growth: 1, maxChecks: 1000 },
} as const satisfies Record<string, StatusPollSchedule>;

/** The circuit breaker opens after five consecutive timeouts. It allows a trial request 5 s after the last timeout. */
const BREAKER = { after: 5, pause: 5 * SECOND } as const;

const within = (path: string, values: Readonly<Record<string, number>>): Setting[] =>
  Object.entries(values).map(([name, value]) => ({ path: `services.${path}.${name}`, value }));
const flow = (kind: string): Setting => ({ path: 'services.switch.keys.bank-.kind', value: kind });
const STORM = within('switch.checks', STATUS_POLL_SCHEDULES.storm);
const GUARDED = within('switch.raft.breaker', BREAKER);
const SLOW = within('bank-bengaluru.raft', { capacity: 5 });

const strategies: NonNullable<Scenario['strategies']> = {
  saga: [flow('saga')],
  'two-phase': [flow('two-phase')],
  hasty: [flow('saga'), { path: 'services.switch.raft.bug', value: 'gives-back-on-silence' }],
  growing: within('switch.checks', STATUS_POLL_SCHEDULES.growing),
  storm: STORM,
  breaker: GUARDED,
  'storm-breaker': [...STORM, ...GUARDED],
  'slow-bank': SLOW,
  'slow-bank-limit': [...SLOW, ...within('switch.raft.limits', { 'bank-bengaluru': 4 })],
};

export const BENGALURU_BANK_FIBRE_IDS = ['bank-bengaluru-line'];
const BANK = machinesOf('bank-bengaluru');
const HOSTS: Host[] = [
  ...SWITCH.map((site) => ({ id: `switch-${site}`, site })),
  ...BANK_CITIES.flatMap((city) =>
    machinesOf(bankServiceOf(city)).map((id) => ({ id, site: bankServiceOf(city) })),
  ),
];
const MUMBAI = ['switch-mumbai', ...machinesOf('bank-mumbai')];
const allBut = (some: readonly string[]): string[] =>
  HOSTS.flatMap(({ id }) => (some.includes(id) ? [] : [id]));
const SIDES = [
  { name: 'bank-bengaluru', hosts: BANK },
  { name: 'all-others', hosts: allBut(BANK) },
];
/** A one-way partition: the Bengaluru bank receives requests, but its replies are lost. */
export const LOST_REPLIES_PARTITION = {
  id: 'answers-lost',
  fibres: BENGALURU_BANK_FIBRE_IDS,
  oneWay: true,
  groups: SIDES,
};

/** Builds the scenario with three named clients plus the background clients in `crowd`. */
export const buildUpiScenario = (
  name: string,
  duration: number,
  crowd: Customers,
  checks: StatusPollSchedule,
  workload?: (name: string, city: BankCity) => Workload,
): Scenario => ({
  version: 1,
  name,
  duration,
  detectionDelay: ms(200),
  sites: [...CITIES, ...bankSites],
  fibres: [
    ...CABLES.map(([a, b, time]) =>
      uniformLatencyFibre(`${a}-${b}`, a, b, ms(time - 0.5), ms(time + 0.5)),
    ),
    ...BANK_CITIES.map((city) =>
      uniformLatencyFibre(`${bankServiceOf(city)}-line`, city, bankServiceOf(city), ms(1), ms(1)),
    ),
  ],
  hosts: HOSTS,
  services: {
    switch: {
      mode: 'cp',
      hosts: SWITCH.map((site) => `switch-${site}`),
      serviceMicros: WORK,
      initial: Object.fromEntries(
        [...FRIENDS, ...crowd].map(([who, city]) => [accountKeyOf(who, city), 0]),
      ),
      keys: { 'bank-': { kind: 'payments' } },
      raft: ELECTIONS,
      checks,
    },
    ...Object.fromEntries(
      BANK_CITIES.map((city) => [
        bankServiceOf(city),
        {
          mode: 'cp' as const,
          hosts: machinesOf(bankServiceOf(city)),
          initial: { ...accountsAt(city, FRIENDS, 5000), ...accountsAt(city, crowd, 10_000) },
          keys: { 'bank-': { kind: 'account' as const } },
        },
      ]),
    ),
  },
  clients: [
    ...FRIENDS.map(([name, city]) => customer(name, city)),
    ...crowd.map(([name, city]) => customer(name, city, workload?.(name, city))),
  ],
  cuts: [
    { id: 'bank-line', fibres: BENGALURU_BANK_FIBRE_IDS, groups: SIDES },
    LOST_REPLIES_PARTITION,
    {
      id: 'mumbai-off',
      fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'mumbai-hyderabad'],
      groups: [
        { name: 'mumbai', hosts: MUMBAI },
        { name: 'all-others', hosts: allBut(MUMBAI) },
      ],
    },
  ],
  timeline: [],
  strategies,
});

export const upiScenario: Scenario = buildUpiScenario(
  'upi',
  120 * SECOND,
  [],
  STATUS_POLL_SCHEDULES.growing,
);
