import type { Micros } from '../../model.ts';
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { pause, step } from '../story.ts';
import type { SystemStory } from '../story.ts';
import { MEERA, MONEY_ENDINGS, pays } from '../upi/story.ts';
import { OTHER_BANKS } from './claims.ts';
import { CUT } from './scenario.ts';

const timedOut = { operation: 'write', outcome: 'unknown' } as const;
/** Selects payments between healthy banks after the coordinator first times out, 6 s into the partition. */
const bystanders = { key: OTHER_BANKS, payee: OTHER_BANKS, from: CUT.from + ms(6000) } as const;

export const STORY_READINGS: Readings = {
  payments: { measure: 'requests', operation: 'write', unit: 'count' },
  'money-lost': { op: 'minus', of: [0, { measure: 'moneyCreated' }], unit: 'rupees' },
  pending: { measure: 'pending', unit: 'count' },
  'reversed-late': {
    measure: 'requests',
    ...timedOut,
    stage: ['returned', 'refused', 'dropped'],
    unit: 'count',
  },
  'last-resolved-at': { measure: 'completionTime', ...timedOut, since: 0, unit: 'ms' },
  'bystander-requests': { measure: 'requests', ...bystanders, unit: 'count' },
  'bystander-answered': {
    op: 'minus',
    of: [
      { measure: 'requests', ...bystanders },
      { measure: 'unanswered', ...bystanders },
    ],
    unit: 'count',
  },
};

const BEGINS = CUT.from - ms(8000);
/** Converts simulated time to milliseconds since the start of the demo. */
const at = (time: Micros): number => (time - BEGINS) / 1000;
const [CUT_AT, HEALED_AT] = [at(CUT.from), at(CUT.to)];
const FIRST_PENDING = CUT_AT + 15_000;

const under = (name: string) => step(0, { kind: 'strategy', name });
const fast = step(0, { kind: 'speed', factor: 4 });
const worst = pause(HEALED_AT - 2000);
const over = step(HEALED_AT + 20_000);

const EVENING = { from: BEGINS, view: MEERA, host: 'bank-bengaluru-1' };

export const STORY: SystemStory = {
  tries: [
    {
      id: 'evening',
      ...EVENING,
      steps: [
        fast,
        step(CUT_AT, null, 'try.evening.1'),
        step(FIRST_PENDING, null, 'try.evening.2'),
        worst,
        step(HEALED_AT, null, 'try.evening.3'),
        over,
      ],
    },
    {
      id: 'storm',
      ...EVENING,
      host: 'switch-hyderabad',
      steps: [
        under('storm'),
        fast,
        step(FIRST_PENDING, null, 'try.storm.1'),
        worst,
        step(HEALED_AT, null, 'try.storm.2'),
        over,
      ],
      endings: [{ say: 'end.bystanders' }],
    },
    {
      id: 'storm-breaker',
      ...EVENING,
      steps: [
        under('storm-breaker'),
        fast,
        step(CUT_AT + 9000, pays('meera', 'divya'), 'try.storm-breaker.1'),
        pause(CUT_AT + 10_000),
        step(HEALED_AT, null, 'try.storm-breaker.2'),
        over,
      ],
      endings: [{ say: 'end.bystanders', continues: true }, { say: 'end.compare' }],
    },
  ],
  endings: [
    { if: [['timed-out', 'is', 0]], say: 'end.none-pending', continues: true },
    {
      if: [
        ['timed-out', '>=', 1],
        ['last-resolved-at', 'is', null],
      ],
      say: 'end.pending',
      continues: true,
    },
    { if: [['last-resolved-at', '>=', 0]], say: 'end.resolved', continues: true },
    ...MONEY_ENDINGS,
    { if: [['pending', '>=', 1]], say: 'end.still-pending' },
  ],
};
