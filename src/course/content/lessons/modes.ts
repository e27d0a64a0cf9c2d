/**
 * The lessons on the two choices during a partition: refusing requests (CP) and always answering
 * (AP).
 */

import { ms } from '../../../engine/scenario/common.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  ISLAND_FIBRES,
  LANES_VIEW,
  LESSON_START_TIME,
  VALUES_VIEW,
  interventionAfterMs,
  cutFibres,
  healFibres,
  mumbaiLessonRun,
  lastWriteSucceeded,
  lessonPayment,
  lastWriteFailedOrUnknown,
} from '../../../formats/lesson/builders.ts';
import { finishedRunStep } from './replayed.ts';
import { DOUBLE_SPEND } from '../../../playground/opening/double-spend.ts';

const ANDHERI = ['western-line', 'airoli'];
const NAVI = ['harbour', 'sion-panvel-bridge', 'airoli'];

const REACH = { kind: 'reach', title: 'reach' } as const;

const THREE_SIDES = {
  interventions: [
    interventionAfterMs(0, cutFibres(ISLAND_FIBRES)),
    interventionAfterMs(500, cutFibres(ANDHERI)),
    interventionAfterMs(1700, lessonPayment('asha', 100)),
    interventionAfterMs(1800, lessonPayment('ravi', 300)),
  ],
  duration: ms(2100),
};

export const refuseRequestsLesson: Lesson = {
  version: 1,
  id: 'refuse',
  run: mumbaiLessonRun('cp'),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'five',
      mechanism: null,
      gate: 'press',
      interventions: [interventionAfterMs(0, lessonPayment('asha', 100))],
      duration: ms(200),
      assertions: [lastWriteSucceeded('asha')],
    },
    { caption: 'agreed', assertions: [lastWriteSucceeded('asha')], figure: REACH },
    {
      caption: 'cutOff',
      interventions: [interventionAfterMs(0, cutFibres(ANDHERI))],
      duration: ms(1200),
      assertions: [['largestSide', 'is', 4]],
    },
    {
      caption: 'bothTry',
      interventions: [
        interventionAfterMs(0, lessonPayment('ravi', 300)),
        interventionAfterMs(100, lessonPayment('asha', 100)),
      ],
      duration: ms(400),
      figure: REACH,
      bet: {
        question: 'whoIsPaid',
        options: [
          {
            label: 'ashaOnly',
            if: [lastWriteSucceeded('asha'), lastWriteFailedOrUnknown('ravi')],
            explanation: 'aSide',
          },
          {
            label: 'both',
            if: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
            feedback: 'twoYeses',
          },
          {
            label: 'nobody',
            if: [lastWriteFailedOrUnknown('asha'), lastWriteFailedOrUnknown('ravi')],
            feedback: 'aSide',
          },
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
        buttons: [cutFibres(ISLAND_FIBRES), cutFibres(ANDHERI), cutFibres(NAVI)],
      },
    },
    {
      caption: 'afterwards',
      ...finishedRunStep(THREE_SIDES),
      assertions: [
        ['largestSide', '<=', 2],
        lastWriteFailedOrUnknown('asha'),
        lastWriteFailedOrUnknown('ravi'),
      ],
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
  interventionAfterMs(500, lessonPayment('asha', 400)),
  interventionAfterMs(900, lessonPayment('ravi', 300)),
  interventionAfterMs(1500, healFibres(ISLAND_FIBRES)),
];
const BOTH_PAY = [lessonPayment('asha', 400), lessonPayment('ravi', 300)];
const LOST_PAYMENT = {
  interventions: [interventionAfterMs(0, cutFibres(ISLAND_FIBRES)), ...PAY_AND_REPAIR],
  duration: ms(4500),
};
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

export const alwaysAnswerLesson: Lesson = {
  version: 1,
  id: 'always',
  run: mumbaiLessonRun('ap', FIVE_HUNDRED),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'otherRule',
      mechanism: null,
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(ISLAND_FIBRES))],
      duration: ms(500),
    },
    {
      caption: 'bothPay',
      mechanism: VALUES_VIEW,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 400)),
        interventionAfterMs(50, lessonPayment('ravi', 300)),
      ],
      duration: ms(200),
    },
    {
      caption: 'bothPaid',
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
    },
    {
      caption: 'repaired',
      gate: 'press',
      interventions: [interventionAfterMs(0, healFibres(ISLAND_FIBRES))],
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
        buttons: [cutFibres(ISLAND_FIBRES), ...BOTH_PAY],
      },
    },
    {
      caption: 'withoutCut',
      mechanism: LANES_VIEW,
      restart: true,
      exercise: {
        goal: [LOSES],
        allowed: ['asha', 'ravi'],
        hint: 'quickly',
        solution: {
          interventions: [
            interventionAfterMs(0, lessonPayment('asha', 400)),
            interventionAfterMs(10, lessonPayment('ravi', 300)),
          ],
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
      mechanism: VALUES_VIEW,
      restart: true,
      interventions: [interventionAfterMs(0, cutFibres(ISLAND_FIBRES))],
      duration: ms(300),
      exercise: {
        goal: [['lostToClock', '>=', 1]],
        allowed: ['cut', 'heal', 'skew', 'asha', 'ravi'],
        hint: 'clockAhead',
        solution: {
          interventions: [interventionAfterMs(0, CLOCK_AHEAD), ...PAY_AND_REPAIR],
          duration: ms(4500),
        },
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
      ...finishedRunStep(LOST_PAYMENT),
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi'), LOSES],
    },
  ],
};

/**
 * The app's first-visit introduction as a classroom lesson, with a prediction question before each
 * key event.
 */
export const introLesson: Lesson = {
  version: 1,
  id: 'story',
  run: mumbaiLessonRun('cp', FIVE_HUNDRED),
  startsAt: LESSON_START_TIME,
  steps: [
    { caption: 'wallet', mechanism: null },
    {
      caption: 'southOff',
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(DOUBLE_SPEND.cutFibres))],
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
      interventions: [
        interventionAfterMs(0, DOUBLE_SPEND.minorityPays),
        interventionAfterMs(100, DOUBLE_SPEND.majorityPays),
      ],
      duration: ms(400),
      figure: REACH,
      bet: {
        question: 'isPaid',
        options: [
          { label: 'yes', if: [lastWriteSucceeded('asha')], feedback: 'notGuessed' },
          { label: 'no', if: [DOUBLE_SPEND.minorityRefused], explanation: 'notGuessed' },
          { label: 'pending', if: [['asha.outcome', 'is', 'unknown']], feedback: 'notGuessed' },
        ],
      },
    },
    {
      caption: 'otherRule',
      mechanism: VALUES_VIEW,
      run: { mode: DOUBLE_SPEND.secondMode },
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
    },
    {
      caption: 'repaired',
      gate: 'press',
      interventions: [interventionAfterMs(0, healFibres(DOUBLE_SPEND.cutFibres))],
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
    {
      caption: 'afterwards',
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi'), LOSES],
    },
  ],
};
