import { expect, test } from 'vitest';
import { VisitedConfigurations } from '../../../../src/engine/checker/search/configurations.ts';

test('the linearizability search’s cache recognizes every search state added to it', () => {
  const known = new VisitedConfigurations();
  const all = Array.from({ length: 1000 }, (_, at) => [at % 7, at]);
  for (const each of all) expect(known.add(each, [1, 1])).toBe(true);
  const before = known.comparisonCount;
  for (const each of all) expect(known.add(each, [1, 1])).toBe(false);
  expect(known.comparisonCount).toBeGreaterThanOrEqual(before + all.length);
});

test('the search cache prunes a state if it has already reached that state using only some of the same indeterminate operations', () => {
  const known = new VisitedConfigurations();
  expect(known.add([5, 3], [1, 2])).toBe(true);
  expect(known.add([5, 3], [1, 3])).toBe(false);
  expect(known.add([5, 3], [2, 1])).toBe(true);
  expect(known.add([5, 3], [1, 1])).toBe(true);
});

test('the linearizability search’s cache tells apart two search states whose hashes collide', () => {
  const known = new VisitedConfigurations();
  expect(known.add([0, 0], [])).toBe(true);
  // This state's hash collides with that of [0, 0]. Pick new numbers if the hash function changes.
  expect(known.add([1, -423013408], [])).toBe(true);
  expect(known.comparisonCount).toBe(1);
});
