import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changesBetween } from '../../../src/engine/challenge/cause/changes.ts';

const fields = (state: object) =>
  new Map(Object.entries(state).map(([name, value]) => [name, JSON.stringify(value)]));
const changes = (before: object, after: object) => changesBetween(fields(before), fields(after));

test('short values are shown whole, and unchanged fields are left out', () => {
  expect(changes({ term: 1, role: 'leader', gone: [] }, { term: 2, role: 'leader' })).toEqual([
    { field: 'term', before: '1', after: '2' },
    { field: 'gone', before: '[]', after: undefined },
  ]);
});

test('a long value is shown from the key whose value changed', () => {
  const request = { id: 7, kind: 'add', key: 'wallet', amount: -400, client: 'asha', at: 3000 };
  expect(
    changes({ pending: { request, acks: [0] } }, { pending: { request, acks: [0, 2] } }),
  ).toEqual([{ field: 'pending', before: '…"acks":[0]}', after: '…"acks":[0,2]}' }]);
});

test('a Set within a long value is shown under its own name', () => {
  const state = (...acks: number[]) => ({
    pending: { note: 'x'.repeat(80), acks: { 'new Set': acks } },
  });
  expect(changes(state(0), state(0, 2))[0].after).toBe('…"acks":{"new Set":[0,2]}}');
});

test('a changed value never looks the same before and after, and stays short', () => {
  fc.assert(
    fc.property(fc.array(fc.jsonValue(), { minLength: 8 }), fc.jsonValue(), (shared, added) => {
      const [{ before, after }] = changes({ log: shared }, { log: [...shared, added] });
      expect(before).not.toBe(after);
      expect(Math.max(before.length, after.length)).toBeLessThanOrEqual(82);
    }),
  );
});
