import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  diffFields,
  diffOverwrittenEntry,
  topLevelFields,
} from '../../../../src/tools/model/challenge/cause/changes.ts';

const fields = (state: object) =>
  new Map(Object.entries(state).map(([name, value]) => [name, JSON.stringify(value)]));
const changes = (before: object, after: object) => diffFields(fields(before), fields(after));

test('short values are shown whole, and unchanged fields are left out', () => {
  expect(changes({ term: 1, role: 'leader', gone: [] }, { term: 2, role: 'leader' })).toEqual([
    { field: 'term', before: '1', after: '2' },
    { field: 'gone', before: '[]', after: undefined },
  ]);
});

const note = 'x'.repeat(80);

test('each change within a long value is named as the code would read it', () => {
  const state = (acks: number[], phase: string) => ({
    pending: { 7: { acks, note, 'next phase': phase } },
  });
  expect(changes(state([0], 'read'), state([0, 2], 'write'))).toEqual([
    { field: 'pending[7].acks', before: '[0]', after: '[0,2]' },
    { field: 'pending[7]["next phase"]', before: '"read"', after: '"write"' },
  ]);
});

test('a Set within a long Map is named by the keys that the user chose', () => {
  const state = (...acks: number[]) => ({
    pending: { 'new Map': [['a', { note, acks: { 'new Set': acks } }]] },
  });
  expect(changes(state(0), state(0, 2))).toEqual([
    { field: 'pending.get("a").acks', before: '{"new Set":[0]}', after: '{"new Set":[0,2]}' },
  ]);
});

test('an item that a long array loses is shown at its index', () => {
  expect(changes({ log: [note, 5] }, { log: [note] })).toEqual([
    { field: 'log[1]', before: '5', after: undefined },
  ]);
});

const numbers = Array.from({ length: 50 }, (_, index) => index);
const queue = [1, 2, 3, 4].map((id) => ({ id, amount: -id, note }));

test.each([
  ['is cleared', { note, acks: 2 }, null],
  ['shifts all its items', numbers, numbers.slice(1)],
  ['shifts a few long items', queue, queue.slice(1)],
  ['changes only the order of its keys', { note, acks: 2 }, { acks: 2, note }],
  ['is a text', `${note}a`, `${note}b`],
  ['has a long key', { [note]: 1 }, { [note]: 2 }],
])('a long value that %s is one change', (_, old, current) => {
  const found = changes({ value: old }, { value: current });
  expect(found.map(({ field }) => field)).toEqual(['value']);
  expect(found[0].before).not.toBe(found[0].after);
});

test('a changed value never looks the same before and after, and stays short', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (old, current) => {
      const found = changes({ log: [note, old] }, { log: [note, current] });
      expect(found.length > 0).toBe(JSON.stringify(old) !== JSON.stringify(current));
      for (const { before = '', after = '' } of found) {
        expect(before).not.toBe(after);
        expect(Math.max(before.length, after.length)).toBeLessThanOrEqual(82);
      }
    }),
  );
});

test('an overwritten entry of the list is a change, unlike one that is added or removed', () => {
  expect(diffOverwrittenEntry(['1', '2'], ['1', '3'])).toEqual([
    { field: 'list.get(1)', before: '2', after: '3' },
  ]);
  expect(diffOverwrittenEntry(['1', '2'], ['1'])).toEqual([]);
  expect(diffOverwrittenEntry(['1'], ['1', '2'])).toEqual([]);
});

test('a long object that is added shows its short members', () => {
  expect(changes({}, { op: { request: { note }, heard: [0] } })[0].after).toBe(
    '{"request":{…},"heard":[0]}',
  );
});

test.each([
  ['{}', []],
  ['{"term":1,"7":2}', ['state[7]', 'state.term']],
  ['{"new Set":[1]}', ['state']],
  ['3', ['state']],
])('the state %s has the fields %j', (json, names) => {
  expect([...topLevelFields('state', json).keys()]).toEqual(names);
});
