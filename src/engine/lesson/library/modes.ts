import { ms } from '../../scenario/common.ts';
import type { Lesson } from '../types.ts';
import {
  ISLAND,
  STARTS,
  at,
  lessonRead,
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
const LAST_WRITE = { kind: 'writes', say: 'lastWrite' } as const;

export const refuseLesson: Lesson = {
  version: 1,
  id: 'refuse',
  run: inMumbai('cp'),
  starts: STARTS,
  steps: [
    {
      say: 'five',
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 100))],
      plays: ms(200),
      holds: [paid('asha')],
    },
    { say: 'agreed', holds: [paid('asha')] },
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
          { say: 'nobody', if: [unanswered('asha'), unanswered('ravi')], reply: 'aSide' },
          { say: 'ashaOnly', if: [paid('asha'), unanswered('ravi')], why: 'aSide' },
          { say: 'both', if: [paid('asha'), paid('ravi')], reply: 'twoYeses' },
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
        offers: [cut(ISLAND), cut(ANDHERI), cut(NAVI)],
      },
    },
    { say: 'afterwards' },
  ],
};

const FIVE_HUNDRED = { path: 'services.main.initial.wallet', value: 500 };
const LOSES = ['lost', '>=', 1] as const;
const shows = (rupees: number) =>
  [
    ['agree', 'is', true],
    ['bkc.shows', 'is', rupees],
  ] as const;

export const alwaysLesson: Lesson = {
  version: 1,
  id: 'always',
  run: inMumbai('ap', FIVE_HUNDRED),
  starts: STARTS,
  steps: [
    { say: 'otherRule', gate: 'hand', acts: [at(0, cut(ISLAND))], plays: ms(500) },
    {
      say: 'bothPay',
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 400)), at(50, lessonPayment('ravi', 300))],
      plays: ms(200),
    },
    {
      say: 'bothPaid',
      holds: [paid('asha'), paid('ravi')],
      figure: { kind: 'writes', say: 'splitBrain' },
    },
    {
      say: 'repaired',
      gate: 'hand',
      acts: [at(0, heal(ISLAND))],
      plays: ms(3000),
      figure: LAST_WRITE,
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
      again: true,
      exercise: {
        goal: [LOSES],
        may: ['cut', 'heal', 'asha', 'ravi'],
        hint: 'cutPayRepair',
        offers: [cut(ISLAND)],
      },
    },
    {
      say: 'withoutCut',
      again: true,
      exercise: {
        goal: [LOSES],
        may: ['asha', 'ravi'],
        hint: 'quickly',
        notes: [{ if: [LOSES], say: 'inTransit' }],
      },
    },
    {
      say: 'earlierWins',
      again: true,
      acts: [at(0, cut(ISLAND))],
      plays: ms(300),
      exercise: {
        goal: [['lostToClock', '>=', 1]],
        may: ['cut', 'heal', 'skew', 'asha', 'ravi'],
        hint: 'clockAhead',
        notes: [{ if: [['lostToClock', '>=', 1]], say: 'lookedNewer' }],
        offers: [{ kind: 'skew', host: 'nariman-point', offset: ms(120_000) }],
      },
    },
    { say: 'afterwards' },
  ],
};

const cutAfter = (millis: number) => [
  at(0, lessonPayment('asha', 200)),
  at(millis, cut(ISLAND)),
  at(1200, lessonRead('ravi')),
];
const PENDING = ['asha.says', 'is', 'unknown'] as const;

export const pendingLesson: Lesson = {
  version: 1,
  id: 'pending',
  run: inMumbai('cp'),
  starts: STARTS,
  steps: [
    {
      say: 'tap',
      // The payment is due just before the cut, so the fault's window would leave it out.
      shown: { service: 'main', key: 'wallet', window: { since: 0 } },
      gate: 'hand',
      acts: cutAfter(15),
      plays: ms(1500),
    },
    { say: 'notTaken', holds: [PENDING, ['ravi.sees', 'is', 600]] },
    {
      say: 'later',
      again: true,
      gate: 'hand',
      acts: cutAfter(40),
      plays: ms(1500),
      holds: [PENDING],
      figure: { kind: 'paths', say: 'twoRuns', runs: ['early', 'late'] },
      bet: {
        ask: 'whatDoesRaviSee',
        options: [
          { say: 'rs600', if: [['ravi.sees', 'is', 600]], reply: 'notFailed' },
          { say: 'rs400', if: [['ravi.sees', 'is', 400]], reply: 'notPaid', why: 'notFailed' },
          { say: 'nothing', if: [['ravi.sees', 'is', null]], reply: 'threeDecide' },
        ],
      },
    },
    {
      say: 'twice',
      again: true,
      exercise: {
        goal: [
          ['asha.taken', 'is', 400],
          ['asha.told', 'is', 200],
        ],
        may: ['asha', 'ravi', 'cut', 'heal'],
        hint: 'again',
        notes: [
          { if: [PENDING, ['asha.taken', 'is', 0]], say: 'tooEarly' },
          { if: [PENDING, ['asha.taken', 'is', 200], ['asha.told', 'is', 0]], say: 'justRight' },
          { if: [paid('asha'), ['asha.taken', 'is', 'asha.told']], say: 'tooLate' },
        ],
        offers: [cut(ISLAND)],
      },
    },
    { say: 'afterwards' },
  ],
};

/** The opening as a classroom lesson, with a prediction question before each key event. */
export const introLesson: Lesson = {
  version: 1,
  id: 'story',
  run: inMumbai('cp', FIVE_HUNDRED),
  starts: STARTS,
  steps: [
    { say: 'wallet' },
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
        ],
      },
    },
    {
      say: 'otherRule',
      run: { mode: DOUBLE_SPEND.secondMode },
      holds: [paid('asha'), paid('ravi')],
    },
    {
      say: 'repaired',
      gate: 'hand',
      acts: [at(0, heal(DOUBLE_SPEND.cutFibres))],
      plays: ms(3000),
      figure: LAST_WRITE,
      bet: {
        ask: 'whatIsLeft',
        options: [
          { say: 'minus200', if: shows(-200), reply: 'receipt' },
          { say: 'rs100', if: shows(100), reply: 'receipt' },
          { say: 'rs200', if: shows(200), why: 'receipt' },
        ],
      },
    },
    { say: 'afterwards' },
  ],
};
