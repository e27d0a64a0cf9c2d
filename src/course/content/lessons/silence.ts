/**
 * The lessons on why a crash cannot be told from a partition (`down`), and on why no algorithm can
 * beat the CAP theorem (`beat`).
 */

import { CITY_ACCESS_LATENCY, uniformLatencyFibre, ms } from '../../../engine/scenario/common.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  ISLAND_FIBRES,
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

const ASHAS_HOST = 'nariman-point';
const OTHERS = ['worli', 'bkc', 'andheri', 'vashi'];
const MAJORITY = ['worli', 'bkc', 'vashi'];

const ASHAS_HOST_IS_DOWN = [`${ASHAS_HOST}.value`, 'is', null] as const;

/** All fibres that end at BKC, the site of the leader. */
const LEADERS_FIBRE_IDS = [
  'mahim-causeway',
  'dadar-sion-rail',
  'western-line',
  'sion-panvel-bridge',
];

const BOTH_SIDES_PAY = {
  interventions: [
    interventionAfterMs(0, cutFibres(ISLAND_FIBRES)),
    interventionAfterMs(1500, lessonPayment('asha', 400)),
    interventionAfterMs(1700, lessonPayment('ravi', 500)),
  ],
  duration: ms(2000),
};

export const crashOrPartitionLesson: Lesson = {
  version: 1,
  id: 'down',
  run: mumbaiLessonRun('cp'),
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'stops',
      result: 'replaced',
      assertions: [lastWriteSucceeded('asha')],
      mechanism: null,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, { kind: 'crash', host: 'bkc' }),
        interventionAfterMs(1200, lessonPayment('asha', 100)),
      ],
      duration: ms(1500),
    },
    {
      caption: 'cutOff',
      result: 'goesOn',
      restart: true,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, cutFibres(LEADERS_FIBRE_IDS)),
        interventionAfterMs(1200, lessonPayment('asha', 100)),
      ],
      duration: ms(1500),
      assertions: [lastWriteSucceeded('asha')],
      figure: { kind: 'silence', title: 'whichOne' },
    },
    {
      caption: 'deaf',
      restart: true,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, { kind: 'block', pairs: OTHERS.map((host) => [host, ASHAS_HOST]) }),
        interventionAfterMs(1200, lessonPayment('asha', 100)),
      ],
      duration: ms(1500),
    },
    {
      caption: 'refuses',
      assertions: [['asha.outcome', 'is', 'failed']],
      figure: { kind: 'reach', title: 'reach' },
    },
    {
      caption: 'mute',
      restart: true,
      gate: 'press',
      interventions: [
        interventionAfterMs(0, { kind: 'block', pairs: OTHERS.map((host) => [ASHAS_HOST, host]) }),
        interventionAfterMs(1200, lessonPayment('asha', 100)),
      ],
      duration: ms(2300),
      figure: { kind: 'paths', title: 'oneWay', runs: ['cannotHear', 'notHeard'] },
      bet: {
        question: 'herPhone',
        options: [
          { label: 'pending', if: [['asha.outcome', 'is', 'unknown']], explanation: 'believes' },
          { label: 'failed', if: [['asha.outcome', 'is', 'failed']], feedback: 'believes' },
          { label: 'paid', if: [lastWriteSucceeded('asha')], feedback: 'noYes' },
        ],
      },
    },
    {
      caption: 'stopThem',
      restart: true,
      exercise: {
        goal: [['largestSide', '<=', 2], lastWriteFailedOrUnknown('asha')],
        allowed: ['crash', 'restart', 'asha', 'ravi'],
        hint: 'twoNoHarm',
        solution: {
          interventions: [
            ...MAJORITY.map((host, index) =>
              interventionAfterMs(300 * index, { kind: 'crash', host }),
            ),
            interventionAfterMs(1800, lessonPayment('asha', 100)),
          ],
          duration: ms(2100),
        },
        notes: [
          {
            if: [['largestSide', '<=', 2], lastWriteFailedOrUnknown('asha')],
            caption: 'noMajority',
          },
        ],
        misses: [
          { if: [['largestSide', '>=', 3], ASHAS_HOST_IS_DOWN], caption: 'ownReplica' },
          {
            if: [['largestSide', '>=', 3], lastWriteFailedOrUnknown('asha')],
            caption: 'noLeaderYet',
          },
          { if: [['largestSide', '>=', 3]], caption: 'stillMajority' },
          { if: [['largestSide', '<=', 2]], caption: 'nowPay' },
        ],
        // The buttons include a wrong answer: crashing Asha's own replica. That makes her payment
        // fail, but a majority of the replicas remains.
        buttons: [
          ...[...MAJORITY, ASHAS_HOST].map((host) => ({ kind: 'crash', host }) as const),
          lessonPayment('asha', 100),
        ],
      },
    },
    {
      caption: 'serveBoth',
      restart: true,
      startsAt: ms(2500),
      run: {
        interventions: MAJORITY.map((host) => ({
          kind: 'crash',
          at: LESSON_START_TIME,
          host,
        })),
      },
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 100)),
        interventionAfterMs(200, lessonPayment('ravi', 300)),
      ],
      duration: ms(500),
      exercise: {
        goal: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
        allowed: ['changeMode'],
        hint: 'otherRule',
        solution: { mode: 'ap' },
        notes: [
          { if: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')], caption: 'atAPrice' },
        ],
        misses: [{ if: [lastWriteFailedOrUnknown('asha')], caption: 'needsMore' }],
      },
    },
    {
      caption: 'onlyCutOff',
      ...finishedRunStep({
        interventions: [
          interventionAfterMs(0, cutFibres(ISLAND_FIBRES)),
          interventionAfterMs(1500, lessonPayment('asha', 100)),
        ],
        duration: ms(2000),
      }),
      assertions: [
        ['largestSide', 'is', 3],
        ['asha.outcome', 'is', 'failed'],
      ],
      figure: { kind: 'silence', title: 'sameSilence' },
    },
    {
      caption: 'afterwards',
      ...finishedRunStep(BOTH_SIDES_PAY, { mode: 'ap' }),
      assertions: [lastWriteSucceeded('asha'), lastWriteSucceeded('ravi')],
      figure: { kind: 'writes', title: 'bothGoOn' },
    },
  ],
};

const CITIES = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076, region: 'mumbai' },
  { id: 'delhi', lon: 77.209, lat: 28.6139, region: 'delhi' },
];
const CABLE = ['mumbai-delhi'];

/** The smallest system that shows the CAP theorem: two replicas, connected by one fibre. */
const twoCities: Scenario = {
  version: 1,
  name: 'two-cities',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: CITIES,
  fibres: [uniformLatencyFibre('mumbai-delhi', 'mumbai', 'delhi', 19_500, 20_500)],
  hosts: CITIES.map(({ id }) => ({ id, site: id })),
  services: {
    main: { mode: 'ap', switchable: true, hosts: ['mumbai', 'delhi'], initial: { wallet: 500 } },
  },
  clients: ['asha', 'ravi'].map((id, index) => ({
    id,
    site: CITIES[index]!.id,
    service: 'main',
    host: CITIES[index]!.id,
    access: CITY_ACCESS_LATENCY,
    deadline: ms(1000),
    key: 'wallet',
    // Move client Ravi west, so that Delhi's value label does not cover his marker on a small map.
    ...(id === 'ravi' && { lon: 74.5, lat: 28.3 }),
  })),
  cuts: [],
  timeline: [],
};

const HAS_CORRECT_PAIR = ['correctPairs', '>=', 1] as const;

const WORLDS = { kind: 'paths', title: 'worlds', runs: ['first', 'second'] } as const;

export const beatTheTheoremLesson: Lesson = {
  version: 1,
  id: 'beat',
  run: { scenario: twoCities, seed: LESSON_SEED },
  startsAt: LESSON_START_TIME,
  steps: [
    {
      caption: 'twoMachines',
      mechanism: null,
      gate: 'press',
      interventions: [interventionAfterMs(0, cutFibres(CABLE))],
      duration: ms(100),
    },
    {
      caption: 'shePays',
      result: 'toldOld',
      assertions: [lastWriteSucceeded('asha'), ['ravi.lastRead', 'is', 500]],
      gate: 'press',
      interventions: [
        interventionAfterMs(0, lessonPayment('asha', 400)),
        interventionAfterMs(100, lessonRead('ravi')),
      ],
      duration: ms(200),
    },
    {
      caption: 'secondWorld',
      result: 'sheDoesNot',
      restart: true,
      interventions: [
        interventionAfterMs(0, cutFibres(CABLE)),
        interventionAfterMs(200, lessonRead('ravi')),
      ],
      duration: ms(300),
      assertions: [['delhi.value', 'is', 'before.delhi.value']],
      figure: WORLDS,
    },
    {
      caption: 'youAnswer',
      figure: WORLDS,
      bet: {
        question: 'canYou',
        options: [
          {
            label: 'ifItWaits',
            if: [HAS_CORRECT_PAIR, ['largestSide', '>=', 2]],
            feedback: 'asLongAs',
          },
          {
            label: 'ifIGuess',
            if: [HAS_CORRECT_PAIR, ['largestSide', '<=', 1]],
            feedback: 'bothWorlds',
          },
          { label: 'no', if: [['correctPairs', 'is', 0]], explanation: 'bothWorlds' },
        ],
      },
    },
    { caption: 'choose', exercise: { goal: [HAS_CORRECT_PAIR], allowed: [], capProof: true } },
    {
      caption: 'afterwards',
      ...finishedRunStep({
        interventions: [
          interventionAfterMs(0, cutFibres(CABLE)),
          interventionAfterMs(100, lessonPayment('asha', 400)),
          interventionAfterMs(200, lessonRead('ravi')),
        ],
        duration: ms(300),
      }),
      assertions: [
        lastWriteSucceeded('asha'),
        ['ravi.lastRead', 'is', 500],
        ['stale', 'is', 1],
        ['correctPairs', 'is', 0],
      ],
    },
  ],
};
