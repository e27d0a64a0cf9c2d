/** Five regions with one host each. A region is the leader for its users' posts and replicates them in batches. */
import { uniformLatencyFibre, ms } from '../../../../engine/scenario/common.ts';
import type { ClientSettings, NamedCut, Scenario } from '../../../../engine/scenario/types.ts';
import type { ServiceSettings, Setting, Workload } from '../../../../engine/scenario/types.ts';

const SITES = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
  { id: 'delhi', lon: 77.209, lat: 28.6139 },
  { id: 'kolkata', lon: 88.3639, lat: 22.5726 },
  { id: 'guwahati', lon: 91.7362, lat: 26.1445 },
];
const REGIONS = SITES.map(({ id }) => id);

const link = (a: string, b: string, millis: number) =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(millis) - 500, ms(millis) + 500);
const FIBRES = [
  link('mumbai', 'delhi', 20),
  link('mumbai', 'hyderabad', 14),
  link('delhi', 'hyderabad', 17),
  link('delhi', 'kolkata', 23),
  link('hyderabad', 'kolkata', 21),
  link('kolkata', 'guwahati', 10),
];

/** Replication batch interval in ms, for regions within 800 km, within 1,500 km, and beyond. */
const BATCH = { near: 300, middle: 3000, far: 20_000 };

function distance(a: string, b: string): keyof typeof BATCH {
  const pair = [a, b].sort().join(' ');
  if (['hyderabad mumbai', 'guwahati kolkata'].includes(pair)) return 'near';
  return ['kolkata mumbai', 'guwahati mumbai', 'guwahati hyderabad'].includes(pair)
    ? 'far'
    : 'middle';
}

const othersOf = (home: string): string[] => REGIONS.filter((region) => region !== home);
const PEOPLE = 12;
/** Returns the keys whose home is the given region. Each key holds one user's post count. */
const keysOf = (home: string): string[] =>
  Array.from({ length: PEOPLE }, (_, i) => `posts-${REGIONS.indexOf(home) * PEOPLE + i + 1}`);

/** The service and key that hold the number of Asha's posts. */
export const ASHA_POSTS_LOCATION = { service: 'posts-mumbai', key: 'posts-asha' };

const logOf = (home: string): ServiceSettings => ({
  mode: 'cp',
  hosts: REGIONS,
  initial: {
    ...(home === 'mumbai' && { [ASHA_POSTS_LOCATION.key]: 0 }),
    ...Object.fromEntries(keysOf(home).map((key) => [key, 0])),
  },
  keys: { posts: { kind: 'counter' } },
  raft: {
    members: [home],
    start: { [home]: { elapsed: ms(1000) } },
    heartbeat: ms(150),
    electionTimeoutMin: ms(500),
    electionTimeoutMax: ms(1000),
    shipEvery: Object.fromEntries(othersOf(home).map((to) => [to, ms(BATCH[distance(home, to)])])),
    reads: 'local',
    session: true,
  },
  // An optional policy that makes an isolated replica refuse requests. A replica counts as isolated
  // once 4 peers have been silent for 1 s. The policy models DNS servers that withdraw their routes
  // when they are cut off.
  policy: {
    off: true,
    every: ms(250),
    rules: [{ id: 'withdrawn', when: { silent: 4, silentAfter: ms(1000) }, refuse: true }],
  },
});

const onAll = (field: string, value: Setting['value']): Setting[] =>
  REGIONS.map((home) => ({ path: `services.posts-${home}.${field}`, value }));

/**
 * Settings that make an isolated replica refuse all requests, like a server that withdraws its
 * network routes.
 */
export const WITHDRAW_ROUTES_SETTINGS = onAll('policy.off', false);

const client = (id: string, host: string, home: string): ClientSettings => ({
  id,
  site: host,
  host,
  service: `posts-${home}`,
  access: { kind: 'constant', micros: ms(2) },
  deadline: ms(1000),
});
const every = (min: number, max: number, keys: string[], readShare: number): Workload => ({
  kind: 'open-loop',
  start: ms(1000),
  gapMin: ms(min),
  gapMax: ms(max),
  keys,
  readShare,
  change: 'add',
  payMin: 1,
  payMax: 1,
});

const peopleOf = (home: string, index: number): ClientSettings[] => {
  const author = (i: number): string => `author-${index * PEOPLE + i + 1}`;
  return [
    ...keysOf(home).map((key, i) => ({
      ...client(author(i), home, home),
      workload: every(15_000, 25_000, [key], 0),
    })),
    ...othersOf(home).flatMap((other, i): ClientSettings[] => {
      const n = index * (REGIONS.length - 1) + i + 1;
      return [
        // This client represents many users. They live in the region `other`, and read posts that
        // were written in the region `home`.
        { ...client(`friends-${n}`, other, home), workload: every(1050, 1600, keysOf(home), 1) },
        // This client models an author who has travelled to another region and reads their own posts there.
        {
          ...client(`${distance(home, other)}-${n}`, other, home),
          follows: { client: author(i), after: ms(1000) },
        },
      ];
    }),
  ];
};

const cutOff = (id: string, name: string, hosts: string[]): NamedCut => ({
  id,
  fibres: FIBRES.filter(({ a, b }) => hosts.includes(a) !== hosts.includes(b)).map(
    (fibre) => fibre.id,
  ),
  groups: [
    { name, hosts },
    { name: 'all-others', hosts: REGIONS.filter((host) => !hosts.includes(host)) },
  ],
});
export const MUMBAI_PARTITION = cutOff('mumbai-off', 'mumbai', ['mumbai']);
export const ALL_CABLES_CUT: NamedCut = {
  id: 'everything',
  fibres: FIBRES.map(({ id }) => id),
  groups: [],
};

export const whatsappScenario: Scenario = {
  version: 1,
  name: 'whatsapp',
  duration: ms(120_000),
  detectionDelay: ms(200),
  sites: SITES,
  fibres: FIBRES,
  hosts: REGIONS.map((id) => ({ id, site: id })),
  services: Object.fromEntries(REGIONS.map((home) => [`posts-${home}`, logOf(home)])),
  clients: [
    { ...client('asha', 'mumbai', 'mumbai'), key: ASHA_POSTS_LOCATION.key },
    { ...client('ravi', 'guwahati', 'mumbai'), key: ASHA_POSTS_LOCATION.key, onlyReads: true },
    ...REGIONS.flatMap(peopleOf),
  ],
  cuts: [MUMBAI_PARTITION, cutOff('east-off', 'east', ['kolkata', 'guwahati']), ALL_CABLES_CUT],
  timeline: [],
  invariants: [{ name: 'linearizable', guaranteedIn: ['majority'] }],
  strategies: {
    eventual: onAll('raft.session', false),
    session: onAll('raft.session', true),
    majority: [
      ...onAll('raft.session', false),
      ...onAll('raft.reads', 'read-index'),
      ...onAll('raft.members', REGIONS),
    ],
  },
};
