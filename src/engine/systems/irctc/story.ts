import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, Try, TryStep } from '../story.ts';
import { CUT_MUMBAI, TEN_O_CLOCK } from './scenario.ts';

const speed = (factor: number): Action => ({ kind: 'speed', factor });
const CUT = step(0, { kind: 'settings', settings: CUT_MUMBAI }, 'say.cut');

/** A demo that starts 0.5 s before booking opens, and plays the rush in slow motion. */
const rush = (id: string, strategy: string, ...steps: TryStep[]): Try => ({
  id,
  from: TEN_O_CLOCK - ms(500),
  steps: [
    step(0, { kind: 'strategy', name: strategy }),
    step(0, speed(0.25)),
    step(2700, speed(2)),
    ...steps,
  ].sort((a, b) => a.after - b.after),
});

export const STORY: SystemStory = {
  tries: [
    rush('plain', 'plain', step(1200, null, 'say.full'), step(2400, null, 'say.retry'), step(7000)),
    rush('room', 'room', step(1200, null, 'say.room'), step(3100, null, 'say.gone'), step(6000)),
    rush('later', 'later', step(900, null, 'say.own-list'), step(2200, null, 'say.merged')),
    rush('cut', 'plain', CUT, step(4000, speed(5), 'say.silence'), step(25_000)),
    rush('split', 'split', CUT, step(1500, null, 'say.own-berths'), step(3000, null, 'say.unsold')),
  ],
  endings: [
    { if: [['sold-twice', '>=', 1]], say: 'end.sold-twice' },
    {
      if: [
        ['confirmed', '>=', 1],
        ['mumbai-answered', 'is', 0],
      ],
      say: 'end.cut-off',
    },
    {
      if: [
        ['empty', '>=', 1],
        ['sold-out', '>=', 1],
      ],
      say: 'end.empty',
    },
    { if: [['retried', '>=', 1]], say: 'end.retried' },
    { if: [['confirmed', '>=', 1]], say: 'end.orderly' },
    { say: 'end.early' },
  ],
};
