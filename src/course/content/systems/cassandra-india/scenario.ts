/** The `india` topology as one Cassandra cluster with three replicas per city. The user picks its consistency level. */
import { CITY_ACCESS_LATENCY, ms } from '../../../../engine/scenario/common.ts';
import { INDIA_CUTS, INDIA_HOSTS, india } from '../../../../engine/scenario/library/india.ts';
import type {
  ClientSettings,
  NamedCut,
  Scenario,
  Setting,
} from '../../../../engine/scenario/types.ts';
import type { WithoutTime } from '../../../../engine/simulation/repair-all.ts';

/** The consistency levels, ordered by how many replicas a request waits for, fewest first. */
const LEVELS = [
  'ONE',
  'LOCAL_ONE',
  'TWO',
  'LOCAL_QUORUM',
  'LOCAL_SERIAL',
  'THREE',
  'QUORUM',
  'SERIAL',
  'EACH_QUORUM',
  'ALL',
] as const;

const strategies = Object.fromEntries(
  LEVELS.map((level) => [
    level.toLowerCase().replace('_', '-'),
    [
      { path: 'services.main.mode', value: 'tunable' },
      { path: 'services.main.read', value: level },
      { path: 'services.main.write', value: level },
    ],
  ]),
);
export const CONSISTENCY_LEVEL_IDS = Object.keys(strategies);

const CITIES = ['mumbai', 'delhi', 'bengaluru'];
const hostsIn = (city: string) => INDIA_HOSTS.filter((host) => host.startsWith(city));

const WALLETS_PER_CITY = 4;
const wallet = (city: number, index: number) =>
  `family-${(city % CITIES.length) * WALLETS_PER_CITY + (index % WALLETS_PER_CITY) + 1}`;

/** Eight background clients per city: four use their own city's wallets, and four use the next city's wallets. */
const CUSTOMERS = CITIES.flatMap((site, city) =>
  Array.from({ length: 2 * WALLETS_PER_CITY }, (_, index) => ({
    id: `crowd-${city * 2 * WALLETS_PER_CITY + index + 1}`,
    site,
    host: hostsIn(site)[index % 3]!,
    shared: wallet(index < WALLETS_PER_CITY ? city : city + 1, index),
    local: wallet(city, index),
  })),
);

/** Background clients, which stay idle unless the `BACKGROUND_PAYMENT_SETTINGS` settings are applied. */
const customers = CUSTOMERS.map(({ id, site, host, shared }): ClientSettings => ({
  id,
  site,
  host,
  service: 'main',
  access: CITY_ACCESS_LATENCY,
  deadline: ms(1000),
  workload: {
    kind: 'open-loop',
    gapMin: ms(1200),
    gapMax: ms(1800),
    start: india.duration,
    keys: [shared],
    readShare: 0,
    payMin: 10,
    payMax: 100,
  },
}));

/** Settings that make the background clients send payments from 2 s to 57 s. */
export const BACKGROUND_PAYMENT_SETTINGS: Setting[] = CUSTOMERS.flatMap(({ id }) => [
  { path: `clients.${id}.workload.start`, value: ms(2000) },
  { path: `clients.${id}.workload.end`, value: ms(57_000) },
]);

/** Settings that make every background client use a wallet of its own city, so that cities share no wallets. */
export const LOCAL_WALLET_SETTINGS: Setting[] = CUSTOMERS.filter(
  ({ shared, local }) => shared !== local,
).map(({ id, local }) => ({ path: `clients.${id}.workload.keys`, value: [local] }));

const initial = {
  wallet: 600,
  ...Object.fromEntries(CUSTOMERS.map(({ local }) => [local, 5000])),
};
export const TOTAL_INITIAL_RUPEES = Object.values(initial).reduce((sum, rupees) => sum + rupees);

const TWO_RACKS = ['mumbai-2', 'mumbai-3'];
const CUTS: NamedCut[] = [
  ...INDIA_CUTS,
  {
    id: 'all-apart',
    fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'],
    groups: CITIES.map((name) => ({ name, hosts: hostsIn(name) })),
  },
  {
    id: 'two-racks',
    fibres: TWO_RACKS.map((rack) => `${rack}-link`),
    groups: [
      ...TWO_RACKS.map((name) => ({ name, hosts: [name] })),
      { name: 'other-racks', hosts: INDIA_HOSTS.filter((host) => !TWO_RACKS.includes(host)) },
    ],
  },
];

/**
 * Returns the ids of the fibres (network connections) that are cut in the partition with the id
 * `cut`.
 */
export const fibresOfCut = (cut: string): string[] => CUTS.find(({ id }) => id === cut)!.fibres;

/**
 * Returns an event in which `client` pays `amount` from the wallet, or sets its balance to
 * `amount`.
 */
export const walletWrite = (
  client: string,
  kind: 'pay' | 'set',
  amount: number,
): WithoutTime<Scenario['timeline'][number]> => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: 'wallet', change: { kind, amount } },
});

// Drop the generated background clients (`crowd`), since `customers` replaces them.
const { crowd: _, ...map } = india;

export const cassandraIndiaScenario: Scenario = {
  ...map,
  name: 'cassandra-india',
  services: {
    main: { ...india.services['main']!, mode: 'tunable', read: 'QUORUM', write: 'QUORUM', initial },
  },
  clients: [...india.clients, ...customers],
  cuts: CUTS,
  invariants: [
    { name: 'linearizable', guaranteedIn: ['cp', 'serial'] },
    { name: 'no-double-spend', guaranteedIn: ['cp', 'serial'] },
    { name: 'converged', guaranteedIn: ['cp', 'ap', 'tunable'] },
  ],
  strategies,
};
