import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import type { Action, SystemStory, Try, TryStep } from '../story.ts';
import { minute, tapAgain } from './scenario.ts';

const lately = (service: string) =>
  ({ measure: 'availability', service, last: ms(10_000), unit: 'share' }) as const;

export const STORY_READINGS: Readings = {
  'stock-lately': lately('stock'),
  'pay-lately': lately('pay'),
  'delhi-now': { ...lately('pay'), last: ms(5000), site: 'delhi' },
  'elsewhere-now': { ...lately('pay'), last: ms(5000), site: ['mumbai', 'bengaluru'] },
};

const START = -2;

/** Builds a demo step. `time` is in minutes after the sale opens, on the case study's fictional clock. */
const at = (time: number, action: Action | null, say?: string): TryStep => ({
  after: minute(time) - minute(START),
  ...(action && { action }),
  ...(say && { say }),
});
const speed = (factor: number): Action => ({ kind: 'speed', factor });

const sale = (id: string, ...steps: TryStep[]): Try => ({
  id,
  from: minute(START),
  view: { service: 'pay', key: 'account-0' },
  steps,
});
const ROOM_FIRST = [
  at(START, { kind: 'strategy', name: 'room-first' }),
  at(START, speed(1.5)),
  at(2, null, 'say.full'),
  at(7, null, 'say.room'),
];

export const STORY: SystemStory = {
  clock: { hour: ms(60_000) },
  tries: [
    sale(
      'day',
      at(START, speed(2)),
      at(3, null, 'say.full'),
      at(8, speed(10)),
      at(64, null, 'say.pay-ap'),
      at(126, null, 'say.pay-cp'),
      at(180, speed(2)),
      at(183, null, 'say.room-late'),
    ),
    {
      ...sale(
        'stock',
        at(START, speed(4)),
        at(3, null, 'say.full'),
        at(20, speed(8), 'say.stock-ap'),
        at(60, null, 'say.forgotten'),
        at(90, null),
      ),
      view: { service: 'stock', key: 'deal' },
    },
    sale('room-first', ...ROOM_FIRST, at(12, speed(15)), at(80, null, 'say.line'), at(183, null)),
    {
      ...sale(
        'again',
        at(START, { kind: 'settings', settings: tapAgain('new') }),
        at(START, speed(1)),
        at(3, null, 'say.new-id'),
        at(7, null, 'say.twice'),
        at(10, { kind: 'settings', settings: tapAgain('same') }, 'say.same-id'),
      ),
      endings: [{ if: [['charged-twice', 'is', 0]], say: 'end.same-id' }],
    },
    {
      ...sale(
        'cut',
        ...ROOM_FIRST,
        at(11, { kind: 'cut', fibres: ['mumbai-delhi', 'delhi-bengaluru'] }, 'say.cut'),
        at(17, null),
      ),
      endings: [{ say: 'end.cut' }],
    },
  ],
  endings: [
    { if: [['oversold', '>=', 1]], say: 'end.oversold', continues: true },
    { if: [['charged-twice', '>=', 1]], say: 'end.twice' },
    { if: [['waiting', '>=', 1]], say: 'end.waiting' },
    { if: [['untold', '>=', 1]], say: 'end.untold' },
    { say: 'end.calm' },
  ],
};
