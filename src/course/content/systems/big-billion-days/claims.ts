import type { Readings } from '../../../../engine/reading/types.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { MERGED_STOCK_SETTINGS, timeAfterSaleOpens, retryOnceSettings } from './scenario.ts';

/**
 * Scenario variants. In `new-id`, a customer retries a payment under a new id. `remedies` applies two independent
 * fixes: retries keep the same id, and stock counts are merged.
 */
export const SCENARIO_VARIANTS: Record<string, SystemVariant> = {
  'new-id': { settings: retryOnceSettings('new') },
  remedies: { settings: [...retryOnceSettings('same'), ...MERGED_STOCK_SETTINGS] },
};

const pay = (from: number, to: number) => ({
  service: 'pay',
  from: timeAfterSaleOpens(from),
  to: timeAfterSaleOpens(to),
});
const share = (from: number, to: number) =>
  ({ measure: 'availability', ...pay(from, to), unit: 'share' }) as const;
const chargedWithoutReply = (from: number) =>
  ({ measure: 'posted', outcome: 'unknown', ...pay(from, 180), unit: 'count' }) as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'paid-in-3-hours': { measure: 'ok', ...pay(0, 180), unit: 'count' },
  'first-hour': share(0, 60),
  'second-hour': share(60, 120),
  'let-in': share(5, 180),
  'untold-in-3-hours': chargedWithoutReply(0),
  'charged-twice': { measure: 'repeatedDebits', service: 'pay', unit: 'count', price: 200 },
  promised: { measure: 'amount', service: 'stock', outcome: 'ok', unit: 'count' },
  left: { measure: 'stored', service: 'stock', unit: 'count' },
} as const satisfies Readings;

const claimBuilder = (strategy: string, variant: string | null, until: number) => {
  const claim = claimBuilderFor<typeof READINGS>({ strategy, ...(variant && { variant }) });
  const name = variant ? `${strategy}-${variant}` : strategy;
  return (reading: keyof typeof READINGS, range: Parameters<typeof claim>[2]) =>
    claim(`${name}-${reading}`, reading, range, { at: timeAfterSaleOpens(until) });
};

/**
 * A number greater than any run's request count. A range that ends here has, in effect, no upper
 * bound.
 */
const ANY = 20_000;
const story = claimBuilder('story', null, 181);
const handsOff = claimBuilder('hands-off', null, 181);
const roomFirst = claimBuilder('room-first', null, 181);

export const EXPECTED_RESULTS = [
  handsOff('paid-in-3-hours', [1000, 5000]),
  handsOff('first-hour', [0.05, 0.3]),
  handsOff('untold-in-3-hours', [5000, 7500]),
  handsOff('promised', [0, 2500]),
  handsOff('left', 0),
  story('paid-in-3-hours', [5800, 7900]),
  story('first-hour', [0.05, 0.3]),
  story('second-hour', [0.75, 0.9]),
  story('untold-in-3-hours', [3000, 4800]),
  story('promised', [4500, ANY]),
  roomFirst('paid-in-3-hours', [5900, 6400]),
  roomFirst('let-in', [0.97, 1]),
  // At most 200 customers are charged although their request timed out. This can happen only in the
  // 5 s before admission control starts, and to at most 40 requests a second.
  roomFirst('untold-in-3-hours', [0, 200]),
  roomFirst('promised', [2300, 2500]),
  roomFirst('left', 0),
  // Count double charges at second 59 of the sale, just before the payment service switches to AP.
  claimBuilder('story', 'new-id', 59)('charged-twice', [10, ANY]),
  claimBuilder('story', 'remedies', 70)('charged-twice', 0),
  // A CRDT counter loses no sale, but the stock goes negative because cities sell the same items at once.
  claimBuilder('story', 'remedies', 70)('left', [-40, -1]),
  claimBuilder('room-first', 'new-id', 15)('charged-twice', [0, 100]),
  claimBuilder('room-first', 'remedies', 15)('charged-twice', 0),
];
