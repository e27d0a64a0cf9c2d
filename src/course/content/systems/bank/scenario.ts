/**
 * A bank with a primary in Mumbai and a standby in Hyderabad. The standby takes over if it stops
 * receiving messages from the primary.
 */
import { SECOND } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  DEFAULT_INVARIANTS,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type { ClientSettings, Scenario, Setting } from '../../../../engine/scenario/types.ts';

export const ACCOUNTS_SERVICE = 'accounts';
/** The key of the account shared by the clients Asha and Ravi. */
export const JOINT_ACCOUNT_KEY = 'joint';

const SITES = [
  { id: 'mumbai', lon: 72.9986, lat: 19.0631 },
  { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
  { id: 'bengaluru', lon: 77.5946, lat: 12.9716 },
];
const ALL = SITES.map(({ id }) => id);
const BOTH = ['mumbai', 'hyderabad'];

export const MUMBAI_FIBRE_IDS = ['mumbai-hyderabad', 'mumbai-bengaluru'];

const link = (a: string, b: string, millis: number) =>
  uniformLatencyFibre(`${a}-${b}`, a, b, ms(millis - 0.5), ms(millis + 0.5));

const person = (id: string, site: string): ClientSettings => ({
  id,
  site,
  service: ACCOUNTS_SERVICE,
  host: site,
  access: CITY_ACCESS_LATENCY,
  deadline: SECOND,
});

/** Background clients: 50 per city, each with its own account, making 50 payments/s in total. */
export const CUSTOMERS = Array.from({ length: 100 }, (_, i): ClientSettings => ({
  ...person(`customer-${i + 1}`, BOTH[i % 2]!),
  workload: {
    kind: 'open-loop',
    start: SECOND,
    gapMin: ms(1500),
    gapMax: ms(2500),
    keys: [`customer-${i + 1}`],
    readShare: 0,
    payMin: 100,
    payMax: 1000,
  },
}));

const set = (path: string, value: Setting['value']): Setting => ({
  path: `services.${ACCOUNTS_SERVICE}.${path}`,
  value,
});

/**
 * Returns the settings with which the standby starts a failover after `seconds` without a message
 * from the primary.
 */
export const failoverAfterSeconds = (seconds: number): Setting[] => [
  set('policy.rules.failover.when.silentAfter', seconds * SECOND),
];

const SYNCHRONOUS = [set('raft.members', BOTH), set('policy.rules.together.off', false)];

export const bankScenario: Scenario = {
  version: 1,
  name: 'bank',
  duration: 60 * SECOND,
  detectionDelay: ms(200),
  sites: SITES,
  fibres: [
    link('mumbai', 'hyderabad', 14),
    link('hyderabad', 'bengaluru', 12),
    link('mumbai', 'bengaluru', 25),
  ],
  hosts: ALL.map((id) => ({
    id,
    site: id,
    disk: { kind: 'constant', micros: ms(5) },
    serviceMicros: ms(2),
  })),
  services: {
    [ACCOUNTS_SERVICE]: {
      mode: 'cp',
      hosts: BOTH,
      initial: {
        [JOINT_ACCOUNT_KEY]: 600,
        ...Object.fromEntries(CUSTOMERS.map(({ id }) => [id, 100_000])),
      },
      raft: {
        members: ['mumbai'],
        shipEvery: { mumbai: SECOND, hyderabad: SECOND },
        start: { mumbai: { elapsed: SECOND } },
        electionTimeoutMin: ms(400),
        electionTimeoutMax: ms(800),
        checkQuorum: true,
        // How long a replica without a leader holds requests before failing them. 250 ms covers a planned switchover.
        leaderSearchTimeout: ms(250),
      },
      policy: {
        off: false,
        every: ms(100),
        rules: [
          {
            id: 'failover',
            hosts: ['hyderabad'],
            when: { silent: ['mumbai'], silentAfter: 5 * SECOND },
            takeover: true,
            delay: 3 * SECOND,
          },
          {
            id: 'alone',
            off: true,
            hosts: ['mumbai'],
            when: { silent: ['hyderabad'], silentAfter: SECOND },
            takeover: true,
          },
          { id: 'together', off: true, members: BOTH },
        ],
      },
    },
  },
  clients: [
    { ...person('asha', 'mumbai'), key: JOINT_ACCOUNT_KEY },
    { ...person('ravi', 'hyderabad'), key: JOINT_ACCOUNT_KEY },
    ...CUSTOMERS,
  ],
  cuts: [{ id: 'mumbai-alone', fibres: MUMBAI_FIBRE_IDS, groups: [] }],
  timeline: [],
  invariants: [...DEFAULT_INVARIANTS, { name: 'nothing-lost', guaranteedIn: ['sync', 'majority'] }],
  strategies: {
    async: [set('raft.members', ['mumbai'])],
    sync: SYNCHRONOUS,
    // Semi-synchronous replication: a primary that cannot reach its standby goes on alone, and
    // acknowledges the writes that were waiting. `checkQuorum` is off, because it would make that
    // primary step down.
    'semi-sync': [
      ...SYNCHRONOUS,
      set('policy.rules.alone.off', false),
      set('raft.checkQuorum', false),
    ],
    majority: [set('hosts', ALL), set('raft.members', ALL), set('policy.off', true)],
  },
};
