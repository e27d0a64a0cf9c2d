/** Four edge sites, three regions and a cloud, linked as a tree. Each request type is served at a different tier. */
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  Intervention,
  NamedCut,
  Scenario,
} from '../../../../engine/scenario/types.ts';
import type {
  ServiceSettings,
  Setting,
  Site,
  Workload,
} from '../../../../engine/scenario/types.ts';
import type { WithoutTime } from '../../../../engine/simulation/repair-all.ts';

const CLOUD = { id: 'hyderabad', lon: 78.4867, lat: 17.385 };
/** The regional data centres. `toCloud` is the one-way latency to the cloud, in ms. */
const REGIONS = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076, toCloud: 14 },
  { id: 'delhi', lon: 77.209, lat: 28.6139, toCloud: 17 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716, toCloud: 12 },
];
/**
 * The edge sites. Each wallet belongs to one of them. A site's clients read the wallets of two
 * sites: `near`, which is in their own region and may be their own site, and `far`, which is in
 * another region.
 */
const EDGES = [
  { id: 'ahmedabad', lon: 72.5714, lat: 23.0225, home: 'mumbai', near: 'goa', far: 'lucknow' },
  { id: 'goa', lon: 73.8278, lat: 15.4909, home: 'mumbai', near: 'ahmedabad', far: 'chennai' },
  { id: 'lucknow', lon: 80.9462, lat: 26.8467, home: 'delhi', near: 'lucknow', far: 'chennai' },
  { id: 'chennai', lon: 80.2707, lat: 13.0827, home: 'bengaluru', near: 'chennai', far: 'goa' },
];

const CENTRES = [...REGIONS, CLOUD];
const racksOf = (centre: string): string[] => [1, 2, 3].map((n) => `${centre}-${n}`);
const HOSTS = [...EDGES.map(({ id }) => id), ...CENTRES.flatMap(({ id }) => racksOf(id))];

const SITES: Site[] = [
  ...EDGES.map(({ id, lon, lat }) => ({ id, lon, lat })),
  ...CENTRES.flatMap(({ id: region, lon, lat }) =>
    [region, ...racksOf(region)].map((id) => ({ id, lon, lat, region })),
  ),
];
const link = (a: string, b: string, millis: number) =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(millis) - 500, ms(millis) + 500);

const dynamo = { heartbeat: ms(500), suspectAfter: ms(1500) };

/** A Raft service with three voters in one data centre. The other hosts are learners, updated every second. */
const raftServiceIn = (centre: string, initial: ServiceSettings['initial'], reads: object) =>
  ({
    mode: 'cp',
    hosts: HOSTS,
    initial,
    raft: {
      members: racksOf(centre),
      start: { [`${centre}-1`]: { elapsed: ms(1000) } },
      heartbeat: ms(150),
      electionTimeoutMin: ms(500),
      electionTimeoutMax: ms(1000),
      shipEvery: Object.fromEntries(HOSTS.map((host) => [host, ms(1000)])),
      reads: 'local',
      ...reads,
    },
    dynamo,
  }) satisfies ServiceSettings;

/** The service and key that hold the wallet's balance. */
export const WALLET_LOCATION = { service: 'wallets-mumbai', key: 'wallet' };
/** The service and key that hold the price on the product page. */
export const PRODUCT_PAGE_LOCATION = { service: 'pages', key: 'price' };
/** The service and key that hold the number of likes. */
export const LIKES_LOCATION = { service: 'likes', key: 'likes' };

const WALLETS = REGIONS.map(({ id }): [string, ServiceSettings] => {
  const own = EDGES.filter(({ home }) => home === id).map((edge) => [`family-${edge.id}`, 50_000]);
  const initial = { ...(id === 'mumbai' && { wallet: 600 }), ...Object.fromEntries(own) };
  return [`wallets-${id}`, raftServiceIn(id, initial, { maxAge: ms(5000) })];
});
/** Returns settings that set `field` to `value` in the wallet service of every region. */
export const walletServiceSettings = (field: string, value: Setting['value']): Setting[] =>
  WALLETS.map(([id]) => ({ path: `services.${id}.${field}`, value }));

type Focus = typeof WALLET_LOCATION;
const walletAt = (edge: string): Focus => ({
  service: `wallets-${EDGES.find(({ id }) => id === edge)!.home}`,
  key: `family-${edge}`,
});

const phone = (id: string, host: string, { service, key }: Focus): ClientSettings => ({
  id,
  site: host,
  host,
  service,
  key,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(800),
});

/** Builds a client that sends one kind of request, by default a read, about once a second. */
function backgroundClient(
  id: string,
  host: string,
  on: Focus,
  work?: Partial<Workload>,
): ClientSettings {
  const { key: _, ...client } = phone(id, host, on);
  const gaps = { start: ms(1500), gapMin: ms(850), gapMax: ms(1150) };
  const reads = { keys: [on.key], readShare: 1, payMin: 1, payMax: 20 };
  return { ...client, workload: { kind: 'open-loop', ...gaps, ...reads, ...work } };
}

const CUSTOMERS = EDGES.flatMap(({ id, near, far }, index): ClientSettings[] => {
  const n = index + 1;
  return [
    backgroundClient(`pay-${n}`, id, walletAt(id), { readShare: 0 }),
    { ...backgroundClient(`exact-near-${n}`, id, walletAt(near)), linearizableReads: true },
    { ...backgroundClient(`exact-far-${n}`, id, walletAt(far)), linearizableReads: true },
    backgroundClient(`bounded-near-${n}`, id, walletAt(near)),
    backgroundClient(`bounded-far-${n}`, id, walletAt(far)),
    backgroundClient(`page-${n}`, id, PRODUCT_PAGE_LOCATION),
    backgroundClient(`like-${n}`, id, LIKES_LOCATION, { readShare: 0, change: 'add', payMax: 1 }),
  ];
});

const cutOff = (id: string, fibre: string, name: string, hosts: string[]): NamedCut => ({
  id,
  fibres: [fibre],
  groups: [
    { name, hosts },
    { name: 'all-others', hosts: HOSTS.filter((host) => !hosts.includes(host)) },
  ],
});
/** A partition that isolates the edge site Ahmedabad. */
export const EDGE_SITE_PARTITION = cutOff('edge-off', 'ahmedabad-mumbai', 'ahmedabad', [
  'ahmedabad',
]);
/** A partition that isolates the Mumbai region, together with its two edge sites. */
export const REGION_PARTITION = cutOff('region-off', 'mumbai-hyderabad', 'mumbai-region', [
  'ahmedabad',
  'goa',
  ...racksOf('mumbai'),
]);
const CLOUD_OFF = {
  id: 'cloud-off',
  fibres: REGIONS.map(({ id }) => `${id}-hyderabad`),
  groups: [],
};

/**
 * Runs the clock of the host Ahmedabad at half speed. The host measures the age of its data with
 * this clock, so it underestimates the age and can exceed a staleness bound. A constant clock
 * offset would not have this effect, because it cancels out when two times are subtracted.
 */
export const SLOW_CLOCK_SETTING: Setting = { path: 'hosts.ahmedabad.clockDrift', value: -500_000 };

export const walletPayment = (client: string, amount: number): WithoutTime<Intervention> => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: WALLET_LOCATION.key, change: { kind: 'pay', amount } },
});

export const edgeScenario: Scenario = {
  version: 1,
  name: 'edge',
  duration: ms(90_000),
  detectionDelay: ms(200),
  sites: SITES,
  fibres: [
    ...EDGES.map(({ id, home }) => link(id, home, 5)),
    ...REGIONS.map(({ id, toCloud }) => link(id, CLOUD.id, toCloud)),
    ...CENTRES.flatMap(({ id }) =>
      racksOf(id).map((rack) => uniformLatencyFibre(`${rack}-link`, rack, id, 500, 700)),
    ),
  ],
  hosts: HOSTS.map((id) => ({ id, site: id })),
  services: {
    ...Object.fromEntries(WALLETS),
    pages: {
      ...raftServiceIn(CLOUD.id, { price: 500 }, { reportsStaleness: true }),
      keys: { price: { kind: 'board' } },
    },
    likes: {
      mode: 'ap',
      hosts: HOSTS,
      initial: { likes: 0 },
      keys: { likes: { kind: 'counter', join: 'merge', unit: 'likes' } },
      dynamo,
    },
  },
  clients: [
    phone('asha', 'ahmedabad', WALLET_LOCATION),
    phone('ravi', 'lucknow', WALLET_LOCATION),
    { ...phone('asha-page', 'ahmedabad', PRODUCT_PAGE_LOCATION), onlyReads: true },
    { ...phone('ravi-page', 'lucknow', PRODUCT_PAGE_LOCATION), onlyReads: true },
    phone('asha-likes', 'ahmedabad', LIKES_LOCATION),
    phone('ravi-likes', 'lucknow', LIKES_LOCATION),
    ...CUSTOMERS,
    backgroundClient('shop', 'hyderabad-1', PRODUCT_PAGE_LOCATION, {
      readShare: 0,
      blind: true,
      payMin: 400,
      payMax: 600,
    }),
  ],
  cuts: [EDGE_SITE_PARTITION, REGION_PARTITION, CLOUD_OFF],
  timeline: [],
  invariants: [{ name: 'no-double-spend', guaranteedIn: ['home'] }],
  strategies: {
    home: walletServiceSettings('mode', 'cp'),
    everywhere: walletServiceSettings('mode', 'ap'),
  },
};
