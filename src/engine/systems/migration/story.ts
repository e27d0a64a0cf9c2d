import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, TryStep } from '../story.ts';
import { COPY, LINK, MOVE, SLOW_MACHINES, TRIAL, walletOf } from './scenario.ts';

const strategy = (name: string): Action => ({ kind: 'strategy', name });
const speed = (factor: number): Action => ({ kind: 'speed', factor });
const key = walletOf('asha');
const pays: Action = {
  kind: 'invoke',
  client: 'asha',
  act: { kind: 'change', key, change: { kind: 'pay', amount: 500 } },
};

/** Milliseconds from the start of the run to the migration. */
const move = MOVE / 1000;
const opened = move + COPY / 1000;
const trial = TRIAL / 1000;

/** Builds a demo. `from` and the steps' times are in milliseconds from the start of the run. */
const tryOf = (id: string, from: number, ...steps: TryStep[]) => ({
  id,
  from: ms(from),
  steps: steps.map((one) => ({ ...one, after: Math.max(0, one.after! - ms(from)) })),
});

/** Demo steps that cut the link for 8 s, before the migration begins. The client Asha pays while it is cut. */
const outage = (id: string): TryStep[] => [
  step(4000, { kind: 'cut', fibres: LINK }),
  step(8000, pays, `try.${id}.1`),
  step(12_000, { kind: 'repair' }, `try.${id}.2`),
];

export const STORY: SystemStory = {
  tries: [
    tryOf('log-shipping', 3000, ...outage('log-shipping'), step(move + 1000, null, 'say.moved')),
    tryOf('dual-writes', 3000, step(0, strategy('dual-writes')), ...outage('dual-writes')),
    tryOf(
      'way-back',
      move - 2000,
      step(0, speed(2)),
      step(move + 1000, null, 'say.moved'),
      step(move + 8000, pays, 'try.way-back.1'),
      step(move + trial + 500, null, 'try.way-back.2'),
    ),
    tryOf(
      'stop-and-copy',
      move - 2000,
      step(0, strategy('stop-and-copy')),
      step(0, speed(3)),
      step(move + 3000, null, 'try.stop-and-copy.1'),
      step(opened + 12_000, pays, 'try.stop-and-copy.2'),
      step(opened + trial + 500, null, 'try.stop-and-copy.3'),
    ),
    tryOf(
      'slow',
      move - 3000,
      step(0, { kind: 'settings', settings: SLOW_MACHINES }),
      step(move + 4000, null, 'try.slow.1'),
    ),
  ],
  endings: [
    { if: [['only-old', '>=', 1]], say: 'end.only-old' },
    { if: [['lost', '>=', 1]], say: 'end.lost' },
    { if: [['unanswered', '>=', 1]], say: 'end.unanswered' },
    { say: 'end.unnoticed' },
  ],
};
