import type { ChangeFields } from '../../model.ts';
import type { Reading, Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, Ending, SystemStory } from '../story.ts';
import { APART, CITIES, CUT, LIKED_UNTIL, SEATS } from './scenario.ts';

/** The shopping item that the demo uses. Background clients never change this item. */
const ITEM = 'candles';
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

export const STORY_READINGS: Readings = {
  'likes-ok': { ...likes, unit: 'count' },
  'likes-lowest': { ...lowest, unit: 'count' },
  'likes-highest': { ...highest, unit: 'count' },
  'likes-spread': { op: 'minus', of: [highest, lowest], unit: 'count' },
  // Acknowledged likes minus stored ones, but at least 0, since a like is stored before it is acknowledged.
  'likes-lost': excess(likes, { measure: 'stored', key: 'likes' }),
  'seats-oversold': excess({ measure: 'ok', key: 'seats' }, SEATS),
  'lists-with-candles': citiesWith('list', ITEM),
  'pages-with-both-lines': citiesWith('page', ...Object.values(LINES)),
};

const cut: Action = { kind: 'cut', fibres: APART };
const repair: Action = { kind: 'repair' };
const writes = (client: string, key: string, name: string, fields: ChangeFields): Action => ({
  kind: 'invoke',
  client,
  act: { kind: 'change', key, change: { kind: 'act', name, fields } },
});
const buys = (client: string): Action => ({
  kind: 'invoke',
  client,
  act: { kind: 'change', key: 'seats', change: { kind: 'pay', amount: 1 } },
});

/** How long the demos' partition lasts, in ms: long enough for the replicas' counts of "likes" to differ by hundreds. */
const ALONE = 6000;
/** A demo start time 1.5 s before the partition. The scripted list and document edits have not begun by then. */
const EARLY = CUT.from - ms(1500);
/** A demo start time just before the seat sale begins; later in the run no seats are left. */
const BEFORE_SALE = ms(11_500);
/** Demos that show the final count of "likes" start here, 5 s before clients stop sending likes. */
const BEFORE_NIGHT = LIKED_UNTIL - ms(5000);

const LIKES = {
  view: { service: 'likes', key: 'likes' },
  host: 'delhi-1',
  endings: [
    { if: [['likes-spread', '>=', 1]], say: 'end.diverged' },
    { if: [['likes-lost', 'is', 0]], say: 'end.converged' },
    { say: 'end.converged-lost' },
  ],
} as const;

const SEAT_ENDINGS: readonly Ending[] = [
  { if: [['seats-oversold', '>=', 1]], say: 'end.oversold' },
  { if: [['seats-sold', '>=', 1]], say: 'end.sold' },
];

export const STORY: SystemStory = {
  tries: [
    { id: 'alone', from: EARLY, ...LIKES, steps: [step(0, cut)] },
    {
      id: 'together',
      from: BEFORE_NIGHT,
      ...LIKES,
      steps: [step(0, cut), step(ALONE, repair, 'try.together.1')],
    },
    {
      id: 'later-wins',
      from: BEFORE_NIGHT,
      ...LIKES,
      steps: [
        step(0, { kind: 'strategy', name: 'later-wins' }),
        step(0, cut),
        step(ALONE, repair, 'try.later-wins.1'),
      ],
    },
    {
      id: 'list',
      from: EARLY,
      view: { service: 'shared', key: 'list' },
      host: 'mumbai-1',
      steps: [
        step(0, writes('meera', 'list', 'add', { item: ITEM })),
        step(1000, cut, 'try.list.1'),
        step(1500, writes('meera', 'list', 'remove', { item: ITEM })),
        step(2500, writes('kabir', 'list', 'add', { item: ITEM })),
        step(4000, repair, 'try.list.2'),
      ],
      endings: [
        { say: 'end.list', continues: true },
        { if: [['lists-with-candles', 'is', CITIES.length]], say: 'end.add-wins' },
      ],
    },
    {
      id: 'page',
      from: EARLY,
      view: { service: 'shared', key: 'page' },
      host: 'mumbai-1',
      steps: [
        step(0, cut),
        step(500, writes('meera', 'page', 'write', { text: `${LINES.meera} ` })),
        step(500, writes('kabir', 'page', 'write', { text: `${LINES.kabir} ` })),
        // Wait 5.5 s before healing, so that the scripted client in each city has also typed into the shared document.
        step(5500, repair, 'try.page.1'),
      ],
      endings: [{ say: 'end.page' }],
    },
    {
      id: 'seats',
      from: BEFORE_SALE,
      view: { service: 'seats', key: 'seats' },
      host: 'delhi-1',
      steps: [
        step(0, cut),
        ...['imran', 'priya', 'joseph'].map((buyer) => step(700, buys(buyer))),
        step(4000, repair, 'try.seats.1'),
      ],
      endings: SEAT_ENDINGS,
    },
  ],
  endings: [
    { if: [['likes-lost', 'is', 0]], say: 'end.likes', continues: true },
    { if: [['likes-lost', '>=', 1]], say: 'end.likes-lost', continues: true },
    ...SEAT_ENDINGS,
  ],
};
