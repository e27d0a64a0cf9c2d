import { ms } from '../../engine/scenario/common.ts';
import type { Lesson } from '../../engine/lesson/types.ts';
import { SEED, VALUES, at, lessonRead, cut, heal } from './builders.ts';

const APART = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
const SEATS = 'services.seats.keys.seats.kind';
/** Sets when a crowd of 20 in each of these cities starts or stops. */
const crowds = (role: string, cities: readonly string[], field: 'start' | 'end', millis: number) =>
  cities.flatMap((city) =>
    Array.from({ length: 20 }, (_, i) => ({
      path: `clients.${role}-${city}-${i + 1}.workload.${field}`,
      value: ms(millis),
    })),
  );
/** The likes stop before the partition heals, so the replicas converge on an exact sum. */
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
const NEWEST = { kind: 'newest', say: 'newest' } as const;
const strategy = (value: string) => [{ path: 'strategy', value }];

export const likes: Lesson = {
  version: 1,
  id: 'likes',
  run: { scenario: 'merging', settings: FANS_STOP, seed: SEED },
  // Start the lesson before the first like, so that no like replicates between cities before the partition.
  starts: ms(1000),
  steps: [
    {
      say: 'threeCities',
      mechanism: null,
      shown: { service: 'likes', key: 'likes' },
      gate: 'hand',
      acts: [at(0, cut(APART))],
      plays: ms(4000),
    },
    {
      say: 'short',
      holds: [
        ['delhi.answered', 'is', 100],
        ['agree', 'is', false],
      ],
    },
    {
      say: 'repaired',
      result: 'converged',
      gate: 'hand',
      acts: [at(0, heal(APART))],
      plays: ms(3000),
      holds: [['agree', 'is', true]],
      figure: { kind: 'sum', say: 'sum' },
      bet: {
        ask: 'howManyLost',
        options: [
          { say: 'none', if: [['lost', 'is', 0]], why: 'keptApart' },
          {
            say: 'sameInstant',
            if: [
              ['lost', '>=', 1],
              ['lost', '<=', 99],
            ],
            reply: 'noOrder',
          },
          { say: 'twoCities', if: [['lost', '>=', 100]], reply: 'added' },
        ],
      },
    },
    {
      say: 'seats',
      mechanism: VALUES,
      result: 'oversold',
      holds: OVERSOLD,
      again: true,
      // Start just before the scenario's seat sale, which begins at 12 s.
      starts: ms(11_500),
      run: { settings: [{ path: SEATS, value: 'counter' }] },
      shown: { service: 'seats', key: 'seats' },
      acts: [at(0, cut(APART))],
      plays: ms(2000),
      exercise: {
        goal: ALL_SELL_SAFELY,
        may: [],
        hint: 'beforeTheCut',
        solution: { settings: SHARES },
        notes: [
          {
            if: ALL_SELL_SAFELY,
            say: 'ownThirty',
          },
        ],
        misses: [
          { if: OVERSOLD, say: 'oversold' },
          { if: [['placesSelling', 'is', 0]], say: 'nobodySells' },
        ],
        space: [
          { say: 'aCity', path: 'services.seats.mode', values: ['ap', 'cp'] },
          { say: 'how', path: SEATS, values: ['counter', 'shares'] },
        ],
      },
    },
    {
      say: 'allSold',
      starts: ms(17_000),
      run: { settings: SHARES, interventions: [{ kind: 'heal', at: ms(14_000), fibres: APART }] },
      holds: ALL_SELL_SAFELY,
    },
    {
      say: 'uneven',
      again: true,
      starts: ms(11_500),
      run: { settings: [...SHARES, ...UNEVEN_DEMAND], interventions: [] },
      gate: 'hand',
      acts: [at(0, cut(APART)), at(2500, heal(APART))],
      plays: ms(5500),
    },
    {
      say: 'emptySeats',
      holds: [
        ['oversold', 'is', 0],
        ['mumbai.answered', '<=', 99],
        ['delhi.answered', '<=', 99],
        ['bengaluru-1.shows', 'is', 30],
      ],
    },
    {
      say: 'afterwards',
      holds: [
        ['oversold', 'is', 0],
        ['bengaluru-1.shows', 'is', 30],
        ['agree', 'is', true],
      ],
    },
  ],
};

const NORTH = ['dadar-andheri'];
const kabirLooks = lessonRead('kabir', 'expected');

export const boards: Lesson = {
  version: 1,
  id: 'boards',
  run: { scenario: 'trains', settings: strategy('wait'), seed: SEED },
  starts: ms(5000),
  steps: [
    {
      say: 'line',
      mechanism: null,
      gate: 'hand',
      acts: [at(0, cut(NORTH)), at(600, kabirLooks)],
      plays: ms(7000),
    },
    { say: 'waits', holds: [['borivali.shows', 'is', null]], figure: NEWEST },
    {
      say: 'guesses',
      run: { settings: strategy('guess') },
      holds: [
        ['borivali.missed', '>=', 1],
        ['stale', '>=', 1],
      ],
      figure: NEWEST,
    },
    {
      say: 'controlOff',
      again: true,
      run: { settings: strategy('wait') },
      gate: 'hand',
      acts: [at(0, cut(['mumbai-central-dadar']))],
      plays: ms(7000),
      figure: NEWEST,
      bet: {
        ask: 'whatAtDadar',
        options: [
          { say: 'rightTime', if: [['dadar.missed', 'is', 0]], reply: 'lastNews' },
          { say: 'lastBefore', if: [['dadar.missed', '>=', 1]], why: 'lastNews' },
          { say: 'pleaseWait', if: [['dadar.shows', 'is', null]], reply: 'threeOfFive' },
        ],
      },
    },
    {
      say: 'withAge',
      mechanism: {
        view: 'lanes',
        id: 'lesson',
        by: 'time',
        from: ms(5000),
        lanes: ['borivali', 'andheri'].map((site) => ({ id: site, site })),
      },
      again: true,
      starts: ms(25_000),
      run: { interventions: [{ kind: 'cut', at: ms(5000), fibres: NORTH }] },
      exercise: {
        goal: [
          ['oldestMs', '<=', 10_000],
          ['borivali.answered', '>=', 33],
        ],
        may: [],
        hint: 'between',
        solution: { settings: strategy('say-how-old') },
        notes: [{ if: [['borivali.answered', '>=', 33]], say: 'thenWaits' }],
        misses: [
          { if: [['oldestMs', '>=', 10_001]], say: 'tooOld' },
          { if: [['borivali.answered', '<=', 32]], say: 'tooSilent' },
        ],
        space: [{ say: 'aBoard', path: 'strategy', values: ['wait', 'guess', 'say-how-old'] }],
      },
    },
    {
      say: 'afterwards',
      again: true,
      starts: ms(11_000),
      mechanism: null,
      run: { settings: strategy('say-how-old') },
      holds: [
        ['borivali.shows', '>=', 0],
        ['stale', '>=', 1],
      ],
    },
    { say: 'window' },
  ],
};
