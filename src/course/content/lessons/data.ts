/**
 * The lessons on merging concurrent writes with CRDTs (`likes`), and on stale reads at railway
 * departure boards (`boards`).
 */

import { ms } from '../../../engine/scenario/common.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  LESSON_SEED,
  VALUES_VIEW,
  interventionAfterMs,
  lessonRead,
  cutFibres,
  healFibres,
} from '../../../formats/lesson/builders.ts';

const INTERCITY_FIBRE_IDS = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
const SEATS = 'services.seats.keys.seats.kind';
/**
 * Returns settings that make clients start or stop sending requests at `millis`. They apply to the
 * 20 clients with the given `role` in each of the `cities`.
 */
const crowds = (role: string, cities: readonly string[], field: 'start' | 'end', millis: number) =>
  cities.flatMap((city) =>
    Array.from({ length: 20 }, (_, i) => ({
      path: `clients.${role}-${city}-${i + 1}.workload.${field}`,
      value: ms(millis),
    })),
  );
/**
 * Settings that stop the likes before the partition heals, so that the replicas converge on an
 * exact sum.
 */
const FANS_STOP = crowds('fan', ['mumbai', 'delhi', 'bengaluru'], 'end', 4800);
const UNEVEN_DEMAND = [
  ...crowds('buyer', ['mumbai', 'delhi'], 'end', 13_300),
  ...crowds('buyer', ['bengaluru'], 'start', 54_000),
];
const SHARES = [{ path: SEATS, value: 'shares' }];
const ALL_SELL_SAFELY = [
  ['oversold', 'is', 0],
  ['placesSelling', 'is', 3],
] as const;
const OVERSOLD = [
  ['oversold', '>=', 1],
  ['mumbai.sold', '>=', 1],
  ['delhi.sold', '>=', 1],
  ['bengaluru.sold', '>=', 1],
] as const;
const NEWEST = { kind: 'newest', title: 'newest' } as const;
const strategy = (value: string) => [{ path: 'strategy', value }];

export const likesLesson: Lesson = {
  version: 1,
  id: 'likes',
  run: { scenario: 'merging', settings: FANS_STOP, seed: LESSON_SEED },
  // Start the lesson before the first like, so that no like replicates between cities before the partition.
  startsAt: ms(1000),
  steps: [
    {
      caption: 'threeCities',
      mechanism: null,
      shown: { service: 'likes', key: 'likes' },
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(INTERCITY_FIBRE_IDS))],
      duration: ms(4000),
    },
    {
      caption: 'short',
      assertions: [
        ['delhi.answered', 'is', 100],
        ['agree', 'is', false],
      ],
    },
    {
      caption: 'repaired',
      result: 'converged',
      gate: 'press',
      interventions: [interventionAfterMs(0, healFibres(INTERCITY_FIBRE_IDS))],
      duration: ms(3000),
      assertions: [['agree', 'is', true]],
      figure: { kind: 'sum', title: 'sum' },
      bet: {
        question: 'howManyLost',
        options: [
          { label: 'none', if: [['lost', 'is', 0]], explanation: 'keptApart' },
          {
            label: 'sameInstant',
            if: [
              ['lost', '>=', 1],
              ['lost', '<=', 99],
            ],
            feedback: 'noOrder',
          },
          { label: 'twoCities', if: [['lost', '>=', 100]], feedback: 'added' },
        ],
      },
    },
    {
      caption: 'seats',
      mechanism: VALUES_VIEW,
      result: 'oversold',
      assertions: OVERSOLD,
      restart: true,
      // Start just before the scenario's seat sale, which begins at 12 s.
      startsAt: ms(11_500),
      run: { settings: [{ path: SEATS, value: 'counter' }] },
      shown: { service: 'seats', key: 'seats' },
      interventions: [interventionAfterMs(0, cutFibres(INTERCITY_FIBRE_IDS))],
      duration: ms(2000),
      exercise: {
        goal: ALL_SELL_SAFELY,
        allowed: [],
        hint: 'beforeTheCut',
        solution: { settings: SHARES },
        notes: [
          {
            if: ALL_SELL_SAFELY,
            caption: 'ownThirty',
          },
        ],
        misses: [
          { if: OVERSOLD, caption: 'oversold' },
          { if: [['placesSelling', 'is', 0]], caption: 'nobodySells' },
        ],
        settings: [
          { label: 'aCity', path: 'services.seats.mode', values: ['ap', 'cp'] },
          { label: 'how', path: SEATS, values: ['counter', 'shares'] },
        ],
      },
    },
    {
      caption: 'allSold',
      startsAt: ms(17_000),
      run: {
        settings: SHARES,
        interventions: [{ kind: 'heal', at: ms(14_000), fibres: INTERCITY_FIBRE_IDS }],
      },
      assertions: ALL_SELL_SAFELY,
    },
    {
      caption: 'uneven',
      restart: true,
      startsAt: ms(11_500),
      run: { settings: [...SHARES, ...UNEVEN_DEMAND], interventions: [] },
      gate: 'press',
      interventions: [
        interventionAfterMs(0, cutFibres(INTERCITY_FIBRE_IDS)),
        interventionAfterMs(2500, healFibres(INTERCITY_FIBRE_IDS)),
      ],
      duration: ms(5500),
    },
    {
      caption: 'emptySeats',
      assertions: [
        ['oversold', 'is', 0],
        ['mumbai.answered', '<=', 99],
        ['delhi.answered', '<=', 99],
        ['bengaluru-1.value', 'is', 30],
      ],
    },
    {
      caption: 'afterwards',
      assertions: [
        ['oversold', 'is', 0],
        ['bengaluru-1.value', 'is', 30],
        ['agree', 'is', true],
      ],
    },
  ],
};

const NORTH = ['dadar-andheri'];
const kabirLooks = lessonRead('kabir', 'expected');

export const departureBoardsLesson: Lesson = {
  version: 1,
  id: 'boards',
  run: { scenario: 'trains', settings: strategy('wait'), seed: LESSON_SEED },
  startsAt: ms(5000),
  steps: [
    {
      caption: 'line',
      mechanism: null,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, cutFibres(NORTH)),
        interventionAfterMs(600, kabirLooks),
      ],
      duration: ms(7000),
    },
    { caption: 'waits', assertions: [['borivali.value', 'is', null]], figure: NEWEST },
    {
      caption: 'guesses',
      run: { settings: strategy('guess') },
      assertions: [
        ['borivali.missed', '>=', 1],
        ['stale', '>=', 1],
      ],
      figure: NEWEST,
    },
    {
      caption: 'controlOff',
      restart: true,
      run: { settings: strategy('wait') },
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(['mumbai-central-dadar']))],
      duration: ms(7000),
      figure: NEWEST,
      bet: {
        question: 'whatAtDadar',
        options: [
          { label: 'rightTime', if: [['dadar.missed', 'is', 0]], feedback: 'lastNews' },
          { label: 'lastBefore', if: [['dadar.missed', '>=', 1]], explanation: 'lastNews' },
          { label: 'pleaseWait', if: [['dadar.value', 'is', null]], feedback: 'threeOfFive' },
        ],
      },
    },
    {
      caption: 'withAge',
      mechanism: {
        view: 'lanes',
        id: 'lesson',
        by: 'time',
        from: ms(5000),
        lanes: ['borivali', 'andheri'].map((site) => ({ id: site, site })),
      },
      restart: true,
      startsAt: ms(25_000),
      run: { interventions: [{ kind: 'cut', at: ms(5000), fibres: NORTH }] },
      exercise: {
        goal: [
          ['oldestMs', '<=', 10_000],
          ['borivali.answered', '>=', 33],
        ],
        allowed: [],
        hint: 'between',
        solution: { settings: strategy('say-how-old') },
        notes: [{ if: [['borivali.answered', '>=', 33]], caption: 'thenWaits' }],
        misses: [
          { if: [['oldestMs', '>=', 10_001]], caption: 'tooOld' },
          { if: [['borivali.answered', '<=', 32]], caption: 'tooSilent' },
        ],
        settings: [{ label: 'aBoard', path: 'strategy', values: ['wait', 'guess', 'say-how-old'] }],
      },
    },
    {
      caption: 'afterwards',
      restart: true,
      startsAt: ms(11_000),
      mechanism: null,
      run: { settings: strategy('say-how-old') },
      assertions: [
        ['borivali.value', '>=', 0],
        ['stale', '>=', 1],
      ],
    },
    { caption: 'window' },
  ],
};
