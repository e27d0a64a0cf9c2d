import type { Readings } from '../../reading/types.ts';
import type { Action, SystemStory, TryStep } from '../story.ts';
import { REFUSED } from './controls.ts';
import { hour } from './scenario.ts';

export const STORY_READINGS: Readings = {
  'answers-gained': {
    op: 'minus',
    of: [{ ...REFUSED, strategy: 'hands-off' }, REFUSED],
    unit: 'count',
  },
  'refused-last-hour': { ...REFUSED, last: hour(1), unit: 'count' },
  'requests-last-hour': { ...REFUSED, measure: 'requests', last: hour(1), unit: 'count' },
};

const START = 3;
const NIGHT = { from: hour(START), view: { service: 'orders', key: 'order-1' }, host: 'andheri' };

/** Builds a demo step. `time` is the hour of day in the monsoon story, e.g. 3 for 3 a.m. */
const at = (time: number, action: Action | null, say?: string): TryStep => ({
  after: Math.round(hour(time - START)),
  ...(action && { action }),
  ...(say && { say }),
});
const speed = (factor: number): Action => ({ kind: 'speed', factor });
const takeBack = (...ids: string[]): Action => ({
  kind: 'settings',
  settings: ids.map((id) => ({ path: `timeline.${id}.off`, value: true })),
});

/** Builds a demo of the monsoon scenario. It ends at 12:30 on the story's clock, an hour after the repair. */
const night = (id: string, first: Action[], captions: readonly [number, string][]) => ({
  id,
  ...NIGHT,
  steps: [
    ...first.map((action) => at(START, action)),
    at(START, speed(3)),
    at(5.5, speed(10)),
    at(10, speed(4)),
    at(12, null),
    ...captions.map(([time, say]) => at(time, null, say)),
  ].sort((a, b) => a.after! - b.after!),
});

export const STORY: SystemStory = {
  clock: { hour: hour(1) },
  tries: [
    night(
      'night',
      [],
      [
        [4.1, 'say.refused'],
        [5.1, 'say.ap'],
        [10.1, 'say.cp'],
        [11.6, 'say.overwritten'],
      ],
    ),
    night(
      'hands-off',
      [takeBack('to-ap', 'to-cp')],
      [
        [4.1, 'say.refused'],
        [5.1, 'say.waiting'],
        [11.6, 'say.caught-up'],
      ],
    ),
    night(
      'stay',
      [{ kind: 'strategy', name: 'stay' }],
      [
        [4.1, 'say.refused'],
        [5.1, 'say.ap'],
        [10.1, 'say.still-ap'],
        [11.6, 'say.overwritten'],
      ],
    ),
    night(
      'forward',
      [{ kind: 'strategy', name: 'forward' }],
      [
        [4.1, 'say.forward'],
        [11.6, 'say.merged'],
      ],
    ),
  ],
  endings: [
    {
      if: [
        ['orders-lost', '>=', 1],
        ['answers-gained', '>=', 1],
      ],
      say: 'end.traded',
    },
    { if: [['orders-lost', '>=', 1]], say: 'end.lost' },
    { if: [['violations', '>=', 1]], say: 'end.diverged' },
    { if: [['answers-gained', '>=', 1]], say: 'end.gained' },
    { if: [['andheri-unanswered', '>=', 1]], say: 'end.refused' },
    { say: 'end.calm' },
  ],
};
