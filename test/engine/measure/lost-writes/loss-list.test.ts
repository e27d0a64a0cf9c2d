import { expect, test } from 'vitest';
import { LostWriteList } from '../../../../src/engine/measure/lost-writes/loss-list.ts';
import { packOperationId } from '../../../../src/engine/model.ts';

const WRITE = packOperationId(0, 0);
const UPDATE = packOperationId(1, 0);
const lossAt = (at: number) => ({ version: WRITE, key: 'wallet', at });

function lostDuringUpdateOf(key: string): LostWriteList {
  const losses = new LostWriteList();
  losses.onInvoked({ id: UPDATE, op: { f: 'update', key } });
  losses.onCoordinated(UPDATE, key);
  losses.add(lossAt(1));
  losses.report();
  return losses;
}

test('a loss is pending until an update of its key ends, in each clone separately', () => {
  const losses = lostDuringUpdateOf('wallet');
  const copy = losses.clone();
  losses.onEnded(UPDATE);
  expect(losses.current).toEqual([lossAt(1)]);
  expect(copy.current).toEqual([]);
});

test.each([
  ['before', 'wallet', 2],
  ['after', 'another key', 1],
])(
  'a write that returns %s its loss was reported, and is lost again, is logged once',
  (_, key, loggedAt) => {
    const original = lostDuringUpdateOf(key);
    original.retract(WRITE);
    expect(original.current).toEqual([]);
    const losses = original.clone();
    losses.add(lossAt(2));
    losses.onEnded(UPDATE);
    expect(losses.current).toEqual([lossAt(2)]);
    expect(losses.found.items).toEqual([lossAt(loggedAt)]);
  },
);
