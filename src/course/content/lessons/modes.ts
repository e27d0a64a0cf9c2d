/**
 * The lessons on the two choices during a partition: refusing requests (CP) and always answering
 * (AP).
 */

import { ms } from '../../../engine/scenario/common.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  ISLAND,
  LANES,
  STARTS,
  VALUES,
  at,
  cut,
  heal,
  inMumbai,
  paid,
  lessonPayment,
  unanswered,
} from '../../../formats/lesson/builders.ts';
import { replayed } from './replayed.ts';
import { DOUBLE_SPEND } from '../../../playground/opening/double-spend.ts';

const ANDHERI = ['western-line', 'airoli'];
const NAVI = ['harbour', 'sion-panvel-bridge', 'airoli'];

const REACH = { kind: 'reach', title: 'reach' } as const;

const THREE_SIDES = {
  interventions: [
    at(0, cut(ISLAND)),
    at(500, cut(ANDHERI)),
    at(1700, lessonPayment('asha', 100)),
    at(1800, lessonPayment('ravi', 300)),
  ],
  duration: ms(2100),
};

export const refuseLesson: Lesson = {
  version: 1,
  id: 'refuse',
  run: inMumbai('cp'),
  startsAt: STARTS,
  steps: [
    {
      caption: 'five',
      mechanism: null,
      gate: 'press',
      interventions: [at(0, lessonPayment('asha', 100))],
      duration: ms(200),
      assertions: [paid('asha')],
    },
    { caption: 'agreed', assertions: [paid('asha')], figure: REACH },
    {
      caption: 'cutOff',
      interventions: [at(0, cut(ANDHERI))],
      duration: ms(1200),
      assertions: [['largestSide', 'is', 4]],
    },
    {
      caption: 'bothTry',
      interventions: [at(0, lessonPayment('ravi', 300)), at(100, lessonPayment('asha', 100))],
      duration: ms(400),
      figure: REACH,
      bet: {
        question: 'whoIsPaid',
        options: [
          { label: 'ashaOnly', if: [paid('asha'), unanswered('ravi')], explanation: 'aSide' },
          { label: 'both', if: [paid('asha'), paid('ravi')], feedback: 'twoYeses' },
          { label: 'nobody', if: [unanswered('asha'), unanswered('ravi')], feedback: 'aSide' },
        ],
      },
    },
    {
      caption: 'noSide',
      restart: true,
      exercise: {
        goal: [['largestSide', '<=', 2]],
        allowed: ['cut', 'heal', 'asha', 'ravi'],
        hint: 'twoCuts',
        solution: THREE_SIDES,
        notes: [{ if: [['largestSide', '<=', 2]], caption: 'noMajority' }],
        misses: [{ if: [['largestSide', '>=', 3]], caption: 'stillMajority' }],
        buttons: [cut(ISLAND), cut(ANDHERI), cut(NAVI)],
      },
    },
    {
      caption: 'afterwards',
      ...replayed(THREE_SIDES),
      assertions: [['largestSide', '<=', 2], unanswered('asha'), unanswered('ravi')],
      figure: REACH,
    },
  ],
};

const FIVE_HUNDRED = { path: 'services.main.initial.wallet', value: 500 };
const LOSES = ['lost', '>=', 1] as const;
const shows = (rupees: number) =>
  [
    ['agree', 'is', true],
    ['bkc.value', 'is', rupees],
  ] as const;

const PAY_AND_REPAIR = [
  at(500, lessonPayment('asha', 400)),
  at(900, lessonPayment('ravi', 300)),
  at(1500, heal(ISLAND)),
];
const BOTH_PAY = [lessonPayment('asha', 400), lessonPayment('ravi', 300)];
const LOST_PAYMENT = { interventions: [at(0, cut(ISLAND)), ...PAY_AND_REPAIR], duration: ms(4500) };
const CLOCK_AHEAD = { kind: 'skew', host: 'nariman-point', offset: ms(120_000) } as const;

const ONE_PAID = ['paid', 'is', 1] as const;
const HEARD = { caption: 'heard', ends: true } as const;
const NO_CONFLICT = [
  { ...HEARD, if: [ONE_PAID, ['nariman-point.value', 'is', 'andheri.value']] },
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
  startsAt: STARTS,
  steps: [
    {
      caption: 'otherRule',
      mechanism: null,
      gate: 'press',
      interventions: [at(0, cut(ISLAND))],
      duration: ms(500),
    },
    {
      caption: 'bothPay',
      mechanism: VALUES,
      gate: 'press',
      interventions: [at(0, lessonPayment('asha', 400)), at(50, lessonPayment('ravi', 300))],
      duration: ms(200),
    },
    {
      caption: 'bothPaid',
      assertions: [paid('asha'), paid('ravi')],
    },
    {
      caption: 'repaired',
      gate: 'press',
      interventions: [at(0, heal(ISLAND))],
      duration: ms(3000),
      bet: {
        question: 'whatIsLeft',
        options: [
          { label: 'minus200', if: shows(-200), feedback: 'noList' },
          { label: 'rs100', if: shows(100), feedback: 'noFirst' },
          { label: 'rs200', if: shows(200), explanation: 'newest' },
          { label: 'error', if: [['agree', 'is', false]], feedback: 'silently' },
        ],
      },
    },
    {
      caption: 'loseOne',
      mechanism: null,
      restart: true,
      exercise: {
        goal: [LOSES],
        allowed: ['cut', 'heal', 'asha', 'ravi'],
        hint: 'cutPayRepair',
        solution: LOST_PAYMENT,
        notes: [{ if: [LOSES], caption: 'overwritten' }],
        misses: [
          ...NO_CONFLICT,
          { if: [ONE_PAID], caption: 'onlyOne' },
          {
            if: [
              ['paid', '>=', 2],
              ['largestSide', '<=', 4],
            ],
            caption: 'notMet',
          },
        ],
        buttons: [cut(ISLAND), ...BOTH_PAY],
      },
    },
    {
      caption: 'withoutCut',
      mechanism: LANES,
      restart: true,
      exercise: {
        goal: [LOSES],
        allowed: ['asha', 'ravi'],
        hint: 'quickly',
        solution: {
          interventions: [at(0, lessonPayment('asha', 400)), at(10, lessonPayment('ravi', 300))],
          duration: ms(500),
        },
        notes: [{ if: [LOSES], caption: 'inTransit' }],
        misses: NO_CONFLICT,
        pauses: ['asha', 'ravi'].map((client) => ({ client, after: ms(10), caption: 'onItsWay' })),
        buttons: BOTH_PAY,
      },
    },
    {
      caption: 'earlierWins',
      mechanism: VALUES,
      restart: true,
      interventions: [at(0, cut(ISLAND))],
      duration: ms(300),
      exercise: {
        goal: [['lostToClock', '>=', 1]],
        allowed: ['cut', 'heal', 'skew', 'asha', 'ravi'],
        hint: 'clockAhead',
        solution: { interventions: [at(0, CLOCK_AHEAD), ...PAY_AND_REPAIR], duration: ms(4500) },
        notes: [{ if: [['lostToClock', '>=', 1]], caption: 'lookedNewer' }],
        misses: [
          { if: [LOSES], caption: 'laterWon', ends: true },
          ...NO_CONFLICT,
          {
            if: [
              ['paid', 'is', 0],
              ['largestSide', 'is', 5],
            ],
            caption: 'repairedEarly',
            ends: true,
          },
        ],
        buttons: [CLOCK_AHEAD, ...BOTH_PAY],
      },
    },
    {
      caption: 'afterwards',
      ...replayed(LOST_PAYMENT),
      assertions: [paid('asha'), paid('ravi'), LOSES],
    },
  ],
};

/**
 * The app's opening demo as a classroom lesson, with a prediction question before each key event.
 */
export const introLesson: Lesson = {
  version: 1,
  id: 'story',
  run: inMumbai('cp', FIVE_HUNDRED),
  startsAt: STARTS,
  steps: [
    { caption: 'wallet', mechanism: null },
    {
      caption: 'southOff',
      gate: 'press',
      interventions: [at(0, cut(DOUBLE_SPEND.cutFibres))],
      duration: ms(1200),
      bet: {
        question: 'whoCanPay',
        options: [
          { label: 'nobody', if: [['readableReplicas', 'is', 0]], feedback: 'threeGoOn' },
          { label: 'north', if: [['readableReplicas', 'is', 3]], explanation: 'threeGoOn' },
          { label: 'everybody', if: [['readableReplicas', 'is', 5]], feedback: 'twoCannot' },
        ],
      },
    },
    {
      caption: 'shePays',
      gate: 'press',
      interventions: [at(0, DOUBLE_SPEND.minorityPays), at(100, DOUBLE_SPEND.majorityPays)],
      duration: ms(400),
      figure: REACH,
      bet: {
        question: 'isPaid',
        options: [
          { label: 'yes', if: [paid('asha')], feedback: 'notGuessed' },
          { label: 'no', if: [DOUBLE_SPEND.minorityRefused], explanation: 'notGuessed' },
          { label: 'pending', if: [['asha.outcome', 'is', 'unknown']], feedback: 'notGuessed' },
        ],
      },
    },
    {
      caption: 'otherRule',
      mechanism: VALUES,
      run: { mode: DOUBLE_SPEND.secondMode },
      assertions: [paid('asha'), paid('ravi')],
    },
    {
      caption: 'repaired',
      gate: 'press',
      interventions: [at(0, heal(DOUBLE_SPEND.cutFibres))],
      duration: ms(3000),
      bet: {
        question: 'whatIsLeft',
        options: [
          { label: 'rs200', if: shows(200), explanation: 'receipt' },
          { label: 'rs100', if: shows(100), feedback: 'receipt' },
          { label: 'minus200', if: shows(-200), feedback: 'receipt' },
        ],
      },
    },
    { caption: 'afterwards', assertions: [paid('asha'), paid('ravi'), LOSES] },
  ],
};
