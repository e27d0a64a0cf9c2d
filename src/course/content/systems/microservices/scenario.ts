/**
 * Scenario in which five microservices, each on its own host, handle a lunch order. Each strategy in `strategies`
 * injects one bug into the calls between them.
 */
import type { FlowTable } from '../../../../engine/datatypes/flow/table.ts';
import { SECOND } from '../../../../engine/model.ts';
import {
  CITY_ACCESS_LATENCY,
  uniformLatencyFibre,
  ms,
} from '../../../../engine/scenario/common.ts';
import type {
  ClientSettings,
  KeySettings,
  Scenario,
  Setting,
} from '../../../../engine/scenario/types.ts';

export const LUNCH_PRICE = 200;
export const INITIAL_BALANCE = 5000;
/**
 * The prefix of every service's keys. The UI shows keys with the same prefix together. With one
 * common prefix, the keys of all services appear beside the payment accounts.
 */
export const KEY_PREFIX = 'pay:';
export const dinerKey = (diner: string): string => KEY_PREFIX + diner;

export const lunchOrderBy = (client: string) =>
  ({
    kind: 'invoke',
    client,
    request: {
      kind: 'change',
      key: dinerKey(client),
      change: { kind: 'pay', amount: LUNCH_PRICE },
    },
  }) as const;

/** Saga stage settings that disable retries. The call times out before the first retry is due. */
const NO_RETRY = { timeout: SECOND, backoff: [60 * SECOND] };

const cooking = {
  call: ['cook'],
  delay: 5 * SECOND,
  backoff: [SECOND],
  reply: 'ok' as const,
  onOk: 'rewarding',
  onDeclined: 'refunding',
};
const charging = {
  call: ['charge'],
  timeout: 5 * SECOND,
  onDeclined: 'cancelling',
  onTimeout: 'refunding',
};

/** The order saga. Cooking cannot be undone, so it comes after every other step that may be declined. */
const ORDER: FlowTable = {
  request: 'pay',
  calls: {
    save: { act: 'give', service: 'orders', amount: 1 },
    charge: { act: 'take', service: 'pay' },
    cook: { act: 'take', service: 'kitchen', amount: 1 },
    reward: { act: 'give', service: 'points', amount: 10 },
    refund: { act: 'undo', of: 'charge', service: 'pay' },
    cancel: { act: 'undo', of: 'save', service: 'orders' },
  },
  start: 'saving',
  stages: {
    saving: {
      call: ['save'],
      ...NO_RETRY,
      onOk: 'charging',
      onDeclined: 'cancelling',
      onTimeout: 'cancelling',
    },
    charging: { ...charging, reply: 'ok', onOk: 'cooking' },
    cooking,
    rewarding: { call: ['reward'], reply: 'ok', onOk: 'served', onDeclined: 'served' },
    refunding: { call: ['refund'], onOk: 'cancelling' },
    cancelling: { call: ['cancel'], onOk: 'cancelled' },
    served: { reply: 'ok' },
    cancelled: { reply: 'returned' },
    // Only the deliberately buggy strategies in `strategies` reach the stages below.
    unconfirmed: { reply: 'ok' },
    'charging-first': { ...charging, onOk: 'saving-last' },
    'saving-last': {
      call: ['save'],
      ...NO_RETRY,
      onOk: 'cooking',
      onDeclined: 'cooking',
      onTimeout: 'cooking',
    },
  },
};

/** The settings path of the order saga's definition. */
export const SAGA_SETTINGS_PATH = `services.desk.keys.${KEY_PREFIX}.flow`;
const sentOnce = (stage: string, onTimeout: string): Setting[] =>
  Object.entries({ ...NO_RETRY, onTimeout }).map(([field, value]) => ({
    path: `${SAGA_SETTINGS_PATH}.stages.${stage}.${field}`,
    value,
  }));
const NO_KEY = ['pay', 'points'].map((service) => ({
  path: `services.${service}.keys.${KEY_PREFIX}.idempotent`,
  value: false,
}));

const diner = (id: string): ClientSettings => ({
  id,
  site: 'desk',
  service: 'desk',
  host: 'desk',
  access: CITY_ACCESS_LATENCY,
  deadline: SECOND,
});

export const BACKGROUND_DINER_IDS = Array.from({ length: 60 }, (_, i) => `diner-${i + 1}`);
const DINERS = ['meera', 'kabir', ...BACKGROUND_DINER_IDS];
/** True if this client orders a sold-out dish: Kabir does, and so does every fifth background client. */
const isSoldOut = (id: string): boolean =>
  id === 'kabir' || BACKGROUND_DINER_IDS.indexOf(id) % 5 === 4;

const service = (host: string, keys: KeySettings, first: (diner: string) => number) => ({
  mode: 'cp' as const,
  hosts: [host],
  initial: Object.fromEntries(DINERS.map((id) => [dinerKey(id), first(id)])),
  keys: { [KEY_PREFIX]: keys },
  raft: { checkQuorum: false },
});
const counting = { kind: 'account', unit: 'count' } as const;

/** On the map, the called services lie below the caller (`desk`), west to east in the order of the saga's steps. */
const SITES = [
  { id: 'desk', lon: 72.885, lat: 19.135 },
  { id: 'orders', lon: 72.852, lat: 19.117 },
  { id: 'pay', lon: 72.866, lat: 19.093 },
  { id: 'kitchen', lon: 72.904, lat: 19.093 },
  { id: 'points', lon: 72.918, lat: 19.117 },
];

/**
 * Returns a list with the id of the one cable between the ordering service (`desk`) and the service
 * `callee`.
 */
export const cablesToService = (callee: string): string[] => [`${callee}-line`];

export const microservicesScenario: Scenario = {
  version: 1,
  name: 'microservices',
  duration: 100 * SECOND,
  detectionDelay: ms(200),
  sites: SITES,
  fibres: SITES.slice(1).map(({ id }) => uniformLatencyFibre(`${id}-line`, 'desk', id, 900, 1100)),
  hosts: SITES.map(({ id }) => ({ id, site: id, disk: { kind: 'constant', micros: ms(2) } })),
  services: {
    desk: service('desk', { kind: 'flow', flow: ORDER }, () => 0),
    orders: service('orders', counting, () => 0),
    pay: service('pay', { kind: 'account', idempotent: true }, () => INITIAL_BALANCE),
    kitchen: service('kitchen', counting, (id) => (isSoldOut(id) ? 0 : 20)),
    points: service('points', { ...counting, idempotent: true }, () => 0),
  },
  clients: [
    ...['meera', 'kabir'].map((id) => ({ ...diner(id), key: dinerKey(id) })),
    ...BACKGROUND_DINER_IDS.map((id) => ({
      ...diner(id),
      workload: {
        kind: 'open-loop' as const,
        keys: [dinerKey(id)],
        gapMin: 5 * SECOND,
        gapMax: 7 * SECOND,
        start: 5 * SECOND,
        end: 65 * SECOND,
        readShare: 0,
        payMin: LUNCH_PRICE,
        payMax: LUNCH_PRICE,
      },
    })),
  ],
  cuts: ['kitchen', 'orders', 'pay'].map((id) => ({
    id: `${id}-off`,
    fibres: cablesToService(id),
    groups: [
      { name: id, hosts: [id] },
      { name: 'all-others', hosts: SITES.flatMap((site) => (site.id === id ? [] : site.id)) },
    ],
  })),
  timeline: [],
  strategies: {
    'dual-write': sentOnce('cooking', 'unconfirmed'),
    'charge-first': [{ path: `${SAGA_SETTINGS_PATH}.start`, value: 'charging-first' }],
    'refund-once': sentOnce('refunding', 'cancelling'),
    'no-key': NO_KEY,
    'no-key-patient': [
      ...NO_KEY,
      { path: `${SAGA_SETTINGS_PATH}.stages.rewarding.backoff`, value: [3 * SECOND] },
    ],
    'forgets-undos': [{ path: 'services.pay.raft.bug', value: 'forgets-undos' }],
  },
};
