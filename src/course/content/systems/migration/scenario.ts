/**
 * Migrates a wallet database from one building in Mumbai to three cities, and back, while its
 * customers keep making payments.
 */
import type { FlowTable } from '../../../../engine/datatypes/flow/table.ts';
import { SECOND } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  DEFAULT_INVARIANTS,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type { ClientSettings, Scenario, Setting } from '../../../../engine/scenario/types.ts';

/** The service being migrated. The dual-writes variant replaces it with three: `app`, `old` and `new`. */
export const WALLETS_SERVICE = 'wallets';
export const OLD_HOSTS = ['mumbai'];
export const NEW_HOSTS = ['hyderabad', 'chennai', 'bengaluru'];

const SITES = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
  { id: 'chennai', lon: 80.2707, lat: 13.0827 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
];

/** The fibre between the old site and the new ones. There is only one. */
export const OLD_TO_NEW_FIBRE_IDS = ['mumbai-hyderabad'];

const link = (a: string, b: string, millis: number) =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(millis - 0.5), ms(millis + 0.5));

export const MIGRATION_START = 15 * SECOND;
/** Time to copy the database: 120 wallets at ten per second. */
export const COPY_DURATION = 12 * SECOND;
/** The migration is rolled back this long after the new database starts serving. */
export const TIME_UNTIL_ROLLBACK = 20 * SECOND;

export const walletKeyOf = (person: string): string => `wallet-${person}`;
const CUSTOMERS = Array.from({ length: 120 }, (_, i) => `${i + 1}`);
const wallets = (amount: number) =>
  Object.fromEntries(['asha', ...CUSTOMERS].map((id) => [walletKeyOf(id), amount]));
const BALANCE = 10_000;

const person = (id: string): ClientSettings => ({
  id,
  site: 'mumbai',
  service: WALLETS_SERVICE,
  host: 'mumbai',
  access: CITY_ACCESS_LATENCY,
  deadline: SECOND,
});

/** Dual write: debit the old database, acknowledge, then send the debit to the new one without retries. */
const DUAL_WRITE: FlowTable = {
  request: 'pay',
  calls: { old: { act: 'take', service: 'old' }, new: { act: 'take', service: 'new' } },
  start: 'to-old',
  stages: {
    'to-old': { call: ['old'], onOk: 'to-new', onDeclined: 'declined' },
    'to-new': {
      call: ['new'],
      reply: 'ok',
      // Disables retries: the call times out long before the backoff ends.
      timeout: SECOND,
      backoff: [60 * SECOND],
      onOk: 'in-both',
      onDeclined: 'given-up',
      onTimeout: 'given-up',
    },
    'in-both': { reply: 'ok' },
    'given-up': { reply: 'ok' },
    declined: { reply: 'insufficient' },
  },
};

const service = WALLETS_SERVICE;
const OPEN = MIGRATION_START + COPY_DURATION;
const TO_NEW = { host: 'hyderabad', hosts: NEW_HOSTS };

/** The timeline for each way to migrate: first the migration, then its rollback. */
const PLANS = {
  'stop-and-copy': [
    // Takes the old database offline while it is copied. This is simulated as a failover with a delay of `COPY_DURATION`.
    {
      id: 'close-old',
      kind: 'takeover',
      at: MIGRATION_START,
      service,
      host: 'mumbai',
      delay: COPY_DURATION,
    },
    { id: 'open-new', kind: 'transfer', at: OPEN + ms(100), service, ...TO_NEW },
    { id: 'reopen-old', kind: 'takeover', at: OPEN + TIME_UNTIL_ROLLBACK, service, host: 'mumbai' },
  ],
  'log-shipping': [
    { id: 'cut-over', kind: 'transfer', at: MIGRATION_START, service, ...TO_NEW },
    {
      id: 'cut-back',
      kind: 'transfer',
      at: MIGRATION_START + TIME_UNTIL_ROLLBACK,
      service,
      host: 'mumbai',
      hosts: OLD_HOSTS,
    },
  ],
  'in-place': [
    { id: 'to-cp', kind: 'switch', at: MIGRATION_START - 5 * SECOND, service, mode: 'cp' },
    { id: 'to-new', kind: 'members', at: MIGRATION_START, service, hosts: NEW_HOSTS },
    {
      id: 'to-old',
      kind: 'members',
      at: MIGRATION_START + TIME_UNTIL_ROLLBACK,
      service,
      hosts: OLD_HOSTS,
    },
    {
      id: 'to-ap',
      kind: 'switch',
      at: MIGRATION_START + TIME_UNTIL_ROLLBACK + 5 * SECOND,
      service,
      mode: 'ap',
    },
  ],
} satisfies Record<string, Scenario['timeline']>;

const DEFAULT_PLAN = 'log-shipping';

const follow = (chosen: keyof typeof PLANS | null): Setting[] =>
  Object.entries(PLANS).flatMap(([name, steps]) =>
    steps.map(({ id }) => ({ path: `timeline.${id}.off`, value: name !== chosen })),
  );

const set = (path: string, value: Setting['value']): Setting => ({
  path: `services.${WALLETS_SERVICE}.${path}`,
  value,
});
const NEVER = 3600 * SECOND;

/** Settings that make the new database's hosts too slow for the load. */
export const SLOW_HOST_SETTINGS: Setting[] = NEW_HOSTS.map((id) => ({
  path: `hosts.${id}.serviceMicros`,
  value: ms(50),
}));

const disk = { kind: 'constant', micros: ms(5) } as const;
const ELECTIONS = { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800) };
const ACCOUNTS = { initial: wallets(BALANCE), keys: { wallet: { kind: 'account' as const } } };
const alone = (host: string) => ({
  mode: 'cp' as const,
  hosts: [host],
  raft: { checkQuorum: false },
});

export const migrationScenario: Scenario = {
  version: 1,
  name: 'migration',
  duration: 60 * SECOND,
  detectionDelay: ms(200),
  sites: SITES,
  fibres: [
    link('mumbai', 'hyderabad', 14),
    link('hyderabad', 'chennai', 12),
    link('hyderabad', 'bengaluru', 12),
    link('bengaluru', 'chennai', 8),
  ],
  hosts: [...SITES.map(({ id }) => ({ id, site: id, disk })), { id: 'app', site: 'mumbai' }],
  services: {
    // The UI shows only the first service of each host, so list `old`, `new` and `app` first. Only
    // the dual-write migration uses these three services.
    old: { ...alone('mumbai'), ...ACCOUNTS },
    new: { mode: 'cp', hosts: NEW_HOSTS, raft: ELECTIONS, ...ACCOUNTS },
    app: {
      ...alone('mumbai'),
      initial: wallets(0),
      keys: { wallet: { kind: 'flow', flow: DUAL_WRITE } },
    },
    [WALLETS_SERVICE]: {
      mode: 'cp',
      hosts: [...OLD_HOSTS, ...NEW_HOSTS],
      initial: wallets(BALANCE),
      raft: {
        members: OLD_HOSTS,
        shipEvery: Object.fromEntries(NEW_HOSTS.map((id) => [id, ms(500)])),
        ...ELECTIONS,
        // How long a request may wait for a Raft leader. It covers the handover of leadership to the new hosts.
        leaderSearchTimeout: ms(300),
      },
    },
  },
  shown: { service: WALLETS_SERVICE, key: walletKeyOf('asha') },
  clients: [
    { ...person('asha'), key: walletKeyOf('asha') },
    // Background clients: 60 requests/s in total, half of them payments.
    ...CUSTOMERS.map((id): ClientSettings => ({
      ...person(`customer-${id}`),
      workload: {
        kind: 'open-loop',
        start: SECOND,
        gapMin: ms(1500),
        gapMax: ms(2500),
        keys: [walletKeyOf(id)],
        readShare: 0.5,
        payMin: 10,
        payMax: 100,
      },
    })),
  ],
  cuts: [{ id: 'new-unheard', fibres: OLD_TO_NEW_FIBRE_IDS, groups: [] }],
  timeline: Object.entries(PLANS)
    .flatMap(([name, steps]) => steps.map((step) => ({ ...step, off: name !== DEFAULT_PLAN })))
    .toSorted((a, b) => a.at - b.at),
  invariants: [
    ...DEFAULT_INVARIANTS,
    { name: 'nothing-lost', guaranteedIn: ['log-shipping', 'in-place'] },
  ],
  strategies: {
    'log-shipping': follow('log-shipping'),
    'dual-writes': [
      ...follow(null),
      { path: 'services.app.hosts', value: ['app'] },
      { path: 'clients.*.service', value: 'app' },
      { path: 'clients.*.host', value: 'app' },
      { path: 'shown.service', value: 'app' },
    ],
    'stop-and-copy': [
      ...follow('stop-and-copy'),
      ...SITES.map(({ id }) => set(`raft.shipEvery.${id}`, NEVER)),
    ],
    'in-place': [...follow('in-place'), set('mode', 'ap')],
  },
};
