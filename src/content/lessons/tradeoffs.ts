import { ms } from '../../engine/scenario/common.ts';
import type { Lesson } from '../../engine/lesson/types.ts';
import {
  ISLAND,
  LANES,
  STARTS,
  replayed,
  at,
  lessonRead,
  cut,
  inMumbai,
  paid,
  lessonPayment,
  unanswered,
} from './builders.ts';

const LINEARIZABLE = ['contradictions', 'is', 0] as const;

const LATENCY = { kind: 'latency', say: 'latency', runs: ['ap', 'cp'] } as const;

/** They stop early, so that the followers have caught up with the leader when the step ends. */
const CUSTOMERS = [
  { path: 'crowd.size', value: 12 },
  { path: 'crowd.end', value: ms(6500) },
];

export const sunny: Lesson = {
  version: 1,
  id: 'sunny',
  run: inMumbai('ap', ...CUSTOMERS),
  starts: STARTS,
  steps: [
    {
      say: 'noCut',
      mechanism: null,
      shown: { service: 'main', key: 'family-1' },
      plays: ms(6000),
    },
    { say: 'atOnce', holds: [['write.p50Ms', '<=', 9]] },
    {
      say: 'asksFirst',
      again: true,
      run: { mode: 'cp' },
      plays: ms(6000),
      holds: [['agree', 'is', true]],
      figure: LATENCY,
      bet: {
        ask: 'howLong',
        options: [
          { say: 'asBefore', if: [['write.p50Ms', '<=', 9]], reply: 'thereAndBack' },
          {
            say: 'oneJourney',
            if: [
              ['write.p50Ms', '>=', 10],
              ['write.p50Ms', '<=', 50],
            ],
            reply: 'twoJourneys',
          },
          { say: 'more', if: [['write.p50Ms', '>=', 51]], why: 'twoJourneys' },
        ],
      },
    },
    { say: 'price', holds: [['dearerMs', '>=', 1]] },
    {
      say: 'otherPrice',
      holds: [['before.contradictions', '>=', 1], ['before.lost', '>=', 1], LINEARIZABLE],
    },
    {
      say: 'quicker',
      mechanism: { ...LANES, span: ms(100) },
      again: true,
      run: { settings: [] },
      shown: { service: 'main', key: 'wallet' },
      exercise: {
        goal: [paid('asha'), ['asha.waitedMs', '<=', 50]],
        may: ['asha', 'ravi', 'move'],
        hint: 'toTheLeader',
        notes: [{ if: [paid('asha'), ['asha.waitedMs', '<=', 50]], say: 'oneTrip' }],
        misses: [
          { if: [['ravi.told', '>=', 1]], say: 'raviPaid', ends: true },
          { if: [paid('asha'), ['asha.waitedMs', '>=', 51]], say: 'tooSlow', ends: true },
          { if: [['asha.says', 'is', 'declined']], say: 'spent', ends: true },
        ],
        solution: {
          acts: [
            at(0, { kind: 'move', client: 'asha', host: 'bkc' }),
            at(300, lessonPayment('asha', 400)),
          ],
          plays: ms(600),
        },
        offers: [
          ...['worli', 'bkc', 'vashi'].map(
            (host) => ({ kind: 'move', client: 'asha', host }) as const,
          ),
          lessonPayment('asha', 400),
        ],
      },
    },
    {
      say: 'afterwards',
      ...replayed({ plays: ms(6000) }, { settings: CUSTOMERS }),
      shown: { service: 'main', key: 'family-1' },
      comparesWith: 1,
      holds: [['dearerMs', '>=', 1], LINEARIZABLE],
    },
  ],
};

const [WRITE, READ] = ['services.main.write', 'services.main.read'];
const levels = (write: number, read: number) => [
  { path: WRITE, value: write },
  { path: READ, value: read },
];
const QUORUM_SIZES = [1, 2, 3, 4, 5];
const W_AND_R = [
  { say: 'w', path: WRITE, values: QUORUM_SIZES },
  { say: 'r', path: READ, values: QUORUM_SIZES },
];

const OUT_OF_REACH = { if: [unanswered('asha')], say: 'outOfReach' };

export const quorum: Lesson = {
  version: 1,
  id: 'quorum',
  run: inMumbai('tunable', ...levels(3, 3)),
  starts: STARTS,
  steps: [
    { say: 'wAndR', mechanism: null, gate: 'hand', acts: [at(0, cut(ISLAND))], plays: ms(1200) },
    {
      say: 'threeAndThree',
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 400)), at(150, lessonPayment('ravi', 300))],
      plays: ms(400),
    },
    {
      say: 'southRefused',
      holds: [unanswered('asha'), paid('ravi')],
      figure: { kind: 'reach', say: 'reachThree' },
    },
    {
      say: 'oneAndFive',
      again: true,
      starts: ms(2200),
      run: {
        settings: levels(1, 5),
        interventions: [{ kind: 'cut', at: STARTS, fibres: ISLAND }],
      },
      acts: [at(0, lessonPayment('asha', 400)), at(150, lessonPayment('ravi', 300))],
      plays: ms(400),
      figure: { kind: 'reach', say: 'reachFive' },
      bet: {
        ask: 'whoCanPay',
        options: [
          { say: 'nobody', if: [unanswered('asha'), unanswered('ravi')], why: 'mostNotAll' },
          { say: 'north', if: [unanswered('asha'), paid('ravi')], reply: 'mostNotAll' },
          { say: 'everybody', if: [paid('asha'), paid('ravi')], reply: 'readsFirst' },
        ],
      },
    },
    {
      say: 'paySouth',
      exercise: {
        goal: [paid('asha')],
        may: [],
        hint: 'twoCopies',
        solution: { settings: levels(2, 2) },
        notes: [{ if: [paid('asha'), paid('ravi')], say: 'overspent' }],
        misses: [OUT_OF_REACH],
        space: W_AND_R,
      },
    },
    {
      say: 'andRight',
      run: { settings: levels(2, 2) },
      exercise: {
        goal: [paid('asha'), LINEARIZABLE],
        may: [],
        hint: 'tryAll',
        misses: [OUT_OF_REACH, { if: [paid('asha'), paid('ravi')], say: 'overspent' }],
        space: W_AND_R,
      },
    },
    {
      say: 'afterwards',
      holds: [paid('asha'), paid('ravi'), ['agree', 'is', false]],
      figure: { kind: 'levels', say: 'everySetting' },
    },
  ],
};

const AT_ONCE = [at(0, lessonPayment('asha', 400)), at(0, lessonPayment('ravi', 300))];

/** Settings for Paxos (SERIAL). Client deadlines are raised, because the proposer that loses the race must retry. */
const SERIAL = [
  ...['read', 'write'].map((field) => ({ path: `services.main.${field}`, value: 'SERIAL' })),
  ...['asha', 'ravi'].map((id) => ({ path: `clients.${id}.deadline`, value: ms(2000) })),
];

export const lock: Lesson = {
  version: 1,
  id: 'lock',
  run: inMumbai('tunable', ...levels(3, 3)),
  starts: STARTS,
  steps: [
    {
      say: 'overlap',
      mechanism: null,
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 100)), at(120, lessonRead('ravi'))],
      plays: ms(300),
      figure: { kind: 'quorums', say: 'inTurn' },
    },
    {
      say: 'seesNewest',
      holds: [['ravi.sees', 'is', 500]],
    },
    {
      say: 'sameInstant',
      again: true,
      gate: 'hand',
      acts: AT_ONCE,
      plays: ms(400),
      figure: { kind: 'quorums', say: 'atOnce' },
      bet: {
        ask: 'whatTold',
        options: [
          {
            say: 'oneDeclined',
            if: [
              ['paid', 'is', 1],
              ['asha.says', 'in', ['ok', 'declined']],
              ['ravi.says', 'in', ['ok', 'declined']],
            ],
            reply: 'notWrittenYet',
          },
          { say: 'oneWaits', if: [['waiting', '>=', 1]], reply: 'noLock' },
          { say: 'bothPaid', if: [['paid', 'is', 2]], why: 'noLock' },
        ],
      },
    },
    {
      say: 'onlyOne',
      exercise: {
        goal: [['paid', 'is', 1], LINEARIZABLE],
        may: ['rule'],
        hint: 'oneOrder',
        solution: { mode: 'cp' },
        notes: [{ if: [['paid', 'is', 1], LINEARIZABLE], say: 'inOrder' }],
        misses: [{ if: [['paid', 'is', 2]], say: 'noTurns' }],
      },
    },
    { say: 'afterwards', holds: [['paid', 'is', 2]], figure: { kind: 'quorums', say: 'atOnce' } },
    {
      say: 'conditional',
      mechanism: LANES,
      again: true,
      run: { mode: 'tunable', settings: SERIAL },
      gate: 'hand',
      acts: AT_ONCE,
      plays: ms(2000),
    },
    {
      say: 'atomic',
      holds: [
        ['paid', 'is', 1],
        ['asha.says', 'in', ['ok', 'declined']],
        ['ravi.says', 'in', ['ok', 'declined']],
        ['asha.waitedMs', '>=', 1],
        ['ravi.waitedMs', '>=', 1],
        LINEARIZABLE,
      ],
    },
  ],
};
