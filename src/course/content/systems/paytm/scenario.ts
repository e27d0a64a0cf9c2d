/**
 * A simplified model of a wallet like Paytm's, not affiliated with Paytm. During a partition, the
 * wallet approves payments up to a limit. There are five cities with one host each.
 *
 * Two other payment methods use the same network:
 * - Cards. A card terminal may approve small amounts offline.
 * - NEFT bank transfers. A transfer order waits for the next batch. Real NEFT debits the payer at
 *   once and batches only the settlement between banks, but here the debit waits for the batch too.
 *
 * Link latencies are chosen so that no detour is faster than a direct link.
 */
import { SECOND } from '../../../../engine/model.ts';
import { uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  Intervention,
  KeySettings,
  Scenario,
  ServiceSettings,
  Site,
} from '../../../../engine/scenario/types.ts';

/**
 * The five cities. Their order matters, because the list is treated as a ring in which neighbouring
 * cities share wallets.
 */
const SITES: readonly Site[] = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  { id: 'delhi', lon: 77.209, lat: 28.6139 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
  { id: 'chennai', lon: 80.2707, lat: 13.0827 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
];
/** The city ids, which also serve as host ids. */
const CITIES = SITES.map(({ id }) => id);
export const NORTH_CITIES: readonly string[] = ['mumbai', 'delhi'];

/** The cables between the cities. `time` is the one-way latency in ms. */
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
export const NORTH_SOUTH_FIBRE_IDS = [
  'mumbai-bengaluru',
  'mumbai-hyderabad',
  'delhi-bengaluru',
  'delhi-hyderabad',
];
export const PARTITION_PERIOD = { from: 20 * SECOND, to: 50 * SECOND };

/**
 * The most rupees that one city may pay from a wallet while the other cities have not acknowledged
 * those payments, as during a partition.
 */
export const PARTITION_SPENDING_LIMIT = 300;
/** The batch interval, a scaled-down version of the half hour used by NEFT (Indian bank transfers). */
const BATCH = 10 * SECOND;
const ELECTIONS = { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800), heartbeat: ms(100) };

/**
 * The keys of a wallet, a card and a bank account. The two user-driven clients, Kabir and Divya,
 * share all three. `IN_WALLET` is the wallet's initial balance.
 */
export const WALLET_KEY = 'wallet';
export const CARD_KEY = 'cards:family';
export const ACCOUNT_KEY = 'neft:family';
const IN_WALLET = 300;
const OF_FAMILY: Readonly<Record<string, number>> = { [CARD_KEY]: 500, [ACCOUNT_KEY]: 900 };
const IN_EACH_WALLET = 500;
const IN_EACH_ACCOUNT = 20_000;

type PaymentMethod = 'wallet' | 'cards' | 'neft';

/** Returns the id of the service to which a client in `city` sends payments. */
const entryServiceOf = (way: PaymentMethod, city: string): string =>
  ({ wallet: 'wallet', cards: `terminals-${city}`, neft: `orders-${city}` })[way];

const person = (id: string, way: PaymentMethod, city: string): ClientSettings => ({
  id,
  site: city,
  service: entryServiceOf(way, city),
  host: city,
  access: { kind: 'uniform', min: ms(1), max: ms(2) },
  // Card payments get a longer deadline, because the card terminal itself waits 2 s for the issuing bank.
  deadline: way === 'cards' ? 5 * SECOND : 2 * SECOND,
});

/** The two user-driven clients, in the order in which their phone screens appear beside the map. */
const FAMILY = [
  ['divya', 'bengaluru'],
  ['kabir', 'delhi'],
] as const;

const PHONES: readonly ClientSettings[] = [
  ...FAMILY.map(([name, city]) => ({ ...person(name, 'wallet', city), key: WALLET_KEY })),
  ...FAMILY.map(([name, city]) => ({ ...person(`${name}-card`, 'cards', city), key: CARD_KEY })),
  ...FAMILY.map(([name, city]) => ({ ...person(`${name}-neft`, 'neft', city), key: ACCOUNT_KEY })),
];

function customer(number: number, way: PaymentMethod, city: string, key: string): ClientSettings {
  const [payMin, payMax] = way === 'wallet' ? [20, 100] : [100, 900];
  const times = { gapMin: 8 * SECOND, gapMax: 12 * SECOND, start: 10 * SECOND, end: 55 * SECOND };
  return {
    ...person(`customer-${number}`, way, city),
    workload: { kind: 'open-loop', keys: [key], readShare: 0, payMin, payMax, ...times },
  };
}

const cityAt = (place: number): string => CITIES[place % CITIES.length]!;

const CROWD: readonly ClientSettings[] = [
  ...Array.from({ length: 100 }, (_, i) => {
    const wallet = Math.floor(i / 2);
    return customer(i + 1, 'wallet', cityAt(wallet + (i % 2)), `${WALLET_KEY}-${wallet + 1}`);
  }),
  ...Array.from({ length: 25 }, (_, i) => customer(101 + i, 'cards', cityAt(i), `cards:${i + 1}`)),
  ...Array.from({ length: 25 }, (_, i) => customer(126 + i, 'neft', cityAt(i), `neft:${i + 1}`)),
];

const CLIENTS = [...PHONES, ...CROWD];

const keysAt = (services: readonly string[], balance: (key: string) => number) =>
  Object.fromEntries(
    CLIENTS.filter(({ service }) => services.includes(service))
      .map(({ key, workload }) => key ?? workload!.keys[0]!)
      .map((key) => [key, balance(key)]),
  );

/** The service that holds the accounts, replicated by Raft over all five cities. */
const accountService = (way: PaymentMethod, keys: KeySettings): ServiceSettings => ({
  mode: 'cp',
  hosts: CITIES,
  initial: keysAt(
    CITIES.map((city) => entryServiceOf(way, city)),
    (key) => OF_FAMILY[key] ?? IN_EACH_ACCOUNT,
  ),
  keys: { [way]: keys },
  raft: ELECTIONS,
});

/**
 * Creates one service per city that receives the payments made with the payment method `way`. Each
 * service runs on a single host in its city, so it keeps working during a partition.
 */
const entryServices = (way: PaymentMethod, keys: KeySettings): Record<string, ServiceSettings> =>
  Object.fromEntries(
    CITIES.map((city) => [
      entryServiceOf(way, city),
      {
        mode: 'cp',
        hosts: [city],
        initial: keysAt([entryServiceOf(way, city)], () => 0),
        keys: { [way]: keys },
        raft: { ...ELECTIONS, checkQuorum: false },
      },
    ]),
  );

export const paymentBy = (client: string, amount: number) =>
  ({
    kind: 'invoke',
    client,
    request: {
      kind: 'change',
      key: PHONES.find(({ id }) => id === client)!.key!,
      change: { kind: 'pay', amount },
    },
  }) as const;

const TIMELINE: Intervention[] = [
  { kind: 'cut', at: PARTITION_PERIOD.from, fibres: NORTH_SOUTH_FIBRE_IDS },
  { ...paymentBy('kabir', 200), at: 25 * SECOND },
  { ...paymentBy('divya', 200), at: 27 * SECOND },
  { ...paymentBy('divya-card', 400), at: 30 * SECOND },
  { ...paymentBy('kabir-card', 300), at: 32 * SECOND },
  { kind: 'heal', at: PARTITION_PERIOD.to, fibres: NORTH_SOUTH_FIBRE_IDS },
];

export const paytmScenario: Scenario = {
  version: 1,
  name: 'paytm',
  duration: 90 * SECOND,
  detectionDelay: ms(200),
  sites: [...SITES],
  fibres: CABLES.map(([a, b, time]) =>
    uniformLatencyFibre(`${a}-${b}`, a, b, ms(time - 0.5), ms(time + 0.5)),
  ),
  hosts: CITIES.map((site) => ({ id: site, site })),
  services: {
    wallet: {
      mode: 'ap',
      switchable: true,
      hosts: CITIES,
      initial: keysAt(['wallet'], (key) => (key === WALLET_KEY ? IN_WALLET : IN_EACH_WALLET)),
      keys: { [WALLET_KEY]: { kind: 'ledger', join: 'merge', limit: PARTITION_SPENDING_LIMIT } },
      raft: ELECTIONS,
    },
    cards: accountService('cards', { kind: 'account' }),
    neft: accountService('neft', { kind: 'clearing', every: BATCH }),
    ...entryServices('cards', { kind: 'terminal' }),
    ...entryServices('neft', { kind: 'orders' }),
  },
  clients: CLIENTS,
  cuts: [
    {
      id: 'north-off',
      fibres: NORTH_SOUTH_FIBRE_IDS,
      groups: [
        { name: 'north', hosts: [...NORTH_CITIES] },
        { name: 'south', hosts: CITIES.filter((city) => !NORTH_CITIES.includes(city)) },
      ],
    },
    {
      id: 'mumbai-alone',
      fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'mumbai-hyderabad'],
      groups: [{ name: 'mumbai', hosts: ['mumbai'] }],
    },
    {
      id: 'all-apart',
      fibres: CABLES.map(([a, b]) => `${a}-${b}`),
      groups: CITIES.map((city) => ({ name: city, hosts: [city] })),
    },
  ],
  timeline: TIMELINE,
  strategies: {
    'later-wins': [{ path: 'services.wallet.keys.wallet.join', value: 'last-writer' }],
    'shared-out': [{ path: 'services.wallet.keys.wallet.limit', value: 'share' }],
    majority: [{ path: 'services.wallet.mode', value: 'cp' }],
  },
  invariants: [
    { name: 'converged', guaranteedIn: ['cp', 'ap', 'tunable'] },
    { name: 'nothing-lost', guaranteedIn: ['cp', 'shared-out'] },
    { name: 'not-below-zero', guaranteedIn: ['cp', 'shared-out'] },
  ],
};
