/**
 * A service that stores the price of onions in three places with very different networks: a metro
 * (large city), a town and a village. The three sites are linked in a chain.
 */
import { SECOND } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  NamedCut,
  Scenario,
  Setting,
  Workload,
} from '../../../../engine/scenario/types.ts';

export const PRICES_SERVICE = 'prices';
export const PRICE_KEY = 'onions';
/** The ids of the three main sites, one for each tier of network quality. */
export const TIER_SITE_IDS = ['metro', 'town', 'village'];

/**
 * The sites. The metro is Mumbai, the town is Nagpur, and the village is in Odisha. The other two
 * sites are large cities, which hold replicas only when the service has five replicas instead of
 * three.
 */
const SITES = [
  { id: 'metro', lon: 72.8777, lat: 19.076 },
  { id: 'town', lon: 79.0882, lat: 21.1458 },
  { id: 'village', lon: 84.2, lat: 20.2 },
  { id: 'delhi', lon: 77.209, lat: 28.6139 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
];

/** The cables, each with the range of its round-trip time in the dry season, in ms. */
const LINKS = [
  { from: 'metro', to: 'town', min: 50, max: 100 },
  { from: 'town', to: 'village', min: 200, max: 500 },
  { from: 'metro', to: 'delhi', min: 25, max: 50 },
  { from: 'metro', to: 'bengaluru', min: 25, max: 50 },
];
const oneWay = (roundTrip: number) => ms(roundTrip) / 2;

export const WORKLOAD_START = 2 * SECOND;
export const VILLAGE_CUT_AT = 10 * SECOND;
const TOWN_CUT = 25 * SECOND;
/** The time at which the last cut cable is repaired. */
export const REPAIRED_AT = 40 * SECOND;

const FLOODS = [
  { id: 'flood-village', kind: 'cut', at: VILLAGE_CUT_AT, fibres: ['village-line'] },
  { id: 'flood-town', kind: 'cut', at: TOWN_CUT, fibres: ['town-line'] },
  { id: 'flood-village-over', kind: 'heal', at: TOWN_CUT, fibres: ['village-line'] },
  { id: 'flood-town-over', kind: 'heal', at: REPAIRED_AT, fibres: ['town-line'] },
] satisfies Scenario['timeline'];

/**
 * Settings that triple every cable's latency, and cut first the village's cable and then the
 * town's.
 */
export const MONSOON_SETTINGS: Setting[] = [
  ...LINKS.flatMap(({ to, min, max }) => [
    { path: `fibres.${to}-line.latency.min`, value: 3 * oneWay(min) },
    { path: `fibres.${to}-line.latency.max`, value: 3 * oneWay(max) },
  ]),
  { path: 'timeline.flood-*.off', value: false },
];

/**
 * The timeout of requests. It is long enough that only a partition leaves a request unanswered. In
 * particular, it allows for the slowest request: a read with read repair, sent from the village
 * during the monsoon.
 */
const DEADLINE = 4 * SECOND;

const person = (id: string, site: string): ClientSettings => ({
  id,
  site,
  service: PRICES_SERVICE,
  host: site,
  access: CITY_ACCESS_LATENCY,
  deadline: DEADLINE,
});

const READING: Workload = {
  kind: 'open-loop',
  start: WORKLOAD_START,
  gapMin: ms(4500),
  gapMax: ms(5500),
  keys: [PRICE_KEY],
  readShare: 1,
  payMin: 1500,
  payMax: 2500,
};

/**
 * The background clients. Each of the three sites has 20 buyers, who together read four times a
 * second, and one trader. The traders take turns to set the price.
 */
const CROWD = TIER_SITE_IDS.flatMap((tier, turn): ClientSettings[] => [
  {
    ...person(`trader-${turn + 1}`, tier),
    workload: {
      ...READING,
      readShare: 0,
      blind: true,
      gapMin: 6 * SECOND,
      gapMax: 6 * SECOND,
      phase: ms(500 + 2000 * turn),
    },
  },
  ...Array.from({ length: 20 }, (_, i) => ({
    ...person(`buyer-${20 * turn + i + 1}`, tier),
    workload: READING,
  })),
]);

const set = (path: string, value: Setting['value']): Setting => ({
  path: `services.${PRICES_SERVICE}.${path}`,
  value,
});
const level = (name: string): Setting[] => [set('read', name), set('write', name)];

export const FLOOD_PERIOD = { from: 20 * SECOND, to: REPAIRED_AT };
/** The two times at which the cluster may grow to five replicas: before the flood, or during it. */
export const MEMBERSHIP_CHANGE_TIMES = { early: 12 * SECOND, late: 24 * SECOND };

/**
 * Returns a scenario variant that runs Raft, and starts a membership change from three to five
 * voters at time `at`. A flood cuts the village's and the town's cables together.
 */
export function variantThatAddsReplicasAt(at: number) {
  const hosts = SITES.map(({ id }) => id);
  const fibres = ['village-line', 'town-line'];
  const timeline: Scenario['timeline'] = [
    { kind: 'members', at, service: PRICES_SERVICE, hosts },
    { kind: 'cut', at: FLOOD_PERIOD.from, fibres },
    { kind: 'heal', at: FLOOD_PERIOD.to, fibres },
  ];
  return {
    settings: [
      set('mode', 'cp'),
      // Keep the adaptive policy off, because it sets consistency levels, which Raft does not have.
      // The first setting of the `by-tier` strategy would turn the policy on, so override that
      // setting's value.
      { path: 'strategies.by-tier.0.value', value: true },
      set('hosts', hosts),
      set('raft.members', TIER_SITE_IDS),
      set('raft.electionTimeoutMin', 2 * SECOND),
      set('raft.electionTimeoutMax', 4 * SECOND),
      set('raft.heartbeat', ms(300)),
    ],
    timeline: timeline.toSorted((a, b) => a.at - b.at),
  };
}

const cutOff = (site: string, name: string, hosts: string[]): NamedCut => ({
  id: `${site}-off`,
  fibres: [`${site}-line`],
  groups: [
    { name, hosts },
    { name: 'metro-side', hosts: SITES.map(({ id }) => id).filter((id) => !hosts.includes(id)) },
  ],
});

export const tiersScenario: Scenario = {
  version: 1,
  name: 'tiers',
  duration: 60 * SECOND,
  detectionDelay: ms(200),
  sites: SITES,
  fibres: LINKS.map(({ from, to, min, max }) =>
    uniformLatencyFibre(`${to}-line`, from, to, oneWay(min), oneWay(max)),
  ),
  hosts: SITES.map(({ id }) => ({ id, site: id })),
  services: {
    [PRICES_SERVICE]: {
      mode: 'tunable',
      hosts: TIER_SITE_IDS,
      read: 'QUORUM',
      write: 'QUORUM',
      initial: { [PRICE_KEY]: 2000 },
      keys: { [PRICE_KEY]: { kind: 'board' } },
      dynamo: {
        heartbeat: ms(500),
        suspectAfter: ms(1500),
        readTimeout: DEADLINE,
        writeTimeout: DEADLINE,
      },
      policy: {
        off: true,
        rules: [
          { id: 'town', hosts: ['town'], read: 'ONE', write: 'QUORUM' },
          { id: 'village', hosts: ['village'], read: 'ONE', write: 'ONE' },
        ],
      },
    },
  },
  clients: [
    { ...person('asha', 'metro'), key: PRICE_KEY },
    { ...person('ravi', 'village'), key: PRICE_KEY },
    ...CROWD,
  ],
  cuts: [cutOff('village', 'village', ['village']), cutOff('town', 'inland', ['town', 'village'])],
  timeline: FLOODS.map((entry) => ({ ...entry, off: true })),
  invariants: [{ name: 'converged', guaranteedIn: ['tunable'] }],
  strategies: {
    quorum: level('QUORUM'),
    one: level('ONE'),
    'by-tier': [set('policy.off', false)],
    five: [
      set(
        'hosts',
        SITES.map(({ id }) => id),
      ),
    ],
  },
};
