/** The lesson on payments that time out with an unknown outcome, and on retrying them safely. */

import { ms } from '../../../engine/scenario/common.ts';
import type { Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import {
  ISLAND_FIBRES,
  LESSON_START_TIME,
  interventionAfterMs,
  lessonRead,
  cutFibres,
  healFibres,
  mumbaiLessonRun,
  lastWriteSucceeded,
  lessonPayment,
  lastWriteFailedOrUnknown,
} from '../../../formats/lesson/builders.ts';
import { finishedRunStep } from './replayed.ts';

const cutAfter = (millis: number) => [
  interventionAfterMs(0, lessonPayment('asha', 200)),
  interventionAfterMs(millis, cutFibres(ISLAND_FIBRES)),
  interventionAfterMs(1200, lessonRead('ravi')),
];
const PENDING = ['asha.outcome', 'is', 'unknown'] as const;

const PAYS_TWICE = {
  interventions: [
    interventionAfterMs(0, lessonPayment('asha', 200)),
    interventionAfterMs(40, cutFibres(ISLAND_FIBRES)),
    interventionAfterMs(1500, healFibres(ISLAND_FIBRES)),
    interventionAfterMs(3000, lessonPayment('asha', 200)),
  ],
  duration: ms(3500),
};
const DEBITED_TWICE = [
  ['asha.debited', 'is', 400],
  ['asha.confirmed', 'is', 200],
] as const;

const DEBITED_ONCE = [
  ['asha.debited', 'is', 200],
  ['asha.confirmed', 'is', 0],
] as const;
const PAID_ONCE = [
  ['asha.debited', 'is', 200],
  ['asha.confirmed', 'is', 200],
] as const;

/**
 * A run in which Asha pays once and the reply is lost. Her phone retries the payment automatically
 * after the partition heals.
 */
const REPLY_LOST = { interventions: PAYS_TWICE.interventions.slice(0, -1), duration: ms(4000) };
const phoneRetries = (id: 'new' | 'same'): LessonStep => ({
  ...REPLY_LOST,
  restart: true,
  gate: 'press',
  // Play at normal speed. The learner has already seen this partition in slow motion, and the
  // figure after the step explains the result.
  speed: 1,
  run: {
    settings: [
      { path: 'services.main.retry.id', value: id },
      { path: 'services.main.retry.backoff', value: [ms(2000)] },
    ],
    interventions: [],
  },
});

const BOTH_RETRIES = {
  kind: 'tries',
  title: 'withSameId',
  runs: ['newIdRun', 'sameIdRun'],
} as const;

export const pendingPaymentLesson: Lesson = {
  version: 1,
  id: 'pending',
  run: mumbaiLessonRun('cp'),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'tap',
      mechanism: null,
      // Measure from time 0, so that the statistics include the payment. By default they count only
      // requests made during the fault, and the payment starts just before the fault.
      shown: { service: 'main', key: 'wallet', window: { since: 0 } },
      gate: 'press',
      interventions: cutAfter(15),
      duration: ms(1500),
    },
    {
      caption: 'notTaken',
      assertions: [PENDING, ['ravi.lastRead', 'is', 600]],
      figure: { kind: 'tries', title: 'oneTap' },
    },
    {
      caption: 'later',
      restart: true,
      gate: 'press',
      interventions: cutAfter(40),
      duration: ms(1500),
      assertions: [PENDING],
      figure: { kind: 'tries', title: 'twoRuns', runs: ['early', 'late'] },
      bet: {
        question: 'whatDoesRaviSee',
        options: [
          { label: 'rs600', if: [['ravi.lastRead', 'is', 600]], feedback: 'notFailed' },
          {
            label: 'rs400',
            if: [['ravi.lastRead', 'is', 400]],
            feedback: 'notPaid',
            explanation: 'notFailed',
          },
          { label: 'nothing', if: [['ravi.lastRead', 'is', null]], feedback: 'threeDecide' },
        ],
      },
    },
    {
      caption: 'twice',
      restart: true,
      exercise: {
        goal: DEBITED_TWICE,
        allowed: ['asha', 'ravi', 'cut', 'heal'],
        hint: 'again',
        solution: PAYS_TWICE,
        notes: [{ if: [lastWriteSucceeded('asha'), ...DEBITED_TWICE], caption: 'debitedTwice' }],
        misses: [
          { if: [['ravi.debited', '>=', 1]], caption: 'raviPaid', ends: true },
          { if: [['asha.outcome', 'is', null]], caption: 'payFirst', ends: true },
          {
            if: [lastWriteFailedOrUnknown('asha'), ['asha.debited', 'is', 0]],
            caption: 'tooEarly',
            ends: true,
          },
          {
            if: [lastWriteSucceeded('asha'), ['asha.debited', 'is', 'asha.confirmed']],
            caption: 'tooLate',
            ends: true,
          },
          { if: [PENDING, ...DEBITED_ONCE], caption: 'justRight' },
          { if: [['asha.outcome', 'is', 'failed'], ...DEBITED_ONCE], caption: 'retryRefused' },
          { if: [['asha.debited', '>=', 'asha.confirmed']], caption: 'otherSums', ends: true },
        ],
        pauses: [
          { client: 'asha', after: ms(10), caption: 'onItsWay' },
          { client: 'asha', after: ms(40), caption: 'atLeader' },
        ],
        buttons: [cutFibres(ISLAND_FIBRES), lessonPayment('asha', 200), lessonPayment('ravi', 200)],
      },
    },
    {
      caption: 'afterwards',
      ...finishedRunStep(PAYS_TWICE),
      assertions: DEBITED_TWICE,
      figure: { kind: 'tries', title: 'twoTaps' },
    },
    {
      caption: 'newId',
      result: 'newIdPaid',
      ...phoneRetries('new'),
      assertions: DEBITED_TWICE,
      figure: { kind: 'tries', title: 'withNewId' },
    },
    {
      caption: 'sameId',
      result: 'sameIdPaid',
      ...phoneRetries('same'),
      assertions: PAID_ONCE,
      figure: BOTH_RETRIES,
    },
    {
      caption: 'idempotent',
      ...finishedRunStep(REPLY_LOST),
      assertions: PAID_ONCE,
      comparesWith: 5,
      figure: BOTH_RETRIES,
    },
  ],
};
