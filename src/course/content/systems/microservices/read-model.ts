/** CQRS: diners write to `orders`, and read "My orders" from a read model in the app that follows its log. */
import { SECOND } from '../../../../engine/model.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention, Setting } from '../../../../engine/scenario/types.ts';
import type { Variant } from '../../../../engine/systems/system.ts';
import { CROWD, FLOW, KEYS, keyOf, lineOf } from './scenario.ts';

export const FIRST_ORDER = ms(5050);
/** Meera orders last, just after an update of the read model. */
const DINERS = [...CROWD, 'meera'];
export const LOOKS = DINERS.length;

/** One order every 0.1 s. Each diner looks at the list 0.5 s later. */
const ORDER_AND_LOOK = DINERS.flatMap((client, i): Intervention[] => {
  const at = FIRST_ORDER + i * ms(100);
  const key = keyOf(client);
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

const readModel = (session: boolean, ...faults: Intervention[]): Variant => ({
  settings: [
    set('hosts', ['orders', 'desk']),
    set(`keys.${KEYS}.kind`, 'counter'),
    set(`keys.${KEYS}.unit`, 'pieces'),
    set('raft.members', ['orders']),
    set('raft.shipEvery.desk', SECOND),
    set('raft.reads', 'local'),
    set('raft.session', session),
    // The saga is idle here, but is valid only if its calls name accounts.
    ...['save', 'cancel'].map((call) => ({
      path: `${FLOW}.calls.${call}.service`,
      value: 'points',
    })),
    { path: 'clients.*.service', value: 'orders' },
    // With a fixed way to the app, a read's latency tells who answered it.
    { path: 'clients.*.access.max', value: ms(1) },
    // The timeline takes the place of the workloads.
    { path: 'clients.diner-*.workload.phase', value: 60 * SECOND },
  ],
  timeline: [...ORDER_AND_LOOK, ...faults].toSorted((a, b) => a.at - b.at),
});

/** Between Meera's order and her look. */
const CUT: Intervention = { kind: 'cut', at: ms(11_500), fibres: lineOf('orders') };

export const READ_MODEL_VARIANTS = {
  'read-model': readModel(false),
  'own-writes': readModel(true),
  'own-writes-cut': readModel(true, CUT),
};
