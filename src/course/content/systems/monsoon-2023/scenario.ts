/**
 * A fictional monsoon night in Mumbai. Two cables fail and cut off the site Andheri, and an
 * operator changes the consistency mode twice.
 *
 * The story has a fictional clock, which starts at midnight. One hour on that clock is 10 s of
 * simulated time.
 */
import type { Micros } from '../../../../engine/model.ts';
import { CITY_ACCESS_LATENCY, DEFAULT_INVARIANTS, ms } from '../../../../engine/scenario/common.ts';
import { MUMBAI_FIBRES, MUMBAI_SITES, mumbai } from '../../../../engine/scenario/library/mumbai.ts';
import type { ClientSettings, Fibre, Scenario } from '../../../../engine/scenario/types.ts';
import type { ServiceSettings, Setting, Workload } from '../../../../engine/scenario/types.ts';

/**
 * Returns the simulated time that corresponds to `count` hours after midnight on the fictional
 * clock.
 */
export const fictionalHoursToMicros = (count: number): Micros => ms(count * 10_000);

const PLACES = MUMBAI_SITES.map(({ id }) => id);
const ORDERS = Array.from({ length: 10 }, (_, i) => `order-${i + 1}`);

/**
 * Latency that the rain adds to each fibre (network connection), which about doubles the usual
 * delay.
 */
const RAIN = ms(20);
const inRain = ({ latency, ...fibre }: Fibre): Fibre => ({
  ...fibre,
  latency:
    latency.kind === 'uniform'
      ? { ...latency, min: latency.min + RAIN, max: latency.max + RAIN }
      : latency,
});

const onAllHosts = (keys: readonly string[], value: number): ServiceSettings => ({
  mode: 'cp',
  hosts: PLACES,
  initial: Object.fromEntries(keys.map((key) => [key, value])),
  raft: { electionTimeoutMin: ms(300), electionTimeoutMax: ms(600) },
});

const person = (
  id: string,
  site: string,
  service: string,
  work: Pick<Workload, 'keys' | 'payMin' | 'payMax' | 'change'>,
): ClientSettings => ({
  id,
  site,
  service,
  host: site,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(600),
  workload: {
    kind: 'open-loop',
    start: ms(2000),
    gapMin: ms(800),
    gapMax: ms(1200),
    readShare: 0.5,
    ...work,
  },
});

/**
 * Returns the food orders that the clients at site `PLACES[place]` work on. Each order is shared by
 * three sites: the customer's, the kitchen's and the rider's.
 */
const ordersAt = (place: number): string[] =>
  ORDERS.filter((_, order) => (order + PLACES.length - place) % PLACES.length < 3);

const customers = PLACES.flatMap((site, place) =>
  [1, 2, 3, 4].map((n) =>
    person(`${site}-${n}`, site, 'orders', {
      keys: ordersAt(place),
      change: 'add',
      // Order statuses 0 to 3 stand for placed, cooked, on its way and delivered.
      payMin: 0,
      payMax: 3,
    }),
  ),
);
const payers = PLACES.map((site) =>
  person(`payer-${site}`, site, 'pay', { keys: [`wallet-${site}`], payMin: 10, payMax: 100 }),
);

/** A client without a workload, driven only by interventions. */
const phone = (id: string, site: string, service: string, key: string): ClientSettings => ({
  id,
  site,
  service,
  host: site,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(600),
  key,
});
const phones = [
  phone('asha', 'nariman-point', 'orders', ORDERS[0]!),
  phone('ravi', 'andheri', 'orders', ORDERS[0]!),
  phone('meera', 'nariman-point', 'pay', 'wallet-andheri'),
  phone('kabir', 'andheri', 'pay', 'wallet-andheri'),
];

const decisions = (off: boolean): Setting[] => [
  { path: 'timeline.to-ap.off', value: off },
  { path: 'timeline.to-cp.off', value: off },
];

/**
 * Settings that make clients write the current time instead of one of the four order statuses, so that written values
 * keep increasing.
 */
const WRITE_THE_TIME: Setting[] = customers.flatMap(({ id }) => [
  { path: `clients.${id}.workload.blind`, value: true },
  { path: `clients.${id}.workload.writesTime`, value: true },
  { path: `clients.${id}.workload.payMax`, value: 0 },
]);

export const monsoonScenario: Scenario = {
  version: 1,
  name: 'monsoon-2023',
  duration: fictionalHoursToMicros(18),
  detectionDelay: mumbai.detectionDelay,
  sites: MUMBAI_SITES,
  fibres: MUMBAI_FIBRES.map(inRain),
  hosts: mumbai.hosts,
  services: {
    orders: { ...onAllHosts(ORDERS, 0), switchable: true, keys: { order: { kind: 'board' } } },
    pay: onAllHosts(
      PLACES.map((site) => `wallet-${site}`),
      20_000,
    ),
  },
  clients: [...customers, ...payers, ...phones],
  cuts: mumbai.cuts,
  timeline: [
    {
      id: 'first-cut',
      by: 'rain',
      kind: 'cut',
      at: fictionalHoursToMicros(2.5),
      fibres: ['western-line'],
    },
    {
      id: 'second-cut',
      by: 'rain',
      kind: 'cut',
      at: fictionalHoursToMicros(4),
      fibres: ['airoli'],
    },
    {
      id: 'to-ap',
      by: 'operator',
      kind: 'switch',
      at: fictionalHoursToMicros(5),
      service: 'orders',
      mode: 'ap',
    },
    {
      id: 'to-cp',
      by: 'operator',
      kind: 'switch',
      at: fictionalHoursToMicros(10),
      service: 'orders',
      mode: 'cp',
    },
    {
      id: 'first-repair',
      by: 'crew',
      kind: 'heal',
      at: fictionalHoursToMicros(11.5),
      fibres: ['airoli'],
    },
    {
      id: 'second-repair',
      by: 'crew',
      kind: 'heal',
      at: fictionalHoursToMicros(14),
      fibres: ['western-line'],
    },
  ],
  invariants: [
    ...DEFAULT_INVARIANTS,
    { name: 'nothing-lost', guaranteedIn: ['hands-off', 'forward'] },
  ],
  strategies: {
    story: decisions(false),
    'hands-off': decisions(true),
    stay: [{ path: 'timeline.to-cp.at', value: fictionalHoursToMicros(15) }],
    forward: [
      ...decisions(true),
      { path: 'services.orders.mode', value: 'ap' },
      { path: 'services.orders.keys.order.join', value: 'greatest' },
      ...WRITE_THE_TIME,
    ],
  },
};
