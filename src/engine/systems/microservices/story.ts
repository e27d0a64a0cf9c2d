import { SECOND } from '../../model.ts';
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { ideallyZero, mustBeZero } from '../controls.ts';
import { on } from '../story.ts';
import type { SystemStory, Try, TryStep } from '../story.ts';
import { FIRST_CALL } from './claims.ts';
import { FIRST_ORDER, LOOKS } from './read-model.ts';
import { BALANCE, keyOf, lineOf, orderBy } from './scenario.ts';

const spentBy = (diner: string) =>
  ({ op: 'minus', of: [BALANCE, { measure: 'stored', service: 'pay', key: keyOf(diner) }], unit: 'rupees' }) as const;

export const STORY_READINGS: Readings = {
  'meera-paid': spentBy('meera'),
  'kabir-paid': spentBy('kabir'),
  'own-unfinished': { measure: 'inProgress', manual: true, unit: 'count' },
  'own-wait': { measure: 'completionTime', manual: true, stage: ['served', 'cancelled'], since: 12 * SECOND, unit: 'ms' },
};

const demo = (id: string, diner: string, steps: TryStep[]): Try => ({
  id,
  // By now all the other diners have begun to order.
  from: 12 * SECOND,
  view: { service: 'desk', key: keyOf(diner) },
  steps,
  endings: [{ say: `end.${id}` }],
});

/** The diner's order reaches the kitchen after 5 s, in the middle of a cut. */
const cutOff = (id: string, diner: string, callee: string): Try => ({
  ...demo(id, diner, [
    { action: orderBy(diner) },
    on(`say.${diner}-orders`, [`${diner}-paid`, '>=', 1]),
    { after: ms(3000), action: { kind: 'cut', fibres: lineOf(callee) } },
    { after: ms(6200), say: `try.${id}.2` },
    { after: ms(8000), action: { kind: 'repair' } },
    { ...on(`try.${id}.3`, ['own-unfinished', 'is', 0]), wait: ms(1500) },
  ]),
  chapter: callee,
});

const coldStart = (id: string): Try => ({
  ...demo(id, 'meera', [
    { after: ms(100), say: 'say.cold' },
    { after: ms(1100), say: `try.${id}.2` },
    on(`try.${id}.3`, ['meera-paid', '>=', 1]),
    { wait: ms(200) },
  ]),
  chapter: 'cold-start',
  variant: 'cold-start',
  from: FIRST_CALL,
});

const list = (id: string, symptom: string): Try => ({
  id,
  chapter: 'list',
  variant: id,
  from: FIRST_ORDER,
  view: { service: 'orders', key: keyOf('meera') },
  mechanism: { view: 'log', id: 'list' },
  steps: [{ say: `try.${id}.1` }, on(`try.${id}.2`, [symptom, '>=', 1]), on(`try.${id}.3`, ['lists', 'is', LOOKS])],
  endings: [{ say: `end.${id}` }],
});

export const STORY: SystemStory = {
  chapters: [
    { id: 'kitchen', columns: [mustBeZero('no-lunch'), { reading: 'own-wait' }] },
    { id: 'pay', columns: [mustBeZero('no-lunch'), ideallyZero('kabir-paid')] },
    { id: 'list', columns: [ideallyZero('stale-lists'), ideallyZero('forwarded')] },
    { id: 'cold-start', columns: [mustBeZero('done-twice'), { reading: 'meera-paid' }] },
  ],
  tries: [
    { ...cutOff('dual-write', 'meera', 'kitchen'), strategy: 'dual-write' },
    cutOff('outbox', 'meera', 'kitchen'),
    { ...cutOff('refund-once', 'kabir', 'pay'), strategy: 'refund-once' },
    cutOff('saga', 'kabir', 'pay'),
    list('read-model', 'stale-lists'),
    list('own-writes', 'forwarded'),
    { ...coldStart('no-key'), strategy: 'no-key' },
    coldStart('key'),
  ],
};
