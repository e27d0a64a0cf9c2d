import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import {
  withLastStepAt,
  captionStepWhen,
  predictionFor,
} from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { timeAfterSaleOpens, retryOnceSettings } from './scenario.ts';

const recentAvailability = (service: string) =>
  ({ measure: 'availability', service, last: ms(10_000), unit: 'share' }) as const;

export const DEMO_READINGS: Readings = {
  'stock-lately': recentAvailability('stock'),
  'pay-lately': recentAvailability('pay'),
  'buyers-unanswered': { measure: 'unanswered', service: 'stock', unit: 'count' },
  'buyers-timed-out': { measure: 'requests', service: 'stock', outcome: 'unknown', unit: 'count' },
  'buyers-waiting': { measure: 'waiting', service: 'stock', unit: 'count' },
};

/**
 * Returns a demo step that reschedules `decision`, an operator's action in the scenario's timeline,
 * to the time at which the sale opens.
 */
const atOpening = (decision: string): DemoStep => ({
  action: {
    kind: 'settings',
    settings: [{ path: `timeline.${decision}.at`, value: timeAfterSaleOpens(0) }],
  },
});

/**
 * Builds a demo of the sale's first 40 s. All such demos are equally long, so that they serve the
 * same customers and can be compared in the results table.
 */
const rush = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  id,
  strategy,
  from: timeAfterSaleOpens(0),
  ...(id === 'stock' && {
    boards: ['mumbai', 'delhi', 'bengaluru'].map((city) => `stock-${city}`),
  }),
  view: { service: 'stock', key: 'deal' },
  mechanism: { view: 'queue', id, total: 4500 },
  steps: withLastStepAt(ms(40_000), steps),
  endings: [{ caption: `end.${id}` }],
});

const retry = (id: string, requestId: 'new' | 'same', result: DemoStep): Demo => ({
  id,
  chapter: 'retry',
  strategy: 'hands-off',
  from: timeAfterSaleOpens(0),
  view: { service: 'pay', key: 'account-1' },
  mechanism: { view: 'queue', id: 'retry', repeatedDebits: true, total: 1400 },
  steps: [
    { action: { kind: 'settings', settings: retryOnceSettings(requestId) }, caption: 'say.pay' },
    captionStepWhen('say.untold', ['untold', '>=', 10]),
    { ...result, after: ms(10_000) },
  ],
  endings: [{ caption: `end.${id}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'hands-off',
    [['oversold', '>=', 1]],
    [
      ['oversold', 'is', 0],
      ['buyers-unanswered', '>=', 1],
    ],
    [
      ['oversold', 'is', 0],
      ['buyers-unanswered', 'is', 0],
    ],
  ),
  further: { chapters: ['retry'] },
  nextSystem: 'adaptive',
  boards: [],
  chapters: [
    {
      id: 'rush',
      columns: [
        ideallyZeroColumn('buyers-unanswered'),
        mustBeZeroColumn('oversold', 'promised', 'left'),
        ideallyZeroColumn('buyers-waiting'),
      ],
    },
    {
      id: 'retry',
      columns: [
        { reading: 'paid' },
        mustBeZeroColumn('charged-twice'),
        ideallyZeroColumn('untold'),
      ],
    },
  ],
  demos: [
    rush(
      'hands-off',
      'hands-off',
      { caption: 'demo.hands-off.1' },
      captionStepWhen('demo.hands-off.2', ['buyers-unanswered', '>=', 100]),
      captionStepWhen('demo.hands-off.3', ['buyers-timed-out', '>=', 500]),
    ),
    rush(
      'stock',
      'story',
      { ...atOpening('stock-to-ap'), caption: 'demo.stock.1' },
      captionStepWhen('demo.stock.2', ['promised', '>=', 1000], ['left', '>=', 1600]),
      captionStepWhen('demo.stock.3', ['oversold', '>=', 1]),
    ),
    rush(
      'room-first',
      'room-first',
      { ...atOpening('room'), caption: 'demo.room-first.1' },
      captionStepWhen('demo.room-first.2', ['promised', '>=', 300]),
      captionStepWhen('demo.room-first.3', ['buyers-waiting', '>=', 2000]),
    ),
    retry('again', 'new', captionStepWhen('demo.again.3', ['charged-twice', '>=', 10])),
    retry(
      'same-id',
      'same',
      captionStepWhen('demo.same-id.3', ['untold', '>=', 30], ['charged-twice', 'is', 0]),
    ),
  ],
  endings: [
    { if: [['oversold', '>=', 1]], caption: 'end.oversold', continues: true },
    { if: [['charged-twice', '>=', 1]], caption: 'end.twice' },
    { if: [['waiting', '>=', 1]], caption: 'end.waiting' },
    { if: [['untold', '>=', 1]], caption: 'end.untold' },
    { caption: 'end.calm' },
  ],
};
