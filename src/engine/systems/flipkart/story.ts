import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { SystemStory, TryStep } from '../story.ts';
import { CUT, HYDERABAD_OFF, PLENTY, STOCK, buys, edits } from './scenario.ts';

const cut = { kind: 'cut', fibres: HYDERABAD_OFF } as const;
const repair = { kind: 'repair' } as const;
const underAp = step(0, { kind: 'mode', mode: 'ap' });

/** Builds a demo of the sale. Hyderabad stays partitioned until all its buyers have had a reply. */
const sale = (id: string, ...first: TryStep[]) => ({
  id,
  from: CUT.from,
  view: STOCK,
  host: 'hyderabad',
  steps: [
    ...first,
    step(0, cut),
    step(1000, buys('ravi'), `try.${id}.1`),
    step(5000, { kind: 'speed', factor: 3 }),
    step(31_000, repair, `try.${id}.2`),
    // End the demo at 35 s, which leaves time for the last retry of the saga's compensating call.
    step(35_000),
  ],
});

export const STORY: SystemStory = {
  tries: [
    {
      id: 'saga',
      from: ms(2000),
      view: STOCK,
      steps: [step(0, buys('asha'), 'try.saga.1'), step(2500, buys('meera'), 'try.saga.2')],
      endings: [{ say: 'end.saga' }],
    },
    sale('cp'),
    sale('ap', underAp),
    {
      ...sale('plenty', step(0, { kind: 'settings', settings: [PLENTY] }), underAp),
      endings: [{ if: [['oversold', 'is', 0]], say: 'end.plenty' }],
    },
    {
      id: 'cart',
      from: ms(2000),
      view: { service: 'cart', key: 'cart' },
      host: 'chennai',
      steps: [
        step(0, { kind: 'strategy', name: 'cart-lww' }),
        step(0, edits('asha-cart', 'add', 'toaster')),
        step(500, edits('asha-cart', 'add', 'kettle')),
        step(1500, cut),
        step(2500, edits('asha-cart', 'add', 'lamp'), 'try.cart.1'),
        step(4000, edits('ravi-cart', 'remove', 'toaster'), 'try.cart.2'),
        step(6000, repair),
      ],
      endings: [{ say: 'end.cart' }],
    },
  ],
  endings: [
    { if: [['oversold', '>=', 1]], say: 'end.oversold' },
    { if: [['sales-missed', '>=', 1]], say: 'end.missed' },
    { if: [['refused', '>=', 1]], say: 'end.refused' },
    { say: 'end.sold' },
  ],
};
