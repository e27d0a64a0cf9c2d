import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { HYDERABAD_FIBRE_IDS, SALE_PERIOD, STOCK_LOCATION, cartEdit } from './scenario.ts';

export const DEMO_READINGS: Readings = {
  'buyers-done': { measure: 'requests', service: 'checkout-*', unit: 'count' },
  'told-no': { measure: 'requests', service: 'checkout-*', outcome: 'declined', unit: 'count' },
  'sold-in-hyderabad': { measure: 'ok', service: 'checkout-hyderabad', unit: 'count' },
  'left-in-hyderabad': { measure: 'stored', ...STOCK_LOCATION, host: 'hyderabad', unit: 'count' },
  'left-in-mumbai': { measure: 'stored', ...STOCK_LOCATION, host: 'mumbai', unit: 'count' },
  'time-apart': { measure: 'partitionTime', unit: 'ms' },
};

const cut = { kind: 'cut', fibres: HYDERABAD_FIBRE_IDS } as const;
const repair = { kind: 'repair' } as const;
const UNDER_AP: DemoStep = { action: { kind: 'mode', mode: 'ap' } };
const BOTH_SELL = captionStepWhen(
  'say.both-sell',
  ['sold-in-hyderabad', '>=', 5],
  ['refused', 'is', 0],
);

/**
 * Builds a demo of the sale. Hyderabad is cut off for the whole sale, so each side of the partition
 * starts with the full stock.
 */
const sale = (id: string, setup: readonly DemoStep[], during: DemoStep): Demo => ({
  id,
  variant: 'cash',
  from: SALE_PERIOD.from - ms(1000),
  view: STOCK_LOCATION,
  mechanism: { view: 'values', id: 'stock' },
  steps: [
    ...setup,
    { action: cut, caption: `demo.${id}.1` },
    during,
    { when: [['buyers-done', 'is', 150]] },
    { wait: ms(500), action: repair },
    captionStepWhen(
      `demo.${id}.3`,
      ['unfinished', 'is', 0],
      ['left-in-hyderabad', 'is', 'left'],
      ['left-in-mumbai', 'is', 'left'],
    ),
  ],
  endings: [{ caption: `end.${id}` }],
});

const cart = (id: string, cartsWithLamp: number): Demo => ({
  id,
  chapter: 'cart',
  from: ms(2000),
  view: { service: 'cart', key: 'cart' },
  mechanism: { view: 'values', id: 'cart' },
  steps: [
    { action: cartEdit('asha-cart', 'add', 'toaster') },
    { wait: ms(500), action: cut },
    { wait: ms(1), action: cartEdit('asha-cart', 'add', 'lamp') },
    // Delay the caption until Mumbai's label on the map also shows the lamp in the cart.
    { wait: ms(300), caption: 'say.lamp' },
    { wait: ms(700), action: cartEdit('ravi-cart', 'remove', 'toaster'), caption: 'say.toaster' },
    { wait: ms(1000), action: repair },
    captionStepWhen(
      `demo.${id}.3`,
      ['carts-with-toaster', 'is', 0],
      ['carts-with-lamp', 'is', cartsWithLamp],
    ),
  ],
  endings: [{ caption: `end.${id}` }],
});

const PREDICTION = predictionFor(
  'ap',
  [['sold', '<=', 59]],
  [['sold', 'is', 60]],
  [['sold', '>=', 61]],
);

export const STORY: SystemStory = {
  prediction: PREDICTION,
  predictions: [{ ...PREDICTION, demo: 'cp' }],
  further: { chapters: ['cart'] },
  nextSystem: 'upi',
  chapters: [
    {
      id: 'stock',
      columns: [{ reading: 'sold' }, mustBeZeroColumn('oversold'), ideallyZeroColumn('refused')],
    },
    { id: 'cart', columns: [mustBeZeroColumn('cart-lost'), { reading: 'time-apart' }] },
  ],
  demos: [
    sale('ap', [UNDER_AP], BOTH_SELL),
    sale('cp', [], captionStepWhen('demo.cp.2', ['refused-in-hyderabad', '>=', 10])),
    { ...cart('cart', 0), strategy: 'cart-lww' },
    cart('cart-merge', 3),
  ],
  endings: [
    { if: [['oversold', '>=', 1]], caption: 'end.oversold' },
    { if: [['sales-missed', '>=', 1]], caption: 'end.missed' },
    { if: [['refused', '>=', 1]], caption: 'end.refused' },
    { caption: 'end.sold' },
  ],
};
