import { expect, test } from 'vitest';
import { alignedSides } from '../../../src/features/compare/aligned-sides.ts';

const side = (name: string, closed: number) => ({ name, answered: closed, closed });
const outcomes = (since: number, ...sides: object[]) =>
  ({ window: { kind: 'fault', since }, sides }) as never;

test('a side whose requests are all still waiting keeps its row', () => {
  const waiting = outcomes(5, side('metro', 3));
  const answering = outcomes(5, side('village', 2), side('metro', 4));
  expect(alignedSides(waiting, [waiting, answering])).toEqual([
    side('village', 0),
    side('metro', 3),
  ]);
});

test('a branch does not list the sides of another branch’s partition', () => {
  const own = outcomes(5, side('metro', 3));
  expect(alignedSides(own, [own, outcomes(9, side('village', 2))])).toEqual([side('metro', 3)]);
});
