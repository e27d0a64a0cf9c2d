import type { Measurement, Operand, Reading, Readings } from '../../../../engine/reading/types.ts';
import { mustBeZero } from '../../../../engine/systems/controls.ts';
import type { Controls } from '../../../../engine/systems/controls.ts';
import { hour } from './scenario.ts';

/** The assumed cost, in rupees, of one refused request and of one lost write. */
const PRICES = { refusal: 20, lostWrite: 300 };

const andheri = { service: 'orders', site: 'andheri' } as const;
export const REFUSED = { measure: 'unanswered', ...andheri } as const;
const LOST = { measure: 'lostWrites', service: 'orders' } as const;

const refusals = (n: Operand): Reading => ({
  op: 'times',
  of: [n, PRICES.refusal],
  priceOf: 'andheri-unanswered',
});
const lostWrites = (n: Operand): Reading => ({
  op: 'times',
  of: [n, PRICES.lostWrite],
  priceOf: 'orders-lost',
});
const cost = (run: Pick<Measurement, 'strategy'>): Reading => ({
  op: 'plus',
  of: [refusals({ ...REFUSED, ...run }), lostWrites({ ...LOST, ...run })],
});

export const SCOREBOARD_READINGS: Readings = {
  'andheri-now': { measure: 'availability', ...andheri, last: hour(0.5), unit: 'share' },
  'andheri-unanswered': { ...REFUSED, unit: 'count', price: PRICES.refusal },
  'orders-lost': { ...LOST, unit: 'count', price: PRICES.lostWrite },
  'refusal-price': { ...refusals(1), unit: 'rupees' },
  'lost-write-price': { ...lostWrites(1), unit: 'rupees' },
  cost: { ...cost({}), unit: 'rupees' },
  'cost-hands-off': { ...cost({ strategy: 'hands-off' }), unit: 'rupees' },
  'pay-unanswered': { ...REFUSED, service: 'pay', unit: 'count' },
};

export const CONTROLS: Controls = {
  choices: ['story', 'hands-off', 'stay', 'forward'],
  views: [
    { service: 'orders', key: 'order-1', amounts: [0, 1, 2, 3] },
    {
      service: 'pay',
      key: 'wallet-andheri',
      choices: [],
      scoreboard: [{ reading: 'pay-unanswered' }, mustBeZero('pay-violations')],
    },
  ],
  scoreboard: [
    { reading: 'andheri-now', goal: ['andheri-now', '>=', 0.9] },
    { reading: 'andheri-unanswered' },
    mustBeZero('orders-lost'),
    { reading: 'cost', related: ['cost-hands-off'] },
  ],
};
