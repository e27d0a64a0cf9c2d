import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, Try } from '../story.ts';
import { JOINT, MUMBAI_CABLES, SERVICE } from './scenario.ts';

const strategy = (name: string): Action => ({ kind: 'strategy', name });
const speed = (factor: number): Action => ({ kind: 'speed', factor });
const pays = (client: string): Action => ({
  kind: 'invoke',
  client,
  act: { kind: 'change', key: JOINT, change: { kind: 'pay', amount: 500 } },
});
const checks: Action = { kind: 'invoke', client: 'ravi', act: { kind: 'check', key: JOINT } };
const switchover = (host: string): Action => ({ kind: 'transfer', service: SERVICE, host });

const from = ms(5000);

/** A slow-motion demo in which client Asha pays and the primary then crashes. */
const siteLost = (id: string, first: Action[]): Try => ({
  id,
  from,
  steps: [
    ...[...first, speed(0.15)].map((action) => step(0, action)),
    step(100, pays('asha'), `try.${id}.1`),
    step(500, { kind: 'crash', host: 'mumbai' }, 'say.crash'),
    step(500, speed(1.5)),
    step(9000, checks, `try.${id}.2`),
  ],
});

const partition = (id: string, first: Action[]): Try => ({
  id,
  from,
  steps: [
    ...[...first, speed(1.5)].map((action) => step(0, action)),
    step(1500, { kind: 'cut', fibres: MUMBAI_CABLES }, `try.${id}.1`),
    step(10_000, pays('asha')),
    step(11_000, pays('ravi'), `try.${id}.2`),
    step(18_000, { kind: 'repair' }, `try.${id}.3`),
  ],
});

export const STORY: SystemStory = {
  tries: [
    siteLost('async', []),
    siteLost('sync', [strategy('sync')]),
    {
      ...partition('split-brain', []),
      endings: [{ if: [['joint-paid', 'is', 1000]], say: 'end.paid-twice' }],
    },
    partition('majority', [strategy('majority')]),
    {
      id: 'drill',
      from,
      steps: [
        step(2000, switchover('hyderabad')),
        step(2500, null, 'try.drill.1'),
        step(8000, switchover('mumbai')),
        step(8500, null, 'try.drill.2'),
      ],
      endings: [
        {
          if: [
            ['lost', 'is', 0],
            ['unanswered', 'is', 0],
          ],
          say: 'end.drill',
        },
      ],
    },
  ],
  endings: [
    {
      if: [
        ['lost', '>=', 1],
        ['split-brain', '>=', 1],
      ],
      say: 'end.split-brain',
    },
    { if: [['lost', '>=', 1]], say: 'end.lost' },
    { if: [['unanswered', '>=', 1]], say: 'end.nothing-lost' },
    { say: 'end.calm' },
  ],
};
