import { ms } from '../../engine/scenario/common.ts';
import type { Lesson, LessonStep } from '../../engine/lesson/types.ts';
import {
  ISLAND,
  STARTS,
  replayed,
  at,
  lessonRead,
  cut,
  heal,
  inMumbai,
  paid,
  lessonPayment,
  unanswered,
} from './builders.ts';

const cutAfter = (millis: number) => [
  at(0, lessonPayment('asha', 200)),
  at(millis, cut(ISLAND)),
  at(1200, lessonRead('ravi')),
];
const PENDING = ['asha.says', 'is', 'unknown'] as const;

const PAYS_TWICE = {
  acts: [
    at(0, lessonPayment('asha', 200)),
    at(40, cut(ISLAND)),
    at(1500, heal(ISLAND)),
    at(3000, lessonPayment('asha', 200)),
  ],
  plays: ms(3500),
};
const DEBITED_TWICE = [
  ['asha.taken', 'is', 400],
  ['asha.told', 'is', 200],
] as const;

const DEBITED_ONCE = [
  ['asha.taken', 'is', 200],
  ['asha.told', 'is', 0],
] as const;
const PAID_ONCE = [
  ['asha.taken', 'is', 200],
  ['asha.told', 'is', 200],
] as const;

/** Asha taps once. Her phone sends the payment again by itself, after the repair. */
const REPLY_LOST = { acts: PAYS_TWICE.acts.slice(0, -1), plays: ms(4000) };
const phoneRetries = (id: 'new' | 'same'): LessonStep => ({
  ...REPLY_LOST,
  again: true,
  gate: 'hand',
  // The cut has been watched in slow motion already, and the point is in the figure that follows.
  speed: 1,
  run: {
    settings: [
      { path: 'services.main.retry.id', value: id },
      { path: 'services.main.retry.backoff', value: [ms(2000)] },
    ],
    interventions: [],
  },
});

const BOTH_RETRIES = { kind: 'tries', say: 'withSameId', runs: ['newIdRun', 'sameIdRun'] } as const;

export const pendingLesson: Lesson = {
  version: 1,
  id: 'pending',
  run: inMumbai('cp'),
  starts: STARTS,
  steps: [
    {
      say: 'tap',
      mechanism: null,
      // The payment is due just before the cut, so the fault's window would leave it out.
      shown: { service: 'main', key: 'wallet', window: { since: 0 } },
      gate: 'hand',
      acts: cutAfter(15),
      plays: ms(1500),
    },
    {
      say: 'notTaken',
      holds: [PENDING, ['ravi.sees', 'is', 600]],
      figure: { kind: 'tries', say: 'oneTap' },
    },
    {
      say: 'later',
      again: true,
      gate: 'hand',
      acts: cutAfter(40),
      plays: ms(1500),
      holds: [PENDING],
      figure: { kind: 'tries', say: 'twoRuns', runs: ['early', 'late'] },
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
        goal: DEBITED_TWICE,
        may: ['asha', 'ravi', 'cut', 'heal'],
        hint: 'again',
        solution: PAYS_TWICE,
        notes: [{ if: [paid('asha'), ...DEBITED_TWICE], say: 'debitedTwice' }],
        misses: [
          { if: [['ravi.taken', '>=', 1]], say: 'raviPaid', ends: true },
          { if: [['asha.says', 'is', null]], say: 'payFirst', ends: true },
          { if: [unanswered('asha'), ['asha.taken', 'is', 0]], say: 'tooEarly', ends: true },
          { if: [paid('asha'), ['asha.taken', 'is', 'asha.told']], say: 'tooLate', ends: true },
          { if: [PENDING, ...DEBITED_ONCE], say: 'justRight' },
          { if: [['asha.says', 'is', 'failed'], ...DEBITED_ONCE], say: 'retryRefused' },
          { if: [['asha.taken', '>=', 'asha.told']], say: 'otherSums', ends: true },
        ],
        pauses: [
          { client: 'asha', after: ms(10), say: 'onItsWay' },
          { client: 'asha', after: ms(40), say: 'atLeader' },
        ],
        offers: [cut(ISLAND), lessonPayment('asha', 200), lessonPayment('ravi', 200)],
      },
    },
    {
      say: 'afterwards',
      ...replayed(PAYS_TWICE),
      holds: DEBITED_TWICE,
      figure: { kind: 'tries', say: 'twoTaps' },
    },
    {
      say: 'newId',
      result: 'newIdPaid',
      ...phoneRetries('new'),
      holds: DEBITED_TWICE,
      figure: { kind: 'tries', say: 'withNewId' },
    },
    {
      say: 'sameId',
      result: 'sameIdPaid',
      ...phoneRetries('same'),
      holds: PAID_ONCE,
      figure: BOTH_RETRIES,
    },
    {
      say: 'idempotent',
      ...replayed(REPLY_LOST),
      holds: PAID_ONCE,
      comparesWith: 5,
      figure: BOTH_RETRIES,
    },
  ],
};
