/**
 * The lessons on the latency cost of consistency (`sunny`), on quorum sizes (`quorum`), and on why
 * a quorum is not a lock (`lock`).
 */

import { ms } from '../../../engine/scenario/common.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  ISLAND_FIBRES,
  LANES_VIEW,
  LESSON_SEED,
  LESSON_START_TIME,
  interventionAfterMs,
  lessonRead,
  cutFibres,
  mumbaiLessonRun,
  lastWriteSucceeded,
  lessonPayment,
  lastWriteFailedOrUnknown,
} from '../../../formats/lesson/builders.ts';
import { finishedRunStep } from './replayed.ts';

const LINEARIZABLE = ['violations', 'is', 0] as const;

const LATENCY = { kind: 'latency', title: 'latency', runs: ['ap', 'cp'] } as const;

/**
 * Settings for the background clients. The clients stop early, so that the followers have caught up
 * with the leader when the step ends.
 */
const CUSTOMERS = [
  { path: 'crowd.size', value: 12 },
  { path: 'crowd.end', value: ms(6500) },
];

const INDIA = 'india-five-cities';

export const latencyCostLesson: Lesson = {
  version: 1,
  id: 'sunny',
  run: { scenario: INDIA, mode: 'ap', settings: CUSTOMERS, seed: LESSON_SEED },
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'noCut',
      mechanism: null,
      shown: { service: 'main', key: 'family-1' },
      duration: ms(6000),
    },
    { caption: 'atOnce', assertions: [['write.p50Ms', '<=', 9]] },
    {
      caption: 'asksFirst',
      restart: true,
      run: { mode: 'cp' },
      duration: ms(6000),
      assertions: [['agree', 'is', true]],
      figure: LATENCY,
      bet: {
        question: 'howLong',
        options: [
          { label: 'asBefore', if: [['write.p50Ms', '<=', 9]], feedback: 'thereAndBack' },
          {
            label: 'oneJourney',
            if: [
              ['write.p50Ms', '>=', 10],
              ['write.p50Ms', '<=', 50],
            ],
            feedback: 'twoJourneys',
          },
          { label: 'more', if: [['write.p50Ms', '>=', 51]], explanation: 'twoJourneys' },
        ],
      },
    },
    { caption: 'price', assertions: [['extraWriteMs', '>=', 1]] },
    {
      caption: 'otherPrice',
      assertions: [['before.violations', '>=', 1], ['before.lost', '>=', 1], LINEARIZABLE],
    },
    {
      caption: 'quicker',
      mechanism: LANES_VIEW,
      restart: true,
      // Do not change this exercise's scenario. The exercise can be set as homework, and the
      // answers that students have already saved are runs of the Mumbai scenario.
      run: { scenario: 'mumbai', settings: [] },
      shown: { service: 'main', key: 'wallet' },
      exercise: {
        goal: [lastWriteSucceeded('asha'), ['asha.waitedMs', '<=', 50]],
        allowed: ['asha', 'ravi', 'move'],
        hint: 'toTheLeader',
        notes: [
          { if: [lastWriteSucceeded('asha'), ['asha.waitedMs', '<=', 50]], caption: 'oneTrip' },
        ],
        misses: [
          { if: [['ravi.confirmed', '>=', 1]], caption: 'raviPaid', ends: true },
          {
            if: [lastWriteSucceeded('asha'), ['asha.waitedMs', '>=', 51]],
            caption: 'tooSlow',
            ends: true,
          },
          { if: [['asha.outcome', 'is', 'declined']], caption: 'spent', ends: true },
        ],
        solution: {
          interventions: [
            interventionAfterMs(0, { kind: 'move', client: 'asha', host: 'bkc' }),
            interventionAfterMs(300, lessonPayment('asha', 400)),
          ],
          duration: ms(600),
        },
        buttons: [
          ...['worli', 'bkc', 'vashi'].map(
            (host) => ({ kind: 'move', client: 'asha', host }) as const,
          ),
          lessonPayment('asha', 400),
        ],
      },
    },
    {
      caption: 'afterwards',
      ...finishedRunStep({ duration: ms(6000) }, { scenario: INDIA, settings: CUSTOMERS }),
      shown: { service: 'main', key: 'family-1' },
      comparesWith: 1,
      assertions: [['extraWriteMs', '>=', 1], LINEARIZABLE],
    },
  ],
};

const WRITE = 'services.main.write';
const READ = 'services.main.read';
const levels = (write: number, read: number) => [
  { path: WRITE, value: write },
  { path: READ, value: read },
];
const QUORUM_SIZES = [1, 2, 3, 4, 5];
const W_AND_R = [
  { label: 'w', path: WRITE, values: QUORUM_SIZES },
  { label: 'r', path: READ, values: QUORUM_SIZES },
];

const OUT_OF_REACH = { if: [lastWriteFailedOrUnknown('asha')], caption: 'outOfReach' };

export const quorumLesson: Lesson = {
  version: 1,
  id: 'quorum',
  run: mumbaiLessonRun('tunable', ...levels(3, 3)),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'wAndR',
      mechanism: null,
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(ISLAND_FIBRES))],
      duration: ms(1200),
    },
    {
      caption: 'threeAndThree',
      gate: 'press',
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 400)),
        interventionAfterMs(150, lessonPayment('ravi', 300)),
      ],
      duration: ms(400),
    },
    {
      caption: 'southRefused',
      assertions: [lastWriteFailedOrUnknown('asha'), lastWriteSucceeded('ravi')],
      figure: { kind: 'reach', title: 'reachThree' },
    },
    {
      caption: 'oneAndFive',
      restart: true,
      startsAt: ms(2200),
      run: {
        settings: levels(1, 5),
        interventions: [{ kind: 'cut', at: LESSON_START_TIME, fibres: ISLAND_FIBRES }],
      },
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 400)),
        interventionAfterMs(150, lessonPayment('ravi', 300)),
      ],
      duration: ms(400),
      figure: { kind: 'reach', title: 'reachFive' },
      bet: {
        question: 'whoCanPay',
        options: [
          {
            label: 'nobody',
            if: [lastWriteFailedOrUnknown('asha'), lastWriteFailedOrUnknown('ravi')],
            explanation: 'mostNotAll',
          },
          {
            label: 'north',
            if: [lastWriteFailedOrUnknown('asha'), lastWriteSucceeded('ravi')],
            feedback: 'mostNotAll',
          },
          {
            label: 'everybody',
            if: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
            feedback: 'readsFirst',
          },
        ],
      },
    },
    {
      caption: 'paySouth',
      exercise: {
        goal: [lastWriteSucceeded('asha')],
        allowed: [],
        hint: 'twoCopies',
        solution: { settings: levels(2, 2) },
        notes: [
          { if: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')], caption: 'overspent' },
        ],
        misses: [OUT_OF_REACH],
        settings: W_AND_R,
      },
    },
    {
      caption: 'andRight',
      run: { settings: levels(2, 2) },
      exercise: {
        goal: [lastWriteSucceeded('asha'), LINEARIZABLE],
        allowed: [],
        hint: 'tryAll',
        misses: [
          OUT_OF_REACH,
          { if: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')], caption: 'overspent' },
        ],
        settings: W_AND_R,
      },
    },
    {
      caption: 'afterwards',
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi'), ['agree', 'is', false]],
      figure: { kind: 'levels', title: 'everySetting' },
    },
  ],
};

const CONCURRENT_PAYMENTS = [
  interventionAfterMs(0, lessonPayment('asha', 400)),
  interventionAfterMs(0, lessonPayment('ravi', 300)),
];

/** Settings for Paxos (SERIAL). Client deadlines are raised, because the proposer that loses the race must retry. */
const SERIAL = [
  ...['read', 'write'].map((field) => ({ path: `services.main.${field}`, value: 'SERIAL' })),
  ...['asha', 'ravi'].map((id) => ({ path: `clients.${id}.deadline`, value: ms(2000) })),
];

export const quorumIsNotLockLesson: Lesson = {
  version: 1,
  id: 'lock',
  run: mumbaiLessonRun('tunable', ...levels(3, 3)),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'overlap',
      mechanism: null,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 100)),
        interventionAfterMs(120, lessonRead('ravi')),
      ],
      duration: ms(300),
      figure: { kind: 'quorums', title: 'inTurn' },
    },
    {
      caption: 'seesNewest',
      assertions: [['ravi.lastRead', 'is', 500]],
    },
    {
      caption: 'sameInstant',
      restart: true,
      gate: 'press',
      interventions: CONCURRENT_PAYMENTS,
      duration: ms(400),
      figure: { kind: 'quorums', title: 'atOnce' },
      bet: {
        question: 'whatTold',
        options: [
          {
            label: 'oneDeclined',
            if: [
              ['paid', 'is', 1],
              ['asha.outcome', 'in', ['ok', 'declined']],
              ['ravi.outcome', 'in', ['ok', 'declined']],
            ],
            feedback: 'notWrittenYet',
          },
          { label: 'oneWaits', if: [['waiting', '>=', 1]], feedback: 'noLock' },
          { label: 'bothPaid', if: [['paid', 'is', 2]], explanation: 'noLock' },
        ],
      },
    },
    {
      caption: 'onlyOne',
      exercise: {
        goal: [['paid', 'is', 1], LINEARIZABLE],
        allowed: ['changeMode'],
        hint: 'oneOrder',
        solution: { mode: 'cp' },
        notes: [{ if: [['paid', 'is', 1], LINEARIZABLE], caption: 'inOrder' }],
        misses: [{ if: [['paid', 'is', 2]], caption: 'noTurns' }],
      },
    },
    {
      caption: 'afterwards',
      assertions: [['paid', 'is', 2]],
      figure: { kind: 'quorums', title: 'atOnce' },
    },
    {
      caption: 'conditional',
      mechanism: LANES_VIEW,
      restart: true,
      run: { mode: 'tunable', settings: SERIAL },
      gate: 'press',
      interventions: CONCURRENT_PAYMENTS,
      duration: ms(2000),
    },
    {
      caption: 'atomic',
      assertions: [
        ['paid', 'is', 1],
        ['asha.outcome', 'in', ['ok', 'declined']],
        ['ravi.outcome', 'in', ['ok', 'declined']],
        ['asha.waitedMs', '>=', 1],
        ['ravi.waitedMs', '>=', 1],
        LINEARIZABLE,
      ],
    },
  ],
};
