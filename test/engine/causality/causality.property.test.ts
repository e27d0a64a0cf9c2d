// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  INITIAL_STAMP,
  compareStamps,
  compareVersionsByStamp,
} from '../../../src/engine/causality/stamp.ts';
import type { Stamp } from '../../../src/engine/causality/stamp.ts';
import {
  EMPTY_VERSION_VECTOR,
  advanceVector,
  compareVectors,
  dominates,
  joinVectors,
} from '../../../src/engine/causality/version-vector.ts';
import type { VersionVector } from '../../../src/engine/causality/version-vector.ts';
import { forAll } from '../../for-all.ts';

const vector: fc.Arbitrary<VersionVector> = fc.array(fc.nat(3), { maxLength: 4 });
const stamp: fc.Arbitrary<Stamp> = fc.tuple(fc.nat(3), fc.nat(3));
const same = (a: VersionVector, b: VersionVector): boolean => compareVectors(a, b) === 'equal';

test('version vector join is idempotent, commutative and associative, with the empty vector as identity', async () => {
  await forAll(vector, vector, vector, (a, b, c) => {
    expect(same(joinVectors(a, a), a)).toBe(true);
    expect(same(joinVectors(a, b), joinVectors(b, a))).toBe(true);
    expect(same(joinVectors(joinVectors(a, b), c), joinVectors(a, joinVectors(b, c)))).toBe(true);
    expect(same(joinVectors(a, EMPTY_VERSION_VECTOR), a)).toBe(true);
  });
});

test('the join of two version vectors is the least vector that dominates both', async () => {
  await forAll(vector, vector, vector, (a, b, upper) => {
    const joined = joinVectors(a, b);
    expect(dominates(joined, a) && dominates(joined, b)).toBe(true);
    if (dominates(upper, a) && dominates(upper, b)) expect(dominates(upper, joined)).toBe(true);
  });
});

test('`dominates` is a partial order on version vectors', async () => {
  await forAll(vector, vector, vector, (a, b, c) => {
    expect(dominates(a, a)).toBe(true);
    if (dominates(a, b) && dominates(b, c)) expect(dominates(a, c)).toBe(true);
    if (dominates(a, b) && dominates(b, a)) expect(compareVectors(a, b)).toBe('equal');
  });
});

test('swapping the two version vectors passed to `compare` mirrors its result', async () => {
  const mirrored = { equal: 'equal', before: 'after', after: 'before', concurrent: 'concurrent' };
  await forAll(vector, vector, (a, b) => {
    expect(compareVectors(b, a)).toBe(mirrored[compareVectors(a, b)]);
  });
});

test('incrementing a version vector gives a later one, and increments by two different replicas are concurrent', async () => {
  await forAll(vector, fc.nat(3), (from, replica) => {
    const next = advanceVector(from, replica, (from[replica] ?? 0) + 1);
    expect(compareVectors(next, from)).toBe('after');
    const other = advanceVector(from, replica + 1, (from[replica + 1] ?? 0) + 1);
    expect(compareVectors(next, other)).toBe('concurrent');
  });
});

test('timestamps are totally ordered, and all are greater than FIRST_STAMP', async () => {
  await forAll(stamp, stamp, stamp, (a, b, c) => {
    expect(Math.sign(compareStamps(a, b))).toBe(-Math.sign(compareStamps(b, a)) + 0);
    if (compareStamps(a, b) === 0) expect(a).toEqual(b);
    if (compareStamps(a, b) > 0 && compareStamps(b, c) > 0) {
      expect(compareStamps(a, c)).toBeGreaterThan(0);
    }
    expect(compareStamps(a, INITIAL_STAMP)).toBeGreaterThan(0);
  });
});

test('versions are ordered by timestamp, with ties broken by id', () => {
  const dated = (time: number, id: number) => ({ stamp: [time, 0], value: { id } }) as const;
  expect(compareVersionsByStamp(dated(2, 1), dated(1, 9))).toBeGreaterThan(0);
  expect(compareVersionsByStamp(dated(1, 9), dated(1, 8))).toBeGreaterThan(0);
  expect(compareVersionsByStamp(dated(1, 8), dated(1, 9))).toBeLessThan(0);
  expect(compareVersionsByStamp(dated(1, 9), dated(1, 9))).toBe(0);
});
