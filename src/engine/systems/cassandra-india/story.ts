import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, Ending, SystemStory, Try, TryStep } from '../story.ts';
import { READINGS } from './claims.ts';
import { fibresOf, writes } from './scenario.ts';

const payments = { operation: 'write', change: 'pay' } as const;
const doubleSpendsAt = (strategy: string) => ({ ...READINGS['double-spends'], strategy });

export const STORY_READINGS: Readings = {
  'quorum-double-spends': doubleSpendsAt('quorum'),
  'serial-double-spends': doubleSpendsAt('serial'),
  'local-serial-double-spends': doubleSpendsAt('local-serial'),
  paid: { measure: 'amount', ...payments, outcome: 'ok', unit: 'rupees' },
  balance: { measure: 'stored', key: 'wallet', unit: 'rupees' },
  declined: { measure: 'requests', ...payments, outcome: 'declined', unit: 'count' },
  unanswered: { measure: 'unanswered', unit: 'count' },
  'partition-time': { measure: 'partitionTime', unit: 'ms' },
  'meera-latency': { measure: 'lastLatency', client: 'meera', unit: 'ms' },
  'kabir-latency': { measure: 'lastLatency', client: 'kabir', unit: 'ms' },
};

const level = (name: string): Action => ({ kind: 'strategy', name });
const speed = (factor: number): Action => ({ kind: 'speed', factor });

/** A demo in which two clients pay ₹700 in total from one ₹600 wallet at once, in slow motion for `slowFor` ms. */
const bothPay = (id: string, slowFor: number, captions: TryStep[], ending: Ending): Try => ({
  id,
  from: ms(1000),
  steps: [
    step(0, level(id)),
    step(0, speed(1 / 40)),
    step(20, writes('meera', 'pay', 400)),
    step(20, writes('kabir', 'pay', 300)),
    ...captions,
    step(slowFor, speed(1)),
  ],
  endings: [ending],
});

const DOUBLE_SPENT = [['double-spends', '>=', 1]] as const;

/** Demo steps that select the consistency level `name` and then make two payments. */
const payAt = (after: number, name: string): TryStep[] => [
  step(after, level(name)),
  step(after + 300, writes('meera', 'pay', 100)),
  step(after + 800, writes('kabir', 'pay', 50), `try.levels.${name}`),
];

export const STORY: SystemStory = {
  tries: [
    bothPay('quorum', 220, [step(30, null, 'try.quorum.1'), step(125, null, 'try.quorum.2')], {
      if: DOUBLE_SPENT,
      say: 'end.quorum',
    }),
    bothPay(
      'serial',
      400,
      [
        step(25, null, 'try.serial.1'),
        step(68, null, 'try.serial.2'),
        step(225, null, 'try.serial.3'),
      ],
      { if: [['declined', 'is', 1]], say: 'end.serial' },
    ),
    bothPay('local-serial', 160, [step(40, null, 'try.local-serial.1')], {
      if: DOUBLE_SPENT,
      say: 'end.local-serial',
    }),
    {
      id: 'levels',
      from: ms(1000),
      steps: [
        step(0, speed(1)),
        step(0, level('all')),
        step(0, { kind: 'cut', fibres: fibresOf('delhi-off') }),
        ...payAt(1000, 'all').slice(1),
        ...payAt(6000, 'quorum'),
        ...payAt(11_000, 'local-quorum'),
      ],
      endings: [{ if: DOUBLE_SPENT, say: 'end.levels' }],
    },
  ],
  endings: [
    { if: [...DOUBLE_SPENT, ['partition-time', 'is', 0]], say: 'end.no-lock' },
    { if: DOUBLE_SPENT, say: 'end.double-spends' },
    { say: 'end.safe' },
  ],
};
