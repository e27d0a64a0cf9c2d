import { CITY_ACCESS, cable, ms } from '../../engine/scenario/common.ts';
import type { Scenario } from '../../engine/scenario/types.ts';
import type { Lesson } from '../../engine/lesson/types.ts';
import {
  ISLAND,
  SEED,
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

const ASHAS = 'nariman-point';
const OTHERS = ['worli', 'bkc', 'andheri', 'vashi'];
const MAJORITY = ['worli', 'bkc', 'vashi'];

const ASHAS_IS_DOWN = [`${ASHAS}.shows`, 'is', null] as const;

/** Every cable of BKC, the leader. */
const LEADERS_CABLES = ['mahim-causeway', 'dadar-sion-rail', 'western-line', 'sion-panvel-bridge'];

const BOTH_SIDES_PAY = {
  acts: [
    at(0, cut(ISLAND)),
    at(1500, lessonPayment('asha', 400)),
    at(1700, lessonPayment('ravi', 500)),
  ],
  plays: ms(2000),
};

export const down: Lesson = {
  version: 1,
  id: 'down',
  run: inMumbai('cp'),
  starts: STARTS,
  steps: [
    {
      say: 'stops',
      result: 'replaced',
      holds: [paid('asha')],
      mechanism: null,
      gate: 'hand',
      acts: [at(0, { kind: 'crash', host: 'bkc' }), at(1200, lessonPayment('asha', 100))],
      plays: ms(1500),
    },
    {
      say: 'cutOff',
      result: 'goesOn',
      again: true,
      gate: 'hand',
      acts: [at(0, cut(LEADERS_CABLES)), at(1200, lessonPayment('asha', 100))],
      plays: ms(1500),
      holds: [paid('asha')],
      figure: { kind: 'silence', say: 'whichOne' },
    },
    {
      say: 'deaf',
      again: true,
      gate: 'hand',
      acts: [
        at(0, { kind: 'block', pairs: OTHERS.map((host) => [host, ASHAS]) }),
        at(1200, lessonPayment('asha', 100)),
      ],
      plays: ms(1500),
    },
    {
      say: 'refuses',
      holds: [['asha.says', 'is', 'failed']],
      figure: { kind: 'reach', say: 'reach' },
    },
    {
      say: 'mute',
      again: true,
      gate: 'hand',
      acts: [
        at(0, { kind: 'block', pairs: OTHERS.map((host) => [ASHAS, host]) }),
        at(1200, lessonPayment('asha', 100)),
      ],
      plays: ms(2300),
      figure: { kind: 'paths', say: 'oneWay', runs: ['cannotHear', 'notHeard'] },
      bet: {
        ask: 'herPhone',
        options: [
          { say: 'pending', if: [['asha.says', 'is', 'unknown']], why: 'believes' },
          { say: 'failed', if: [['asha.says', 'is', 'failed']], reply: 'believes' },
          { say: 'paid', if: [paid('asha')], reply: 'noYes' },
        ],
      },
    },
    {
      say: 'stopThem',
      again: true,
      exercise: {
        goal: [['largestSide', '<=', 2], unanswered('asha')],
        may: ['crash', 'restart', 'asha', 'ravi'],
        hint: 'twoNoHarm',
        solution: {
          acts: [
            ...MAJORITY.map((host, index) => at(300 * index, { kind: 'crash', host })),
            at(1800, lessonPayment('asha', 100)),
          ],
          plays: ms(2100),
        },
        notes: [{ if: [['largestSide', '<=', 2], unanswered('asha')], say: 'noMajority' }],
        misses: [
          { if: [['largestSide', '>=', 3], ASHAS_IS_DOWN], say: 'ownReplica' },
          { if: [['largestSide', '>=', 3], unanswered('asha')], say: 'noLeaderYet' },
          { if: [['largestSide', '>=', 3]], say: 'stillMajority' },
          { if: [['largestSide', '<=', 2]], say: 'nowPay' },
        ],
        // Stopping Asha's own replica fails her payment too, but leaves a majority.
        offers: [
          ...[...MAJORITY, ASHAS].map((host) => ({ kind: 'crash', host }) as const),
          lessonPayment('asha', 100),
        ],
      },
    },
    {
      say: 'serveBoth',
      again: true,
      starts: ms(2500),
      run: {
        interventions: MAJORITY.map((host) => ({
          kind: 'crash',
          at: STARTS,
          host,
        })),
      },
      acts: [at(0, lessonPayment('asha', 100)), at(200, lessonPayment('ravi', 300))],
      plays: ms(500),
      exercise: {
        goal: [paid('asha'), paid('ravi')],
        may: ['rule'],
        hint: 'otherRule',
        solution: { mode: 'ap' },
        notes: [{ if: [paid('asha'), paid('ravi')], say: 'atAPrice' }],
        misses: [{ if: [unanswered('asha')], say: 'needsMore' }],
      },
    },
    {
      say: 'onlyCutOff',
      ...replayed({
        acts: [at(0, cut(ISLAND)), at(1500, lessonPayment('asha', 100))],
        plays: ms(2000),
      }),
      holds: [
        ['largestSide', 'is', 3],
        ['asha.says', 'is', 'failed'],
      ],
      figure: { kind: 'silence', say: 'sameSilence' },
    },
    {
      say: 'afterwards',
      ...replayed(BOTH_SIDES_PAY, { mode: 'ap' }),
      holds: [paid('asha'), paid('ravi')],
      figure: { kind: 'writes', say: 'bothGoOn' },
    },
  ],
};

const CITIES = [
  { id: 'mumbai', lon: 72.8777, lat: 19.076, region: 'mumbai' },
  { id: 'delhi', lon: 77.209, lat: 28.6139, region: 'delhi' },
];
const CABLE = ['mumbai-delhi'];

/** The smallest system that shows the CAP theorem: two replicas and one link. */
const twoCities: Scenario = {
  version: 1,
  name: 'two-cities',
  duration: ms(60_000),
  detectionDelay: ms(200),
  sites: CITIES,
  fibres: [cable('mumbai-delhi', 'mumbai', 'delhi', 19_500, 20_500)],
  hosts: CITIES.map(({ id }) => ({ id, site: id })),
  services: {
    main: { mode: 'ap', switchable: true, hosts: ['mumbai', 'delhi'], initial: { wallet: 500 } },
  },
  clients: ['asha', 'ravi'].map((id, index) => ({
    id,
    site: CITIES[index]!.id,
    service: 'main',
    host: CITIES[index]!.id,
    access: CITY_ACCESS,
    deadline: ms(1000),
    key: 'wallet',
    // Move client Ravi west, so that Delhi's value label does not cover his marker on a small map.
    ...(id === 'ravi' && { lon: 74.5, lat: 28.3 }),
  })),
  cuts: [],
  timeline: [],
};

const SOME = ['faultless', '>=', 1] as const;

const WORLDS = { kind: 'paths', say: 'worlds', runs: ['first', 'second'] } as const;

export const beat: Lesson = {
  version: 1,
  id: 'beat',
  run: { scenario: twoCities, seed: SEED },
  starts: STARTS,
  steps: [
    {
      say: 'twoMachines',
      mechanism: null,
      gate: 'hand',
      acts: [at(0, cut(CABLE))],
      plays: ms(100),
    },
    {
      say: 'shePays',
      result: 'toldOld',
      holds: [paid('asha'), ['ravi.sees', 'is', 500]],
      gate: 'hand',
      acts: [at(0, lessonPayment('asha', 400)), at(100, lessonRead('ravi'))],
      plays: ms(200),
    },
    {
      say: 'secondWorld',
      result: 'sheDoesNot',
      again: true,
      acts: [at(0, cut(CABLE)), at(200, lessonRead('ravi'))],
      plays: ms(300),
      holds: [['delhi.shows', 'is', 'before.delhi.shows']],
      figure: WORLDS,
    },
    {
      say: 'youAnswer',
      figure: WORLDS,
      bet: {
        ask: 'canYou',
        options: [
          { say: 'ifItWaits', if: [SOME, ['largestSide', '>=', 2]], reply: 'asLongAs' },
          { say: 'ifIGuess', if: [SOME, ['largestSide', '<=', 1]], reply: 'bothWorlds' },
          { say: 'no', if: [['faultless', 'is', 0]], why: 'bothWorlds' },
        ],
      },
    },
    { say: 'choose', exercise: { goal: [SOME], may: [], answers: true } },
    {
      say: 'afterwards',
      ...replayed({
        acts: [at(0, cut(CABLE)), at(100, lessonPayment('asha', 400)), at(200, lessonRead('ravi'))],
        plays: ms(300),
      }),
      holds: [paid('asha'), ['ravi.sees', 'is', 500], ['stale', 'is', 1], ['faultless', 'is', 0]],
    },
  ],
};
