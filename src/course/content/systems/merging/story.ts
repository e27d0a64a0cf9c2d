import type { Reading, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type {
  DemoAction,
  EndingSentence,
  SystemStory,
  Demo,
} from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { INTERCITY_FIBRE_IDS, CITIES, SEAT_COUNT } from './scenario.ts';

/** The item that a reading in `DEMO_READINGS` looks for in the shared list. */
const ITEM = 'candles';
/** The lines that a reading in `DEMO_READINGS` looks for in the shared text document. */
const LINES = { meera: 'Meera brings sweets.', kabir: 'Kabir brings lamps.' } as const;

const likesByCity = CITIES.map((city): Reading => ({
  measure: 'stored',
  key: 'likes',
  host: `${city}-1`,
}));
const lowest = { op: 'min', of: likesByCity } as const;
const highest = { op: 'max', of: likesByCity } as const;
const likes = { measure: 'ok', key: 'likes' } as const;
const citiesWith = (key: string, ...containing: string[]) =>
  ({ measure: 'replicas', key, containing, unit: 'count' }) as const;
const excess = (of: Reading, over: Reading | number) =>
  ({ op: 'max', of: [{ op: 'minus', of: [of, over] }, 0], unit: 'count' }) as const;

export const DEMO_READINGS: Readings = {
  'likes-ok': { ...likes, unit: 'count' },
  'likes-lowest': { ...lowest, unit: 'count' },
  'likes-highest': { ...highest, unit: 'count' },
  'likes-spread': { op: 'minus', of: [highest, lowest], unit: 'count' },
  // The number of acknowledged likes that are missing from the stored count. It is never negative,
  // even while the stored count includes likes that are not yet acknowledged.
  'likes-lost': { measure: 'lostWrites', key: 'likes', unit: 'count' },
  'seats-oversold': excess({ measure: 'ok', key: 'seats' }, SEAT_COUNT),
  'lists-with-candles': citiesWith('list', ITEM),
  'pages-with-both-lines': citiesWith('page', ...Object.values(LINES)),
  'likes-unseen': { ...likes, minority: true, unit: 'count' },
  'seats-empty': { op: 'max', of: [{ measure: 'stored', key: 'seats' }, 0], unit: 'count' },
};

/**
 * Settings that limit the likes and the seat purchases to short bursts during a demo's partition.
 * This keeps the totals small and exact. The settings also switch off the buyers in Bengaluru.
 */
const BURSTS = [
  { path: 'clients.fan-*.workload.end', value: ms(3000) },
  { path: 'clients.buyer-*.workload.end', value: ms(14_200) },
  { path: 'clients.buyer-bengaluru-*.workload.end', value: ms(60_000) },
  { path: 'clients.buyer-bengaluru-*.workload.start', value: ms(59_999) },
];

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  burst: { timeline: [], settings: BURSTS },
  'burst-cp': { timeline: [], settings: [...BURSTS, { path: 'services.likes.mode', value: 'cp' }] },
};

const cut: DemoAction = { kind: 'cut', fibres: INTERCITY_FIBRE_IDS };

/**
 * Builds a demo that partitions the cities just before the burst of requests on `key`, and heals
 * the partition after the burst.
 */
const partitionDemo = (id: string, key: 'likes' | 'seats', effect: string): Demo => ({
  id,
  chapter: key,
  variant: 'burst',
  from: ms(key === 'likes' ? 700 : 11_500),
  view: { service: key, key },
  steps: [
    { action: cut, caption: `demo.${id}.1` },
    { wait: ms(3200), ...captionStepWhen(`demo.${id}.2`, [effect, '>=', 1]) },
    { wait: ms(500), action: { kind: 'repair' } },
    { wait: ms(2500), ...captionStepWhen(`demo.${id}.3`, ['convergence', '>=', 0]) },
  ],
  ...(key === 'seats' && { mechanism: { view: 'values', id: key } }),
  endings: [{ caption: `end.${id}` }],
});

const SEAT_ENDINGS: readonly EndingSentence[] = [
  { if: [['seats-oversold', '>=', 1]], caption: 'end.oversold' },
  { if: [['seats-sold', '>=', 1]], caption: 'end.sold' },
];

export const STORY: SystemStory = {
  prediction: predictionFor(
    'later-wins',
    [['likes-lost', 'is', 0]],
    [
      ['likes-lost', '>=', 1],
      ['likes-lost', '<=', 49],
    ],
    [['likes-lost', '>=', 50]],
  ),
  further: { demos: ['majority'] },
  nextSystem: 'paytm',
  omit: ['indore'],
  chapters: [
    {
      id: 'likes',
      columns: [
        mustBeZeroColumn('likes-lost'),
        ideallyZeroColumn('likes-refused'),
        ideallyZeroColumn('likes-unseen'),
      ],
    },
    {
      id: 'seats',
      columns: [mustBeZeroColumn('seats-oversold'), ideallyZeroColumn('seats-empty')],
    },
  ],
  demos: [
    { ...partitionDemo('later-wins', 'likes', 'likes-ok'), strategy: 'later-wins' },
    { ...partitionDemo('majority', 'likes', 'likes-refused'), variant: 'burst-cp' },
    partitionDemo('together', 'likes', 'likes-ok'),
    partitionDemo('seats', 'seats', 'seats-oversold'),
    {
      ...partitionDemo('shared-out', 'seats', 'buyers-refused'),
      strategy: 'shared-out',
      boards: [],
    },
  ],
  endings: [
    { if: [['likes-lost', 'is', 0]], caption: 'end.likes', continues: true },
    { if: [['likes-lost', '>=', 1]], caption: 'end.likes-lost', continues: true },
    ...SEAT_ENDINGS,
  ],
};
