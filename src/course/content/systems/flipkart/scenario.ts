/**
 * A shop's sale day, where each service has its own consistency mode and each city's checkout runs a saga. A simplified
 * model inspired by Flipkart's publications; not affiliated with Flipkart.
 */
import type { FlowTable } from '../../../../engine/datatypes/flow/table.ts';
import { SECOND } from '../../../../engine/model.ts';
import type { Change, OverwriteRequest } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  Scenario,
  ServiceSettings,
  Workload,
} from '../../../../engine/scenario/types.ts';

export const CITIES = ['chennai', 'hyderabad', 'mumbai'];
export const HYDERABAD_FIBRE_IDS = ['hyderabad-chennai', 'mumbai-hyderabad'];
export const SALE_PERIOD = { from: 10 * SECOND, to: 40 * SECOND };
export const PARTITION_PERIOD = { from: 12 * SECOND, to: 50 * SECOND };
export const PHONE_PRICE = 15_000;

/**
 * The service and key that hold the number of phones in stock. The UI shows keys with the same
 * prefix together. The checkout keys below also start with `stock:`, so that they are grouped with
 * this key.
 */
export const STOCK_LOCATION = { service: 'stock', key: 'stock:phones' };
/** A setting that raises the stock above the number of buyers. */
export const AMPLE_STOCK_SETTING = {
  path: `services.stock.initial.${STOCK_LOCATION.key}`,
  value: 500,
};
const ONLINE = 'stock:';
const ON_DELIVERY = 'stock:cash-';

/**
 * The saga for a cash-on-delivery order, which has no payment step. Calls use the default retry delays of 1, 2, 4 and 8
 * s.
 */
const CASH = {
  request: 'pay',
  calls: {
    reserve: { act: 'take', ...STOCK_LOCATION, amount: 1 },
    order: { act: 'give', service: 'orders', key: 'orders', amount: 1 },
    release: { act: 'undo', of: 'reserve', ...STOCK_LOCATION },
  },
  start: 'reserving',
  stages: {
    reserving: {
      call: ['reserve'],
      timeout: 2 * SECOND,
      onOk: 'ordering',
      onDeclined: 'sold-out',
      onTimeout: 'no-stock-reply',
    },
    ordering: { call: ['order'], onOk: 'ordered', onDeclined: 'no-stock-reply' },
    // Release the reservation even if it was declined. A duplicate of the `reserve` request may
    // still be in flight, and could reserve the stock later.
    'sold-out': { call: ['release'], reply: 'insufficient', onOk: 'declined' },
    'no-stock-reply': { call: ['release'], reply: 'timed-out', onOk: 'cancelled' },
    ordered: { reply: 'ok' },
    declined: { reply: 'insufficient' },
    cancelled: { reply: 'timed-out' },
  },
} satisfies FlowTable;

const PREPAID = {
  ...CASH,
  calls: {
    ...CASH.calls,
    charge: { act: 'take', service: 'payment' },
    refund: { act: 'undo', of: 'charge', service: 'payment' },
  },
  stages: {
    ...CASH.stages,
    reserving: { ...CASH.stages.reserving, onOk: 'charging' },
    charging: {
      call: ['charge'],
      timeout: 2 * SECOND,
      onOk: 'ordering',
      onDeclined: 'no-money',
      onTimeout: 'undoing',
    },
    ordering: { ...CASH.stages.ordering, onDeclined: 'undoing' },
    'no-money': { call: ['release'], reply: 'insufficient', onOk: 'declined' },
    undoing: { call: ['refund', 'release'], reply: 'timed-out', onOk: 'cancelled' },
  },
} satisfies FlowTable;

/**
 * Settings that remove the payment step from every order. Whether a buyer is refused then depends
 * only on the consistency mode of the stock service.
 */
export const CASH_ON_DELIVERY_SETTINGS = CITIES.map((city) => ({
  path: `services.checkout-${city}.keys.${ONLINE}.flow.stages.reserving.onOk`,
  value: 'ordering',
}));

const person = (id: string, city: string, service = `checkout-${city}`): ClientSettings => ({
  id,
  site: city,
  service,
  host: city,
  access: CITY_ACCESS_LATENCY,
  // Checkout clients need longer: their saga may wait 2 s for the stock and 2 s for the payment.
  deadline: service.startsWith('checkout') ? 5 * SECOND : SECOND,
});

const every = (gap: number, key: string, more: Partial<Workload>): Workload => ({
  kind: 'open-loop',
  keys: [key],
  gapMin: gap,
  gapMax: gap,
  start: SECOND,
  readShare: 0,
  payMin: PHONE_PRICE,
  payMax: PHONE_PRICE,
  ...more,
});

/** Background clients that each buy once, at a random time in the sale. Half of them pay on delivery. */
const BUYERS = Array.from({ length: 150 }, (_, i) => {
  const id = `buyer-${i + 1}`;
  const key = (i % 2 === 0 ? ONLINE : ON_DELIVERY) + id;
  const workload = every(SALE_PERIOD.to - SALE_PERIOD.from, key, {
    start: SALE_PERIOD.from,
    end: SALE_PERIOD.to - 1,
  });
  return { ...person(id, CITIES[i % 3]!), workload };
});

const VISITORS = Array.from({ length: 15 }, (_, i) => ({
  ...person(`visitor-${i + 1}`, CITIES[i % 3]!, 'catalogue'),
  workload: every(3 * SECOND, 'price', { readShare: 1 }),
}));

const PHONES: ClientSettings[] = [
  { ...person('asha', 'chennai'), key: `${ONLINE}asha` },
  { ...person('ravi', 'hyderabad'), key: `${ON_DELIVERY}ravi` },
  { ...person('meera', 'mumbai'), key: `${ONLINE}meera` },
  { ...person('asha-cart', 'chennai', 'cart'), key: 'cart' },
  { ...person('ravi-cart', 'hyderabad', 'cart'), key: 'cart' },
  { ...person('seller', 'chennai', 'catalogue'), key: 'price' },
  { ...person('ravi-price', 'hyderabad', 'catalogue'), key: 'price' },
];
const CLIENTS = [...PHONES, ...BUYERS, ...VISITORS];

const keysAt = (city: string): string[] =>
  CLIENTS.filter(({ service }) => service === `checkout-${city}`).map(
    ({ key, workload }) => key ?? workload!.keys[0]!,
  );

/** Initial balances. The client Meera has no money, and neither do three background buyers in each city. */
const BALANCES = CITIES.flatMap((city) =>
  keysAt(city)
    .filter((key) => !key.startsWith(ON_DELIVERY))
    .map(
      (key, i, all) => [key, key.endsWith('meera') || i >= all.length - 3 ? 0 : 50_000] as const,
    ),
);

const raft = { electionTimeoutMin: ms(200), electionTimeoutMax: ms(400) };
const everywhere = { hosts: CITIES, serviceMicros: ms(1) };
const pieces = { kind: 'ledger', join: 'merge', unit: 'count' } as const;

const checkout = (city: string): ServiceSettings => ({
  mode: 'cp',
  hosts: [city],
  initial: Object.fromEntries(keysAt(city).map((key) => [key, 0])),
  keys: { [ONLINE]: { kind: 'flow', flow: PREPAID }, [ON_DELIVERY]: { kind: 'flow', flow: CASH } },
  raft: { ...raft, checkQuorum: false },
});

const writeBy = (client: string, change: Change | OverwriteRequest) =>
  ({
    kind: 'invoke',
    client,
    request: { kind: 'change', key: PHONES.find(({ id }) => id === client)!.key!, change },
  }) as const;
/** Returns an event in which `client` buys one phone. */
export const purchaseBy = (client: string) => writeBy(client, { kind: 'pay', amount: PHONE_PRICE });
export const cartEdit = (client: string, name: 'add' | 'remove', item: string) =>
  writeBy(client, { kind: 'act', name, fields: { item } });

export const flipkartScenario: Scenario = {
  version: 1,
  name: 'flipkart',
  duration: 90 * SECOND,
  detectionDelay: ms(200),
  sites: [
    { id: 'chennai', lon: 80.2707, lat: 13.0827 },
    { id: 'hyderabad', lon: 78.4867, lat: 17.385 },
    { id: 'mumbai', lon: 72.8777, lat: 19.076 },
  ],
  fibres: [
    uniformLatencyFibre('hyderabad-chennai', 'hyderabad', 'chennai', ms(11.5), ms(12.5)),
    uniformLatencyFibre('mumbai-hyderabad', 'mumbai', 'hyderabad', ms(13.5), ms(14.5)),
    uniformLatencyFibre('mumbai-chennai', 'mumbai', 'chennai', ms(17.5), ms(18.5)),
  ],
  hosts: CITIES.map((site) => ({ id: site, site })),
  services: {
    stock: {
      mode: 'cp',
      switchable: true,
      ...everywhere,
      initial: { [STOCK_LOCATION.key]: 60 },
      keys: { 'stock:': pieces },
      raft,
    },
    payment: {
      mode: 'cp',
      ...everywhere,
      initial: Object.fromEntries(BALANCES),
      keys: { [ONLINE]: { kind: 'account' } },
      raft,
    },
    orders: { mode: 'ap', ...everywhere, initial: { orders: 0 }, keys: { orders: pieces } },
    catalogue: {
      mode: 'ap',
      ...everywhere,
      initial: { price: PHONE_PRICE },
      keys: { price: { kind: 'board' } },
    },
    cart: {
      mode: 'ap',
      ...everywhere,
      initial: { cart: 0 },
      keys: { cart: { kind: 'set', join: 'merge' } },
    },
    ...Object.fromEntries(CITIES.map((city) => [`checkout-${city}`, checkout(city)])),
  },
  clients: CLIENTS,
  cuts: [
    {
      id: 'hyderabad-off',
      fibres: HYDERABAD_FIBRE_IDS,
      groups: [
        { name: 'hyderabad', hosts: ['hyderabad'] },
        { name: 'all-others', hosts: ['chennai', 'mumbai'] },
      ],
    },
  ],
  timeline: [
    { ...cartEdit('asha-cart', 'add', 'toaster'), at: 2 * SECOND },
    { ...cartEdit('asha-cart', 'add', 'kettle'), at: 3 * SECOND },
    { kind: 'cut', at: PARTITION_PERIOD.from, fibres: HYDERABAD_FIBRE_IDS },
    { ...cartEdit('asha-cart', 'add', 'lamp'), at: 15 * SECOND },
    { ...cartEdit('ravi-cart', 'remove', 'toaster'), at: 20 * SECOND },
    { ...writeBy('seller', { kind: 'set', amount: 16_000 }), at: 25 * SECOND },
    { kind: 'heal', at: PARTITION_PERIOD.to, fibres: HYDERABAD_FIBRE_IDS },
  ],
  strategies: {
    'stock-cp': [{ path: 'services.stock.mode', value: 'cp' }],
    'stock-ap': [{ path: 'services.stock.mode', value: 'ap' }],
    'cart-lww': [{ path: 'services.cart.keys.cart.join', value: 'last-writer' }],
    'cart-siblings': [{ path: 'services.cart.keys.cart.join', value: 'siblings' }],
  },
};
