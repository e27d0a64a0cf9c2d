import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory } from '../story.ts';
import { EDGE_OFF, PAGE, REGION_OFF, SLOW_CLOCK, WALLET, pays } from './scenario.ts';

const from = ms(4000);
const edgeOff: Action = { kind: 'cut', fibres: EDGE_OFF.fibres };
const reads = (client: string, { key }: typeof WALLET): Action => ({
  kind: 'invoke',
  client,
  act: { kind: 'check', key },
});

export const STORY: SystemStory = {
  tries: [
    {
      id: 'edge-off',
      from,
      view: WALLET,
      steps: [
        step(1500, edgeOff),
        step(2500, pays('asha', 100), 'try.edge-off.1'),
        step(4000, reads('asha', WALLET), 'try.edge-off.2'),
        step(6600, reads('asha', WALLET), 'try.edge-off.3'),
      ],
    },
    {
      id: 'page',
      from,
      view: PAGE,
      steps: [
        step(1500, edgeOff),
        step(4000, reads('ravi-page', PAGE), 'try.page.1'),
        step(10_000, reads('asha-page', PAGE), 'try.page.2'),
      ],
      endings: [{ say: 'end.page' }],
    },
    {
      id: 'region-off',
      from,
      view: WALLET,
      steps: [
        step(1500, { kind: 'cut', fibres: REGION_OFF.fibres }),
        step(3000, pays('asha', 100), 'try.region-off.1'),
        step(7000, pays('ravi', 100), 'try.region-off.2'),
      ],
    },
    {
      id: 'everywhere',
      from,
      view: WALLET,
      steps: [
        step(0, { kind: 'strategy', name: 'everywhere' }),
        step(2000, pays('asha', 400)),
        step(2020, pays('ravi', 300), 'try.everywhere.1'),
      ],
    },
    {
      id: 'slow-clock',
      from,
      view: WALLET,
      steps: [
        step(0, { kind: 'settings', settings: [SLOW_CLOCK] }),
        step(1500, edgeOff),
        step(2000, pays('ravi', 400), 'try.slow-clock.1'),
        step(9000, reads('asha', WALLET), 'try.slow-clock.2'),
      ],
    },
  ],
  endings: [
    { if: [['paid', '>=', 601]], say: 'end.overspent' },
    { if: [['too-old', '>=', 1]], say: 'end.too-old' },
    {
      if: [
        ['pay-now', 'is', 0],
        ['bounded-now', 'is', 0],
        ['cached-now', 'is', 1],
        ['bounded-lasted', '>=', 0],
      ],
      say: 'end.edge-off',
    },
    { if: [['pay-refused', '>=', 1]], say: 'end.refused' },
    { if: [['far-refused', '>=', 1]], say: 'end.region-off' },
    { if: [['pay-median', '>=', 0]], say: 'end.calm' },
    { say: 'end.nothing' },
  ],
};
