import { ms } from '../../engine/scenario/common.ts';
import type { Lesson } from '../../engine/lesson/types.ts';
import {
  ISLAND,
  LANES,
  STARTS,
  VALUES,
  replayed,
  at,
  cut,
  heal,
  inMumbai,
  paid,
  lessonPayment,
  unanswered,
} from './builders.ts';
import { DOUBLE_SPEND } from './double-spend.ts';

const ANDHERI = ['western-line', 'airoli'];
const NAVI = ['harbour', 'sion-panvel-bridge', 'airoli'];

const REACH = { kind: 'reach', say: 'reach' } as const;

const THREE_SIDES = {
  acts: [
    at(0, cut(ISLAND)),
    at(500, cut(ANDHERI)),
    at(1700, lessonPayment('asha', 100)),
    at(1800, lessonPayment('ravi', 300)),
  ],
  plays: ms(2100),
};

export const refuseLesson: Lesson = {
  version: 1,
  id: 'refuse',
  run: inMumbai('cp'),
  starts: STARTS,
  steps: [
    {
      say: 'five',
      mechanism: null,
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 100))],
      plays: ms(200),
      holds: [paid('asha')],
    },
    { say: 'agreed', holds: [paid('asha')], figure: REACH },
    {
      say: 'cutOff',
      acts: [at(0, cut(ANDHERI))],
      plays: ms(1200),
      holds: [['largestSide', 'is', 4]],
    },
    {
      say: 'bothTry',
      acts: [at(0, lessonPayment('ravi', 300)), at(100, lessonPayment('asha', 100))],
      plays: ms(400),
      figure: REACH,
      bet: {
        ask: 'whoIsPaid',
        options: [
          { say: 'ashaOnly', if: [paid('asha'), unanswered('ravi')], why: 'aSide' },
          { say: 'both', if: [paid('asha'), paid('ravi')], reply: 'twoYeses' },
          { say: 'nobody', if: [unanswered('asha'), unanswered('ravi')], reply: 'aSide' },
        ],
      },
    },
    {
      say: 'noSide',
      again: true,
      exercise: {
        goal: [['largestSide', '<=', 2]],
        may: ['cut', 'heal', 'asha', 'ravi'],
        hint: 'twoCuts',
        solution: THREE_SIDES,
        notes: [{ if: [['largestSide', '<=', 2]], say: 'noMajority' }],
        misses: [{ if: [['largestSide', '>=', 3]], say: 'stillMajority' }],
        offers: [cut(ISLAND), cut(ANDHERI), cut(NAVI)],
      },
    },
    {
      say: 'afterwards',
      ...replayed(THREE_SIDES),
      holds: [['largestSide', '<=', 2], unanswered('asha'), unanswered('ravi')],
      figure: REACH,
    },
  ],
};

const FIVE_HUNDRED = { path: 'services.main.initial.wallet', value: 500 };
const LOSES = ['lost', '>=', 1] as const;
const shows = (rupees: number) =>
  [
    ['agree', 'is', true],
    ['bkc.shows', 'is', rupees],
  ] as const;

const PAY_AND_REPAIR = [
  at(500, lessonPayment('asha', 400)),
  at(900, lessonPayment('ravi', 300)),
  at(1500, heal(ISLAND)),
];
const BOTH_PAY = [lessonPayment('asha', 400), lessonPayment('ravi', 300)];
const LOST_PAYMENT = { acts: [at(0, cut(ISLAND)), ...PAY_AND_REPAIR], plays: ms(4500) };
const CLOCK_AHEAD = { kind: 'skew', host: 'nariman-point', offset: ms(120_000) } as const;

const ONE_PAID = ['paid', 'is', 1] as const;
const HEARD = { say: 'heard', ends: true } as const;
const NO_CONFLICT = [
  { ...HEARD, if: [ONE_PAID, ['nariman-point.shows', 'is', 'andheri.shows']] },
  {
    ...HEARD,
    if: [
      ['paid', '>=', 2],
      ['largestSide', 'is', 5],
      ['agree', 'is', true],
    ],
  },
] as const;

export const alwaysLesson: Lesson = {
  version: 1,
  id: 'always',
  run: inMumbai('ap', FIVE_HUNDRED),
  starts: STARTS,
  steps: [
    {
      say: 'otherRule',
      mechanism: null,
      gate: 'hand',
      acts: [at(0, cut(ISLAND))],
      plays: ms(500),
    },
    {
      say: 'bothPay',
      mechanism: VALUES,
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 400)), at(50, lessonPayment('ravi', 300))],
      plays: ms(200),
    },
    {
      say: 'bothPaid',
      holds: [paid('asha'), paid('ravi')],
    },
    {
      say: 'repaired',
      gate: 'hand',
      acts: [at(0, heal(ISLAND))],
      plays: ms(3000),
      bet: {
        ask: 'whatIsLeft',
        options: [
          { say: 'minus200', if: shows(-200), reply: 'noList' },
          { say: 'rs100', if: shows(100), reply: 'noFirst' },
          { say: 'rs200', if: shows(200), why: 'newest' },
          { say: 'error', if: [['agree', 'is', false]], reply: 'silently' },
        ],
      },
    },
    {
      say: 'loseOne',
      mechanism: null,
      again: true,
      exercise: {
        goal: [LOSES],
        may: ['cut', 'heal', 'asha', 'ravi'],
        hint: 'cutPayRepair',
        solution: LOST_PAYMENT,
        notes: [{ if: [LOSES], say: 'overwritten' }],
        misses: [
          ...NO_CONFLICT,
          { if: [ONE_PAID], say: 'onlyOne' },
          {
            if: [
              ['paid', '>=', 2],
              ['largestSide', '<=', 4],
            ],
            say: 'notMet',
          },
        ],
        offers: [cut(ISLAND), ...BOTH_PAY],
      },
    },
    {
      say: 'withoutCut',
      mechanism: LANES,
      again: true,
      exercise: {
        goal: [LOSES],
        may: ['asha', 'ravi'],
        hint: 'quickly',
        solution: {
          acts: [at(0, lessonPayment('asha', 400)), at(10, lessonPayment('ravi', 300))],
          plays: ms(500),
        },
        notes: [{ if: [LOSES], say: 'inTransit' }],
        misses: NO_CONFLICT,
        pauses: ['asha', 'ravi'].map((client) => ({ client, after: ms(10), say: 'onItsWay' })),
        offers: BOTH_PAY,
      },
    },
    {
      say: 'earlierWins',
      mechanism: VALUES,
      again: true,
      acts: [at(0, cut(ISLAND))],
      plays: ms(300),
      exercise: {
        goal: [['lostToClock', '>=', 1]],
        may: ['cut', 'heal', 'skew', 'asha', 'ravi'],
        hint: 'clockAhead',
        solution: { acts: [at(0, CLOCK_AHEAD), ...PAY_AND_REPAIR], plays: ms(4500) },
        notes: [{ if: [['lostToClock', '>=', 1]], say: 'lookedNewer' }],
        misses: [
          { if: [LOSES], say: 'laterWon', ends: true },
          ...NO_CONFLICT,
          {
            if: [
              ['paid', 'is', 0],
              ['largestSide', 'is', 5],
            ],
            say: 'repairedEarly',
            ends: true,
          },
        ],
        offers: [CLOCK_AHEAD, ...BOTH_PAY],
      },
    },
    { say: 'afterwards', ...replayed(LOST_PAYMENT), holds: [paid('asha'), paid('ravi'), LOSES] },
  ],
};

/** The opening as a classroom lesson, with a prediction question before each key event. */
export const introLesson: Lesson = {
  version: 1,
  id: 'story',
  run: inMumbai('cp', FIVE_HUNDRED),
  starts: STARTS,
  steps: [
    { say: 'wallet', mechanism: null },
    {
      say: 'southOff',
      gate: 'hand',
      acts: [at(0, cut(DOUBLE_SPEND.cutFibres))],
      plays: ms(1200),
      bet: {
        ask: 'whoCanPay',
        options: [
          { say: 'nobody', if: [['deciding', 'is', 0]], reply: 'threeGoOn' },
          { say: 'north', if: [['deciding', 'is', 3]], why: 'threeGoOn' },
          { say: 'everybody', if: [['deciding', 'is', 5]], reply: 'twoCannot' },
        ],
      },
    },
    {
      say: 'shePays',
      gate: 'hand',
      acts: [at(0, DOUBLE_SPEND.minorityPays), at(100, DOUBLE_SPEND.majorityPays)],
      plays: ms(400),
      figure: REACH,
      bet: {
        ask: 'isPaid',
        options: [
          { say: 'yes', if: [paid('asha')], reply: 'notGuessed' },
          { say: 'no', if: [DOUBLE_SPEND.minorityRefused], why: 'notGuessed' },
          { say: 'pending', if: [['asha.says', 'is', 'unknown']], reply: 'notGuessed' },
        ],
      },
    },
    {
      say: 'otherRule',
      mechanism: VALUES,
      run: { mode: DOUBLE_SPEND.secondMode },
      holds: [paid('asha'), paid('ravi')],
    },
    {
      say: 'repaired',
      gate: 'hand',
      acts: [at(0, heal(DOUBLE_SPEND.cutFibres))],
      plays: ms(3000),
      bet: {
        ask: 'whatIsLeft',
        options: [
          { say: 'rs200', if: shows(200), why: 'receipt' },
          { say: 'rs100', if: shows(100), reply: 'receipt' },
          { say: 'minus200', if: shows(-200), reply: 'receipt' },
        ],
      },
    },
    { say: 'afterwards', holds: [paid('asha'), paid('ravi'), LOSES] },
  ],
};
