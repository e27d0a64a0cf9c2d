import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Ending, SystemStory, TryStep } from '../story.ts';
import { slow } from './claims.ts';
import { BALANCE, PRICE, keyOf, lineOf } from './scenario.ts';

const orders = (client: string) =>
  ({
    kind: 'invoke',
    client,
    act: { kind: 'change', key: keyOf(client), change: { kind: 'pay', amount: PRICE } },
  }) as const;

const spentBy = (diner: string) =>
  ({
    op: 'minus',
    of: [BALANCE, { measure: 'stored', service: 'pay', key: keyOf(diner) }],
    unit: 'rupees',
  }) as const;

export const STORY_READINGS: Readings = {
  'meera-paid': spentBy('meera'),
  'kabir-paid': spentBy('kabir'),
};

const under = (name: string) => step(0, { kind: 'strategy', name });
const cut = (callee: string) => ({ kind: 'cut', fibres: lineOf(callee) }) as const;
const repair = { kind: 'repair' } as const;

/** Builds a demo that starts at 12 s, when all background clients have begun to order. */
const tryOf = (id: string, diner: string, host: string, ...steps: TryStep[]) => ({
  id,
  from: ms(12_000),
  view: { service: 'desk', key: keyOf(diner) },
  host,
  steps,
  endings: [{ say: `end.${id}` }],
});

const kitchenOff = (id: string): TryStep[] => [
  step(0, orders('meera')),
  step(3000, cut('kitchen')),
  step(6200, null, `try.${id}.1`),
  step(8000, repair),
];

const ENDINGS: Ending[] = [
  { if: [['no-lunch', '>=', 1]], say: 'end.no-lunch' },
  { if: [['no-order', '>=', 1]], say: 'end.no-order' },
  { if: [['done-twice', '>=', 1]], say: 'end.done-twice' },
  { say: 'end.agree' },
];

export const STORY: SystemStory = {
  tries: [
    tryOf(
      'saga',
      'kabir',
      'kitchen',
      step(0, orders('kabir'), 'try.saga.1'),
      step(5100, null, 'try.saga.2'),
    ),
    tryOf('dual-write', 'meera', 'kitchen', under('dual-write'), ...kitchenOff('dual-write')),
    tryOf('outbox', 'meera', 'kitchen', ...kitchenOff('outbox')),
    tryOf(
      'refund-once',
      'kabir',
      'pay',
      under('refund-once'),
      step(0, orders('kabir')),
      step(3000, cut('pay')),
      step(6200, null, 'try.refund-once.1'),
      step(8000, repair),
    ),
    tryOf(
      'no-key',
      'meera',
      'pay',
      under('no-key'),
      step(0, slow('pay', 600)),
      step(0, { kind: 'speed', factor: 0.5 }),
      step(500, orders('meera')),
      step(2200, null, 'try.no-key.1'),
    ),
  ],
  endings: ENDINGS,
};
