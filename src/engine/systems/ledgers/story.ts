import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import type { Setting } from '../../scenario/types.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, Try, TryStep } from '../story.ts';
import { READINGS } from './claims.ts';
import {
  BYZANTINE,
  LONGER_PARTITION,
  MAJORITY,
  ONLY_THROUGH_MUMBAI,
  confirmations,
  pays,
} from './scenario.ts';

export const STORY_READINGS: Readings = {
  'chain-undone': { ...READINGS.undone, strategy: 'chain' },
  'chain-double-spends': { ...READINGS['double-spends'], strategy: 'chain' },
  'phones-paid': { measure: 'amount', manual: true, outcome: 'ok', unit: 'rupees' },
  'kabir-waited': { measure: 'lastLatency', client: 'kabir', unit: 'ms' },
  waiting: { measure: 'open', unit: 'count' },
};

const protocol = (name: string): Action => ({ kind: 'strategy', name });
const speed = (factor: number): Action => ({ kind: 'speed', factor });
const set = (...settings: Setting[]): Action => ({ kind: 'settings', settings });

/**
 * Builds a demo in which two clients pay ₹700 in total from a shared balance of ₹500. The scenario cuts Delhi off 1 s
 * before they pay.
 */
const bothPay = (id: string, strategy: string, steps: TryStep[], ...first: TryStep[]): Try => ({
  id,
  from: ms(9000),
  steps: [
    step(0, protocol(strategy)),
    ...first,
    step(0, speed(1)),
    step(2000, pays('kabir', 400)),
    step(2000, pays('divya', 300)),
    ...steps,
  ],
});

const UNDONE = [['undone', '>=', 1]] as const;

export const STORY: SystemStory = {
  tries: [
    bothPay('chain', 'chain', [
      step(3000, speed(4)),
      step(12_000, null, 'try.chain.1'),
      step(44_000, null, 'try.chain.2'),
      step(58_000, speed(1)),
      step(61_000, null, 'try.chain.3'),
    ]),
    {
      ...bothPay('votes', 'votes', [
        step(4000, null, 'try.votes.1'),
        step(8000, speed(8)),
        step(30_000, null, 'try.votes.2'),
        step(58_000, speed(1)),
        step(61_700, null, 'try.votes.3'),
      ]),
      endings: [{ if: [['double-spends', 'is', 0]], say: 'end.votes' }],
    },
    {
      ...bothPay('bank', 'bank', [
        step(4000, null, 'try.bank.1'),
        step(9000, speed(8), 'try.bank.2'),
        // Play on until the longest chain, which the dashboard compares with, has answered both sides.
        step(44_000, speed(1)),
      ]),
      endings: [{ if: [['delhi-paid', 'is', 0]], say: 'end.bank' }],
    },
    {
      ...bothPay(
        'deeper',
        'chain',
        [
          step(3000, speed(8)),
          step(25_000, null, 'try.deeper.1'),
          step(95_000, null, 'try.deeper.2'),
          step(118_000, speed(1)),
          step(121_000, null, 'try.chain.3'),
        ],
        step(0, set(confirmations(12), LONGER_PARTITION)),
      ),
      endings: [{ if: UNDONE, say: 'end.deeper' }],
    },
    {
      // This demo ends well before the scenario's partition begins, since a busy page pauses late.
      id: 'byzantine',
      from: ms(200),
      steps: [
        step(0, protocol('votes')),
        step(0, set(BYZANTINE)),
        step(0, speed(1 / 2)),
        step(0, ONLY_THROUGH_MUMBAI),
        step(100, pays('kabir', 400)),
        step(100, pays('divya', 300)),
        step(1000, null, 'try.byzantine.1'),
        step(3200, set(MAJORITY)),
        step(3400, null, 'try.byzantine.2'),
      ],
      endings: [{ if: [['double-spends', '>=', 1]], say: 'end.byzantine' }],
    },
  ],
  endings: [
    { if: UNDONE, say: 'end.undone' },
    { if: [['double-spends', '>=', 1]], say: 'end.forked' },
    { say: 'end.final' },
  ],
};
