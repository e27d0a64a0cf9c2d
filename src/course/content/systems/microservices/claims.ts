import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, SystemVariant } from '../../../../engine/systems/system.ts';
import { READ_MODEL_VARIANTS } from './read-model.ts';
import { SAGA_SETTINGS_PATH, LUNCH_PRICE, cablesToService, lunchOrderBy } from './scenario.ts';

const orders = { measure: 'requests', operation: 'write', unit: 'count' } as const;
const ended = { ...orders, stage: ['served', 'cancelled', 'unconfirmed'] } as const;
const LUNCHES = { measure: 'requests', applied: ['cook'] } as const;

const LISTS = { measure: 'ok', operation: 'read' } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  orders,
  lunches: { ...LUNCHES, unit: 'count' },
  unanswered: { measure: 'unanswered', operation: 'write', unit: 'count' },
  unfinished: { measure: 'inProgress', unit: 'count' },
  'no-lunch': { ...ended, applied: ['charge'], notApplied: ['cook'], price: LUNCH_PRICE },
  'no-order': { ...ended, applied: ['cook'], notApplied: ['save'] },
  'unpaid-lunch': { ...ended, applied: ['cook'], notApplied: ['charge'] },
  'done-twice': { ...orders, duplicated: ['charge', 'reward'] },
  'share-rewarded-twice': {
    op: 'ratio',
    of: [{ measure: 'requests', duplicated: ['reward'] }, LUNCHES],
    unit: 'share',
  },
  'extra-points': {
    op: 'minus',
    of: [
      { measure: 'stored', service: 'points' },
      { op: 'times', of: [LUNCHES, 10] },
    ],
    unit: 'count',
  },
  // Time from the heal until all orders placed before the partition have finished.
  'caught-up': { measure: 'completionTime', to: 'partition', since: 'heal', unit: 'ms' },
  lists: { ...LISTS, unit: 'count' },
  'stale-lists': { measure: 'staleReads', unit: 'count' },
  'no-list': { measure: 'unanswered', operation: 'read', unit: 'count' },
  // Count the reads that were forwarded to the `orders` service, which are those that took over 3
  // ms. The read model alone answers in 2 ms, and forwarding adds another 2 ms.
  forwarded: { op: 'minus', of: [LISTS, { ...LISTS, within: ms(3) }], unit: 'count' },
} as const satisfies Readings;

const withServiceCutOff = (callee: string, from: number, to: number): SystemVariant => ({
  timeline: [
    { kind: 'cut', at: from * SECOND, fibres: cablesToService(callee) },
    { kind: 'heal', at: to * SECOND, fibres: cablesToService(callee) },
  ],
});
/**
 * Returns an event that slows the fibre (network connection) between the ordering service and
 * `callee` by `millis` in each direction.
 */
const slow = (callee: string, millis: number) =>
  ({ kind: 'set', path: `fibres.${callee}-line.extra`, value: ms(millis) }) as const;

/** The time of Meera's order, which triggers the payment service's cold start. */
export const COLD_START_TIME = 5 * SECOND;

/**
 * A scenario variant that models the payment service as a serverless function with a cold start.
 * The function is idle until Meera's order arrives, and is ready 1.5 s later. Calls are queued
 * until then.
 */
const COLD_START = {
  // The variant needs a retry to run as a second call. But Raft merges a retry with the original
  // call if the original is still being written. A service time prevents that, because the host
  // then finishes one call before it starts the next.
  settings: [{ path: 'hosts.pay.serviceMicros', value: ms(5) }],
  timeline: [
    { kind: 'pause', at: COLD_START_TIME - SECOND, host: 'pay' },
    { ...lunchOrderBy('meera'), at: COLD_START_TIME },
    { kind: 'resume', at: COLD_START_TIME + ms(1500), host: 'pay' },
  ],
} satisfies SystemVariant;

export const SCENARIO_VARIANTS: Record<string, SystemVariant> = {
  'kitchen-off': withServiceCutOff('kitchen', 20, 25),
  'orders-off': withServiceCutOff('orders', 20, 25),
  'pay-off': withServiceCutOff('pay', 35, 45),
  'slow-points': { timeline: [{ ...slow('points', 600), at: 2 * SECOND }] },
  // Slows the connection to the payment service for 10 s and allows reordering, so that a refund
  // can overtake its delayed charge.
  'pay-congested': {
    settings: [{ path: 'transport', value: 'datagram' }],
    timeline: [
      { ...slow('pay', 10_000), at: 35 * SECOND },
      { ...slow('pay', 0), at: 45 * SECOND },
    ],
  },
  'cold-start': COLD_START,
  'cold-start-patient': {
    ...COLD_START,
    settings: [
      ...COLD_START.settings,
      { path: `${SAGA_SETTINGS_PATH}.stages.charging.backoff`, value: [3 * SECOND] },
    ],
  },
  ...READ_MODEL_VARIANTS,
};

type Row = [keyof typeof READINGS, Claim['range'] | number, Claim['mean']?];

function claimsFor(variant: string | null, strategy: string | null, ...rows: Row[]): Claim[] {
  const setup = { ...(variant && { variant }), ...(strategy && { strategy }) };
  return rows.map(([reading, range, mean]) => {
    const id = [variant ?? 'calm', strategy, reading].filter(Boolean).join('-');
    return claimBuilderFor<typeof READINGS>(setup)(id, reading, range, { ...(mean && { mean }) });
  });
}

const NO_VICTIM: Row[] = [
  ['no-lunch', 0],
  ['no-order', 0],
  ['unfinished', 0],
];

export const EXPECTED_RESULTS: Claim[] = [
  ...claimsFor(
    null,
    null,
    ['orders', [578, 612]],
    ...NO_VICTIM,
    ['unpaid-lunch', 0],
    ['extra-points', 0],
  ),
  // Without faults, even the two unsafe designs (`dual-write` and `charge-first`) harm no customer.
  ...claimsFor(null, 'dual-write', ...NO_VICTIM),
  ...claimsFor(null, 'charge-first', ...NO_VICTIM),
  // With `dual-write`, about 50 paid orders are never cooked: 10 orders/s for the 5 s the kitchen is cut off.
  ...claimsFor('kitchen-off', 'dual-write', ['no-lunch', [40, 60]]),
  // The kitchen gets the queued orders within 1.3 s of the heal (0.2 s to reroute, 1 s for the outbox to retry).
  ...claimsFor('kitchen-off', null, ...NO_VICTIM, ['caught-up', [0, 1300]]),
  // About 50 orders get no reply. Of these, 80% are cooked but never recorded (`no-order`), and 20% are sold out and
  // refunded.
  ...claimsFor('orders-off', 'charge-first', ['unanswered', [40, 60]], ['no-order', [32, 48]]),
  ...claimsFor('orders-off', null, ['unanswered', [40, 60]], ...NO_VICTIM),
  // The partition drops the refunds for the previous 5 s of orders. Of those 50 orders, 1 in 5 is sold out, so about 10
  // customers pay and get nothing.
  ...claimsFor('pay-off', 'refund-once', ['no-lunch', [6, 12], [9.25, 10.75]]),
  ...claimsFor('pay-off', null, ...NO_VICTIM, ['caught-up', [0, 8500]]),
  ...claimsFor('pay-off', 'forgets-undos', ['no-lunch', 0]),
  // The `forgets-undos` strategy has a bug: it ignores a refund that arrives before its charge. Expect about 20
  // customers, who ordered between 40 and 42 s, to pay but get no lunch.
  ...claimsFor('pay-congested', 'forgets-undos', ['no-lunch', [13, 31], [20.5, 23]]),
  ...claimsFor('pay-congested', null, ...NO_VICTIM),
  // Every reward is applied twice: the first retry is sent after 1 s, but the reply takes 1.2 s.
  ...claimsFor('slow-points', 'no-key', ['share-rewarded-twice', 1]),
  ...claimsFor('slow-points', 'no-key-patient', ['extra-points', 0]),
  ...claimsFor('slow-points', null, ['extra-points', 0]),
  // A call made in the first 0.5 s of the cold start is retried before the serverless function is
  // ready, so the call runs twice. Expect this for Meera's call and for about 4.3 others (60 x 0.5
  // / 7).
  ...claimsFor('cold-start', 'no-key', ['done-twice', [1, 11], [4.5, 6]]),
  ...claimsFor('cold-start-patient', 'no-key', ['done-twice', 0]),
  ...claimsFor('cold-start', null, ['done-twice', 0]),
  // The read model is updated once a second. A customer who orders in the first half of a second
  // therefore reads the order list before the next update, and sees a stale list. This happens to
  // 30 background customers and to Meera.
  ...claimsFor('read-model', null, ['stale-lists', 31], ['forwarded', 0]),
  ...claimsFor('own-writes', null, ['stale-lists', 0], ['forwarded', 31], ['no-list', 0]),
  ...claimsFor('own-writes-cut', null, ['stale-lists', 0], ['no-list', 1]),
];
