import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory } from '../story.ts';
import { DELHI_SATELLITES } from './scenario.ts';

const today = { strategy: 'today', mode: 'cp' } as const;
const refused = { measure: 'unanswered', unit: 'count' } as const;

export const STORY_READINGS: Readings = {
  'today-p50': { measure: 'latency', percentile: 50, operation: 'write', ...today, unit: 'ms' },
  'today-delhi-unanswered': { ...refused, site: 'delhi', ...today },
  'south-unanswered': { ...refused, site: ['mumbai', 'bengaluru'] },
};

const network = (name: string): Action => ({ kind: 'strategy', name });
const speed = (factor: number): Action => ({ kind: 'speed', factor });

/** The demo starts two seconds before the scripted partition cuts Delhi off. */
const BEFORE_STORM = { from: ms(8000), host: 'delhi-1' };

export const STORY: SystemStory = {
  tries: [
    {
      id: 'no-delay',
      from: ms(4000),
      host: 'delhi-1',
      steps: [
        step(0, speed(0.5)),
        step(2000, network('radio'), 'try.no-delay.1'),
        step(4000, network('nothing'), 'try.no-delay.2'),
        step(6200, speed(1), 'try.no-delay.3'),
      ],
    },
    {
      id: 'no-delay-ap',
      ...BEFORE_STORM,
      steps: [
        step(0, network('nothing')),
        step(0, { kind: 'mode', mode: 'ap' }),
        step(3000, null, 'try.no-delay-ap.1'),
      ],
    },
    {
      id: 'satellites',
      ...BEFORE_STORM,
      steps: [
        step(0, network('low-satellites')),
        step(3000, null, 'try.satellites.1'),
        step(8000, { kind: 'cut', fibres: DELHI_SATELLITES }, 'try.satellites.2'),
      ],
      endings: [{ if: [['delhi-now', 'is', 0]], say: 'end.satellites' }],
    },
    {
      id: 'coin',
      ...BEFORE_STORM,
      steps: [
        step(0, network('heads')),
        step(3000, null, 'try.coin.1'),
        step(8000, network('tails'), 'try.coin.2'),
      ],
      endings: [{ if: [['delhi-now', 'is', 0]], say: 'end.coin' }],
    },
  ],
  endings: [
    { if: [['violations', '>=', 1]], say: 'end.violations' },
    {
      if: [
        ['south-unanswered', '>=', 'delhi-unanswered'],
        ['south-unanswered', '>=', 20],
      ],
      say: 'end.south',
    },
    { if: [['delhi-unanswered', '>=', 1]], say: 'end.refused' },
    { say: 'end.answered' },
  ],
};
