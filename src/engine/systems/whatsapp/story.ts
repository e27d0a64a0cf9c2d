import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, Try, TryStep } from '../story.ts';
import { ASHA, BACKBONE, MUMBAI_OFF, WITHDRAW } from './scenario.ts';

/**
 * The demos start just after a batch is replicated to distant regions, so that they end before the next batch, 20 s
 * later.
 */
const from = ms(21_000);
const { key } = ASHA;
const posts: Action = {
  kind: 'invoke',
  client: 'asha',
  act: { kind: 'change', key, change: { kind: 'add', amount: 1 } },
};
const reads = (client: string): Action => ({ kind: 'invoke', client, act: { kind: 'check', key } });
const backboneFails: Action = { kind: 'cut', fibres: BACKBONE.fibres };

/** A demo in which client Asha posts in Mumbai, then reads her own posts from Kolkata. */
const journey = (id: string, ...first: TryStep[]): Try => ({
  id,
  from,
  steps: [
    ...first,
    step(1500, posts, `try.${id}.1`),
    step(5000, { kind: 'move', client: 'asha', host: 'kolkata' }),
    step(6500, reads('asha'), `try.${id}.2`),
  ],
});

export const STORY: SystemStory = {
  tries: [
    journey('vanishes', step(0, { kind: 'strategy', name: 'eventual' })),
    journey('session'),
    journey('cut', step(500, { kind: 'cut', fibres: MUMBAI_OFF.fibres })),
    {
      id: 'october',
      from,
      steps: [
        step(0, { kind: 'settings', settings: WITHDRAW }),
        step(1500, backboneFails, 'try.october.1'),
        step(5000, posts, 'try.october.2'),
      ],
    },
    {
      id: 'routes-stay',
      from,
      steps: [
        step(1500, backboneFails),
        step(3500, posts, 'try.routes-stay.1'),
        step(6000, reads('ravi'), 'try.routes-stay.2'),
      ],
      endings: [{ if: [['home-answered', '>=', 0]], say: 'end.routes-stay' }],
    },
  ],
  endings: [
    { if: [['withdrawn', '>=', 1]], say: 'end.withdrawn' },
    { if: [['missing', '>=', 1]], say: 'end.missing' },
    { if: [['own-refused', '>=', 1]], say: 'end.refused' },
    { if: [['asha-latency', '>=', 0]], say: 'end.seen' },
    { say: 'end.none-missing' },
  ],
};
