/**
 * A fictional online sale in which 100 requests/s overload hosts that can serve 40 requests/s.
 */
import type { Micros } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import { INDIA_FIBRES, INDIA_SITES } from '../../../../engine/scenario/library/india.ts';
import type {
  ClientSettings,
  Scenario,
  ServiceSettings,
  Setting,
} from '../../../../engine/scenario/types.ts';

/**
 * Returns the simulated time `count` seconds after the sale opens. The sale opens 30 s into the
 * run.
 */
export const timeAfterSaleOpens = (count: number): Micros => ms(30_000 + count * 1000);

/** The number of items in stock when the sale opens. */
export const INITIAL_STOCK = 2500;
const CITIES = ['mumbai', 'delhi', 'bengaluru'];
const SERVICES = ['pay', 'stock'] as const;
/** Number of clients per service. `REGULARS` of them are already active before the sale. */
const CLIENTS = 100;
const REGULARS = 4;
/** Requests per second that the waiting room lets through. The payment and stock services each get about half. */
const ROOM_RATE = 70;

const numbers = Array.from({ length: CLIENTS }, (_, i) => i + 1);
const hostsOf = (service: string): string[] => CITIES.map((city) => `${service}-${city}`);

const service = (id: string, data: Pick<ServiceSettings, 'initial' | 'keys'>): ServiceSettings => ({
  mode: 'cp',
  hosts: hostsOf(id),
  serviceMicros: ms(8),
  raft: { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800) },
  retry: { backoff: [], id: 'new' },
  ...data,
});

const client = (id: string, of: string, city: string): ClientSettings => ({
  id,
  site: city,
  service: of,
  host: `${of}-${city}`,
  access: CITY_ACCESS_LATENCY,
  deadline: ms(850),
});

/** Builds a service's background clients. Each represents many customers and sends about 1 request/s. */
const customers = (name: string, of: string, keyOf: (n: number) => string, amount: number) =>
  numbers.map((n): ClientSettings => ({
    ...client(`${name}-${n}`, of, CITIES[n % CITIES.length]!),
    workload: {
      kind: 'open-loop',
      start: n <= REGULARS ? ms(2000) : timeAfterSaleOpens(0),
      gapMin: ms(900),
      gapMax: ms(1100),
      keys: [keyOf(n)],
      readShare: 0,
      payMin: amount,
      payMax: amount,
    },
  }));

const setEventsOff = (off: boolean, ...ids: string[]): Setting[] =>
  ids.map((id) => ({ path: `timeline.${id}.off`, value: off }));
const SWITCHES = ['stock-to-ap', 'pay-to-ap', 'pay-to-cp'];

/** Settings that make a client retry an unanswered payment once, with the same or a new request id. */
export const retryOnceSettings = (id: 'same' | 'new'): Setting[] => [
  { path: 'services.pay.retry.backoff', value: [ms(100)] },
  { path: 'services.pay.retry.id', value: id },
];
/** Settings that make the stock counter a CRDT, so that concurrent sales are merged. */
export const MERGED_STOCK_SETTINGS: Setting[] = [
  { path: 'services.stock.keys.deal.join', value: 'merge' },
];

const by = 'operator';

export const bigBillionDaysScenario: Scenario = {
  version: 1,
  name: 'big-billion-days',
  duration: timeAfterSaleOpens(210),
  detectionDelay: ms(200),
  sites: INDIA_SITES.filter(({ id }) => CITIES.includes(id)).flatMap((city) => [
    city,
    ...SERVICES.map((of) => ({ ...city, id: `${of}-${city.id}` })),
  ]),
  fibres: [
    ...INDIA_FIBRES.filter(({ a, b }) => CITIES.includes(a) && CITIES.includes(b)),
    ...CITIES.flatMap((city) =>
      SERVICES.map((of) =>
        uniformLatencyFibre(`${of}-${city}-link`, `${of}-${city}`, city, 500, 700),
      ),
    ),
  ],
  hosts: SERVICES.flatMap(hostsOf).map((id) => ({ id, site: id })),
  services: {
    stock: service('stock', {
      initial: { deal: INITIAL_STOCK },
      keys: { deal: { kind: 'counter', join: 'last-writer', unit: 'pieces' } },
    }),
    pay: service('pay', {
      initial: Object.fromEntries([0, ...numbers].map((n) => [`account-${n}`, 80_000])),
      keys: { account: { kind: 'ledger' } },
    }),
  },
  clients: [
    ...customers('payer', 'pay', (n) => `account-${n}`, 100),
    ...customers('buyer', 'stock', () => 'deal', 1),
    { ...client('meera', 'stock', 'mumbai'), key: 'deal' },
    { ...client('kabir', 'stock', 'delhi'), key: 'deal' },
    { ...client('divya', 'pay', 'bengaluru'), key: 'account-0' },
  ],
  shown: { service: 'pay', key: 'account-0' },
  cuts: [{ id: 'delhi-off', fibres: ['mumbai-delhi', 'delhi-bengaluru'], groups: [] }],
  timeline: [
    {
      id: 'stock-to-ap',
      by,
      kind: 'switch',
      at: timeAfterSaleOpens(15),
      service: 'stock',
      mode: 'ap',
    },
    { id: 'pay-to-ap', by, kind: 'switch', at: timeAfterSaleOpens(60), service: 'pay', mode: 'ap' },
    {
      id: 'pay-to-cp',
      by,
      kind: 'switch',
      at: timeAfterSaleOpens(120),
      service: 'pay',
      mode: 'cp',
    },
    {
      id: 'room',
      by,
      kind: 'set',
      at: timeAfterSaleOpens(180),
      path: 'waitingRoom.rate',
      value: ROOM_RATE,
    },
  ],
  strategies: {
    story: setEventsOff(false, ...SWITCHES, 'room'),
    'hands-off': setEventsOff(true, ...SWITCHES, 'room'),
    'room-first': [
      ...setEventsOff(true, ...SWITCHES),
      { path: 'timeline.room.at', value: timeAfterSaleOpens(5) },
    ],
  },
};
