/**
 * Scenario variants that demonstrate CQRS. Customers write to the `orders` service, but read their
 * order list from a read model. The read model is a replica inside the app, and it follows the log
 * of `orders`.
 */
import { SECOND } from '../../../../engine/model.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention, Setting } from '../../../../engine/scenario/types.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  BACKGROUND_DINER_IDS,
  SAGA_SETTINGS_PATH,
  KEY_PREFIX,
  dinerKey,
  cablesToService,
} from './scenario.ts';

export const FIRST_ORDER_TIME = ms(5050);
/**
 * The customers, in the sequence in which they place their orders. Meera is last, so her order
 * comes just after an update of the read model.
 */
const DINERS = [...BACKGROUND_DINER_IDS, 'meera'];
/** The number of times that an order list is read: once per customer. */
export const LIST_READ_COUNT = DINERS.length;

/**
 * The scheduled requests. An order is placed every 0.1 s, and each customer reads the order list
 * 0.5 s after ordering.
 */
const ORDERS_AND_READS = DINERS.flatMap((client, i): Intervention[] => {
  const at = FIRST_ORDER_TIME + i * ms(100);
  const key = dinerKey(client);
  return [
    {
      kind: 'invoke',
      at,
      client,
      request: { kind: 'change', key, change: { kind: 'add', amount: 1 } },
    },
    { kind: 'invoke', at: at + ms(500), client, request: { kind: 'check', key } },
  ];
});

const set = (path: string, value: Setting['value']): Setting => ({
  path: `services.orders.${path}`,
  value,
});

const readModel = (session: boolean, ...faults: Intervention[]): SystemVariant => ({
  settings: [
    set('hosts', ['orders', 'desk']),
    set(`keys.${KEY_PREFIX}.kind`, 'counter'),
    set(`keys.${KEY_PREFIX}.unit`, 'pieces'),
    set('raft.members', ['orders']),
    set('raft.shipEvery.desk', SECOND),
    set('raft.reads', 'local'),
    set('raft.session', session),
    // The saga never runs in this variant, but it must still pass validation. Its `save` and
    // `cancel` calls must target a service that holds accounts, and here their usual target,
    // `orders`, holds counters. So point them at the service `points` instead.
    ...['save', 'cancel'].map((call) => ({
      path: `${SAGA_SETTINGS_PATH}.calls.${call}.service`,
      value: 'points',
    })),
    { path: 'clients.*.service', value: 'orders' },
    // Fix the clients' access latency, so that a read's latency reveals which replica answered it.
    { path: 'clients.*.access.max', value: ms(1) },
    // Delay the background workloads until after the demos have ended, so that all requests come
    // from the timeline.
    { path: 'clients.diner-*.workload.phase', value: 60 * SECOND },
  ],
  timeline: [...ORDERS_AND_READS, ...faults].toSorted((a, b) => a.at - b.at),
});

/** A partition that starts after Meera's order and before her read. */
const CUT: Intervention = { kind: 'cut', at: ms(11_500), fibres: cablesToService('orders') };

export const READ_MODEL_VARIANTS = {
  'read-model': readModel(false),
  'own-writes': readModel(true),
  'own-writes-cut': readModel(true, CUT),
};
