import type { Readings } from '../../../../engine/reading/types.ts';
import { DEFAULT_CHOICE, mustBeZero, toggle } from '../../../../engine/systems/controls.ts';
import type { Controls, Slider } from '../../../../engine/systems/controls.ts';
import { CHECKS, upi } from './scenario.ts';

const payments = { measure: 'requests', operation: 'write', unit: 'count' } as const;
const timedOut = { ...payments, outcome: 'unknown' } as const;

export const SCOREBOARD_READINGS: Readings = {
  'money-created': { measure: 'moneyCreated', unit: 'rupees' },
  'on-accounts': { measure: 'stored', service: 'bank-*', unit: 'rupees' },
  'in-transit': { measure: 'moneyInTransit', unit: 'rupees' },
  'credit-spent': { measure: 'cancelledCreditSpent', unit: 'rupees' },
  'pending-now': { measure: 'pending', unit: 'count' },
  // `price` is the assumed cost, in rupees, of one customer support call per timed-out payment.
  'timed-out': { ...timedOut, price: 20 },
  'pending-then-paid': { ...timedOut, stage: 'paid' },
  'pending-then-reversed': { ...timedOut, stage: ['returned', 'refused', 'dropped'] },
  'refused-by-breaker': { ...payments, reason: 'breaker-open' },
};

const {
  hasty,
  saga,
  breaker,
  'slow-bank': slow,
  'slow-bank-limit': slowAndLimit,
} = upi.strategies!;

const sliders: Slider[] = [
  {
    id: 'checks',
    steps: Object.entries(CHECKS).map(([id, checks]) => ({
      id,
      settings: Object.entries(checks).map(([name, value]) => ({
        path: `services.switch.checks.${name}`,
        value,
      })),
    })),
  },
  toggle('refund', hasty!.slice(saga!.length)),
  toggle('breaker', breaker!),
  toggle('slow', slow!),
  toggle('limit', slowAndLimit!.slice(slow!.length)),
];

/** The scoreboard rows that count pending and timed-out payments. */
export const PENDING_ROWS = [
  { reading: 'pending-now' },
  {
    reading: 'timed-out',
    related: ['pending-then-paid', 'pending-then-reversed', 'refused-by-breaker'],
  },
];

export const CONTROLS: Controls = {
  choices: [DEFAULT_CHOICE, 'saga', 'two-phase'],
  sliders,
  scoreboard: [
    mustBeZero('money-created', 'on-accounts', 'in-transit'),
    mustBeZero('credit-spent'),
    ...PENDING_ROWS,
  ],
};
