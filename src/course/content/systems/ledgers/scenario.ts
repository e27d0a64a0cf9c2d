/** Compares three protocols for ordering payments, using shared wallets on seven hosts in three cities. */
import { CITY_ACCESS_LATENCY, ms } from '../../../../engine/scenario/common.ts';
import { INDIA_FIBRES, INDIA_SITES } from '../../../../engine/scenario/library/india.ts';
import type { ClientSettings, Scenario, Setting } from '../../../../engine/scenario/types.ts';
import type { WithoutTime } from '../../../../engine/simulation/repair-all.ts';

const racksIn = (city: string) => [1, 2, 3].map((rack) => `${city}-${rack}`);
const DELHI = racksIn('delhi');
const BENGALURU = racksIn('bengaluru');
const SOUTH = ['mumbai-1', ...BENGALURU];
const HOSTS = ['mumbai-1', ...DELHI, ...BENGALURU];
const cityOf = (host: string) => host.slice(0, -2);

/** Each city has a hub site. Delhi and Bengaluru also have a site per host; Mumbai's only host sits at its hub. */
const SITES = ['mumbai', 'delhi', 'bengaluru', ...DELHI, ...BENGALURU];

export const WALLET_COUNT = 50;
const BALANCE = 500;
const WALLETS = Array.from({ length: WALLET_COUNT }, (_, index) => `family-${index + 1}`);

const client = (id: string, host: string) => ({
  id,
  site: cityOf(host),
  host,
  service: 'main',
  access: CITY_ACCESS_LATENCY,
});

/** A client that makes one payment, 11 to 20 s into the run. It spends over half of `wallet`'s balance. */
const member = (id: string, host: string, wallet: string): ClientSettings => ({
  ...client(id, host),
  deadline: ms(55_000),
  workload: {
    kind: 'open-loop',
    gapMin: ms(9000),
    gapMax: ms(9000),
    start: ms(11_000),
    end: ms(20_000),
    keys: [wallet],
    readShare: 0,
    payMin: 300,
    payMax: 450,
  },
});

const phone = (id: string, host: string): ClientSettings => ({
  ...client(id, host),
  deadline: ms(150_000),
  key: 'wallet',
});

type Action = WithoutTime<Scenario['timeline'][number]>;

export const walletPayment = (who: string, amount: number): Action => ({
  kind: 'invoke',
  client: who,
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});

export const DELHI_FIBRE_IDS = ['mumbai-delhi', 'delhi-bengaluru'];
/** The fibres to cut in order to isolate a single host in Delhi. */
export const ONE_RACK_FIBRE_IDS = ['delhi-1-link'];
export const CUT_AT = ms(10_000);
/** The time at which the partition heals. */
export const REPAIRED_AT = ms(70_000);

/** Blocks messages between Delhi and Bengaluru; both can still reach Mumbai. */
export const BLOCK_DELHI_BENGALURU: Action = {
  kind: 'block',
  pairs: DELHI.flatMap((a) =>
    BENGALURU.flatMap((b): [string, string][] => [
      [a, b],
      [b, a],
    ]),
  ),
};

export const BYZANTINE_HOST_SETTING: Setting = {
  path: 'services.main.tendermint.byzantine',
  value: ['mumbai-1'],
};
/**
 * A setting that injects a bug into Tendermint: a simple majority of votes counts as a quorum,
 * instead of more than two thirds.
 */
export const PLAIN_MAJORITY_BUG_SETTING: Setting = {
  path: 'services.main.tendermint.bug',
  value: 'plain-majority',
};
/** Returns a setting for the number of blocks that the blockchain needs to confirm a payment. */
export const confirmationDepthSetting = (value: number): Setting => ({
  path: 'services.main.nakamoto.confirmations',
  value,
});
export const LONGER_PARTITION_SETTING: Setting = { path: 'timeline.repair.at', value: ms(130_000) };

const mode = (value: string): Setting[] => [{ path: 'services.main.mode', value }];

export const ledgersScenario: Scenario = {
  version: 1,
  name: 'ledgers',
  duration: ms(120_000),
  detectionDelay: ms(200),
  sites: INDIA_SITES.filter(({ id }) => SITES.includes(id)),
  fibres: INDIA_FIBRES.filter(({ a, b }) => SITES.includes(a) && SITES.includes(b)),
  hosts: HOSTS.map((id) => ({ id, site: SITES.includes(id) ? id : cityOf(id) })),
  services: {
    main: {
      mode: 'longest-chain',
      switchable: true,
      hosts: HOSTS,
      initial: Object.fromEntries(['wallet', ...WALLETS].map((key) => [key, BALANCE])),
      raft: { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800), heartbeat: ms(100) },
      nakamoto: { blockInterval: ms(2000), confirmations: 6 },
    },
  },
  clients: [
    phone('kabir', 'delhi-1'),
    phone('divya', 'bengaluru-1'),
    ...WALLETS.flatMap((wallet, index) => [
      member(`crowd-${2 * index + 1}`, DELHI[index % DELHI.length]!, wallet),
      member(`crowd-${2 * index + 2}`, SOUTH[index % SOUTH.length]!, wallet),
    ]),
  ],
  cuts: [
    {
      id: 'delhi-off',
      fibres: DELHI_FIBRE_IDS,
      groups: [
        { name: 'delhi', hosts: DELHI },
        { name: 'mumbai-and-bengaluru', hosts: SOUTH },
      ],
    },
    {
      id: 'one-rack',
      fibres: ONE_RACK_FIBRE_IDS,
      groups: [
        { name: 'one-rack', hosts: ['delhi-1'] },
        { name: 'other-racks', hosts: HOSTS.filter((host) => host !== 'delhi-1') },
      ],
    },
  ],
  timeline: [
    { kind: 'cut', at: CUT_AT, fibres: DELHI_FIBRE_IDS },
    { kind: 'heal', at: REPAIRED_AT, fibres: DELHI_FIBRE_IDS, id: 'repair' },
  ],
  invariants: [
    { name: 'linearizable', guaranteedIn: ['cp', 'bft'] },
    { name: 'no-double-spend', guaranteedIn: ['cp', 'bft'] },
    { name: 'nothing-lost', guaranteedIn: ['cp', 'bft'] },
    { name: 'converged', guaranteedIn: ['cp', 'bft', 'longest-chain'] },
  ],
  strategies: { chain: mode('longest-chain'), votes: mode('bft'), bank: mode('cp') },
};
