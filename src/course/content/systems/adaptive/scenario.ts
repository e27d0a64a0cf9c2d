/** A shop's prices on the `india` topology, with a policy that picks each replica's consistency level. */
import { CITY_ACCESS_LATENCY, ms } from '../../../../engine/scenario/common.ts';
import { INDIA_HOSTS, india } from '../../../../engine/scenario/library/india.ts';
import type { ClientSettings, Scenario, Setting } from '../../../../engine/scenario/types.ts';

/** Length of each of the three load phases, which have 52, 80 and 120 clients. The load then returns to 52. */
const BUSY = ms(12_000);
export const PEAK_START = 2 * BUSY;
/** The time at which the peak ends and the additional clients leave. */
export const PEAK_END = 3 * BUSY;
/** The number of clients that are active for the whole run. */
export const BASE_CLIENT_COUNT = 52;
const WHEN_BUSY = 80;
const AT_PEAK = 120;

const PRICES = ['price', ...Array.from({ length: 19 }, (_, index) => `price-${index + 2}`)];

/** The shop's clients. Half are in Mumbai. The clients in each city are spread over that city's three replicas. */
export const SHOPPERS = Array.from({ length: AT_PEAK }, (_, index): ClientSettings => {
  const site = ['mumbai', 'delhi', 'mumbai', 'bengaluru'][index % 4]!;
  const rack = Math.floor(index / (site === 'mumbai' ? 2 : 4)) % 3;
  const visit =
    index < BASE_CLIENT_COUNT
      ? {}
      : { start: index < WHEN_BUSY ? BUSY : PEAK_START, end: PEAK_END };
  return {
    id: `crowd-${index + 1}`,
    site,
    host: `${site}-${rack + 1}`,
    service: 'shop',
    access: CITY_ACCESS_LATENCY,
    deadline: ms(250),
    workload: {
      kind: 'open-loop',
      gapMin: ms(300),
      gapMax: ms(500),
      start: 0,
      ...visit,
      keys: PRICES,
      readShare: 0.8,
      payMin: 100,
      payMax: 999,
      blind: true,
    },
  };
});

const at = <Level extends string>(level: Level) => ({ read: level, write: level });

/** Returns a setting for one field of the shop's adaptive policy. */
export const policySetting = (field: string, value: Setting['value']): Setting => ({
  path: `services.shop.policy.${field}`,
  value,
});

/** Settings that enable only the given policy `rules`, with `level` (default QUORUM) as the fallback. */
const strategy = (rules: readonly string[], level?: string): Setting[] => [
  ...(level
    ? ['read', 'write'].map((field) => ({ path: `services.shop.${field}`, value: level }))
    : []),
  ...['peak', 'busy', 'late', 'silent'].map((id) =>
    policySetting(`rules.${id}.off`, !rules.includes(id)),
  ),
];

const DELHI = INDIA_HOSTS.filter((host) => host.startsWith('delhi'));
const ELSEWHERE = INDIA_HOSTS.filter((host) => !DELHI.includes(host));

/** Host pairs for a one-way partition: Delhi's outgoing messages are dropped, its incoming ones are not. */
export const HOST_PAIRS_FROM_DELHI = DELHI.flatMap((from) =>
  ELSEWHERE.map((to): [string, string] => [from, to]),
);

const { crowd: _, ...map } = india;

export const adaptiveScenario: Scenario = {
  ...map,
  name: 'adaptive',
  duration: PEAK_END,
  services: {
    shop: {
      mode: 'tunable',
      hosts: INDIA_HOSTS,
      serviceMicros: 2500,
      initial: { ...Object.fromEntries(PRICES.map((key) => [key, 500])), wallet: 600 },
      keys: { price: { kind: 'board' } },
      dynamo: { perRegion: 3 },
      policy: {
        every: ms(1000),
        hold: ms(10_000),
        rules: [
          { id: 'peak', when: { load: 40 }, ...at('ONE') },
          { id: 'busy', when: { load: 28 }, ...at('LOCAL_QUORUM') },
          { id: 'late', off: true, when: { late: 0.1 }, ...at('LOCAL_QUORUM') },
          { id: 'silent', off: true, when: { silent: 1 }, ...at('LOCAL_QUORUM') },
          { id: 'mumbai', off: true, hosts: INDIA_HOSTS.slice(0, 3), write: 'ONE' },
        ],
      },
    },
  },
  clients: [
    ...india.clients.slice(0, 2).map((phone) => ({ ...phone, service: 'shop', key: 'price' })),
    ...SHOPPERS,
  ],
  cuts: [...india.cuts, { ...india.cuts[0]!, id: 'delhi-unheard', oneWay: true }],
  invariants: [
    { name: 'no-double-spend', guaranteedIn: ['cp'] },
    { name: 'converged', guaranteedIn: ['tunable'] },
  ],
  strategies: {
    'by-load': strategy(['peak', 'busy']),
    'by-lateness': strategy(['late']),
    'by-silence': strategy(['silent']),
    quorum: strategy([]),
    'local-quorum': strategy([], 'LOCAL_QUORUM'),
    one: strategy([], 'ONE'),
  },
};

export const INTERCITY_FIBRE_IDS = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
