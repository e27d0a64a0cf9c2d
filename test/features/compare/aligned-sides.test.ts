import { expect, test } from 'vitest';
import { alignedSides } from '../../../src/features/compare/aligned-sides.ts';

const side = (name: string, closed: number) => ({ name, answered: closed, closed });
const outcomes = (since: number, ...sides: object[]) =>
  ({ window: { kind: 'fault', since }, sides }) as never;
const PERIODS = [{ since: 5, until: 8, sides: [side('village', 1), side('metro', 1)] }] as never;

test('a side whose requests are all still waiting keeps the row that another run has', () => {
  expect(alignedSides(outcomes(5, side('metro', 3)), PERIODS, ['metro', 'village'])).toEqual([
    side('village', 0),
    side('metro', 3),
  ]);
});

test('a branch does not list the sides of another branch’s partition', () => {
  expect(alignedSides(outcomes(5, side('metro', 3)), PERIODS, ['metro', 'town'])).toEqual([
    side('metro', 3),
  ]);
});

test('a later fault without a partition has no sides', () => {
  expect(alignedSides(outcomes(9), PERIODS, ['metro'])).toEqual([]);
});

test('a window of an earlier partition keeps its own sides', () => {
  const own = [side('north', 2), side('south', 4)];
  expect(alignedSides(outcomes(1, ...own), PERIODS, ['north', 'south', 'metro'])).toEqual(own);
});
