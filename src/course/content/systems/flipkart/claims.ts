import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { Claim, SystemVariant } from '../../../../engine/systems/system.ts';
import {
  CITIES,
  PARTITION_PERIOD,
  AMPLE_STOCK_SETTING,
  STOCK_LOCATION,
  purchaseBy,
} from './scenario.ts';

const checkouts = { service: 'checkout-*', operation: 'write' } as const;
const SOLD = { measure: 'stored', service: 'orders' } as const;
const LEFT = { measure: 'stored', ...STOCK_LOCATION } as const;
const REFUSED = { measure: 'unanswered', ...checkouts } as const;
const withoutOrder = { ...checkouts, notApplied: ['order'] } as const;
const HELD = { measure: 'requests', ...withoutOrder, applied: ['reserve'] } as const;

const prices = { service: 'catalogue', operation: 'read' } as const;
const whileCut = {
  ...prices,
  site: 'hyderabad',
  from: ms(25_100),
  to: PARTITION_PERIOD.to,
} as const;
const carts = { measure: 'replicas', service: 'cart', unit: 'count' } as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  sold: { ...SOLD, unit: 'count' },
  'sold-or-stranded': {
    op: 'plus',
    of: [SOLD, { ...HELD, site: 'hyderabad', to: 'partition' }],
    unit: 'count',
  },
  left: { ...LEFT, unit: 'count' },
  // `price` is the assumed loss per item, in rupees. An oversold item costs the cancellation of its
  // order. A missed sale costs the 5% profit margin.
  oversold: {
    op: 'max',
    of: [0, { op: 'minus', of: [0, LEFT, HELD] }],
    unit: 'count',
    price: 500,
  },
  'sales-missed': {
    op: 'max',
    of: [0, { op: 'min', of: [REFUSED, LEFT] }],
    unit: 'count',
    price: 750,
  },
  'sales-gained': { op: 'minus', of: [SOLD, { ...SOLD, strategy: 'stock-cp' }], unit: 'count' },
  refused: { ...REFUSED, unit: 'count' },
  'refused-in-hyderabad': { ...REFUSED, site: 'hyderabad', unit: 'count' },
  held: { ...HELD, unit: 'count' },
  'paid-without-order': { measure: 'amount', ...withoutOrder, applied: ['charge'], unit: 'rupees' },
  unfinished: { measure: 'inProgress', unit: 'count' },
  'prices-answered': {
    op: 'min',
    of: CITIES.map((site) => ({ measure: 'availability', ...prices, site })),
    unit: 'share',
  },
  'stale-prices': { measure: 'staleReads', ...prices, unit: 'count' },
  'stale-while-cut': {
    op: 'ratio',
    of: [
      { measure: 'staleReads', ...whileCut },
      { measure: 'requests', ...whileCut },
    ],
    unit: 'share',
  },
  'stale-after-repair': { measure: 'staleReads', ...prices, from: 52 * SECOND, unit: 'count' },
  'cart-lost': { measure: 'lostWrites', service: 'cart', unit: 'count' },
  'cart-siblings': { measure: 'siblings', service: 'cart', unit: 'count' },
  'carts-with-lamp': { ...carts, containing: ['lamp'] },
  'carts-with-toaster': { ...carts, containing: ['toaster'] },
} as const satisfies Readings;

const only = { service: ['stock', 'payment', 'orders', 'checkout-*'] };
const CRASH = 14 * SECOND;

export const SCENARIO_VARIANTS: Record<string, SystemVariant> = {
  sale: { only },
  calm: { only, timeline: [] },
  plenty: { only, settings: [AMPLE_STOCK_SETTING] },
  // The Chennai host crashes 20 ms after the client Asha starts to buy, around the time stock is reserved.
  crash: {
    only,
    timeline: [
      { ...purchaseBy('asha'), at: CRASH - ms(20) },
      { kind: 'crash', at: CRASH, host: 'chennai' },
      { kind: 'restart', at: CRASH + 15 * SECOND, host: 'chennai' },
    ],
  },
  catalogue: { only: { service: 'catalogue' } },
  cart: { only: { service: 'cart' } },
};

/**
 * Options that make a claim measure its reading 10 s after the partition heals. Even the longest
 * retry backoff has ended by then.
 */
const SETTLED = { at: PARTITION_PERIOD.to + 10 * SECOND };
type Row = Parameters<ReturnType<typeof claimBuilderFor<typeof READINGS>>>;

function claimsFor(variant: string, strategy: string | null, ...rows: [Row[1], Row[2], Row[3]?][]) {
  const claim = claimBuilderFor<typeof READINGS>({ variant, ...(strategy && { strategy }) });
  return rows.map(([reading, range, when = SETTLED], i) => {
    const isRepeated = rows.slice(0, i).some(([other]) => other === reading);
    const id = [variant, strategy, reading, isRepeated && 'later'].filter(Boolean).join('-');
    return claim(id, reading, range, when);
  });
}

const AFTER_RESTART = { at: CRASH + 30 * SECOND };

export const EXPECTED_RESULTS: Claim[] = [
  // The partition covers 28 s of the 30 s sale, so it affects about 47 of the cut-off city's 50 buyers.
  ...claimsFor(
    'sale',
    null,
    // One item may stay unsold: a reservation that the partition interrupts is released only after the sale ends.
    ['sold', [59, 60]],
    ['sold-or-stranded', 60, { at: PARTITION_PERIOD.to - SECOND }],
    ['oversold', 0],
    ['refused-in-hyderabad', [40, 50]],
    ['held', 0],
    ['paid-without-order', 0],
    ['unfinished', 0],
  ),
  // About 25 items are oversold: one per cash-on-delivery buyer in the cut-off city. Other buyers there cannot pay
  // during the partition.
  ...claimsFor('sale', 'stock-ap', ['sold', [79, 86]], ['oversold', [19, 26]], ['held', 0]),
  ...claimsFor('calm', 'stock-ap', ['oversold', [0, 1], { at: 45 * SECOND }]),
  ...claimsFor('plenty', null, ['oversold', 0], ['sales-missed', [40, 50]]),
  ...claimsFor('plenty', 'stock-ap', ['oversold', 0], ['sales-gained', [19, 26]]),
  ...claimsFor(
    'crash',
    null,
    // First confirm that the crash leaves some stock reserved by an unfinished saga.
    ['held', [1, 4], { at: CRASH + 14 * SECOND }],
    ['held', 0, AFTER_RESTART],
    ['paid-without-order', 0, AFTER_RESTART],
  ),
  ...claimsFor(
    'catalogue',
    null,
    ['prices-answered', [0.99, 1]],
    ['stale-while-cut', 1],
    ['stale-after-repair', 0],
  ),
  ...claimsFor('cart', 'cart-lww', ['carts-with-lamp', 0], ['carts-with-toaster', 0]),
  ...claimsFor('cart', 'cart-siblings', ['carts-with-lamp', 3], ['carts-with-toaster', 3]),
  ...claimsFor('cart', null, ['carts-with-lamp', 3], ['carts-with-toaster', 0]),
];
