// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectedDelay, sampleDelay } from '../../../src/engine/kernel/delay.ts';
import type { DelayDistribution } from '../../../src/engine/kernel/delay.ts';
import {
  uniformInteger,
  KeyedRandom,
  mixHash,
  createRandomPurpose,
} from '../../../src/engine/kernel/random.ts';
import { exp, ln, power } from '../../../src/engine/kernel/exact-math.ts';
import { forAll } from '../../for-all.ts';

const bits = (x: number): string => Buffer.from(new Float64Array([x]).buffer).toString('hex');

function relative(actual: number, wanted: number): number {
  return wanted === 0 ? Math.abs(actual) : Math.abs(actual / wanted - 1);
}

test('ln, exp and power agree with Math to 1e-13', async () => {
  const positive = fc.double({ min: 1e-300, max: 1e300, noNaN: true });
  await forAll(2000, positive, (x) => {
    expect(relative(ln(x), Math.log(x))).toBeLessThan(2e-15);
  });
  await forAll(2000, fc.double({ min: 0.5, max: 2, noNaN: true }), (x) => {
    expect(relative(ln(x), Math.log(x))).toBeLessThan(2e-15);
  });
  await forAll(2000, fc.double({ min: -700, max: 700, noNaN: true }), (x) => {
    expect(relative(exp(x), Math.exp(x))).toBeLessThan(1e-13);
  });
  const base = fc.double({ min: 1e-10, max: 1, noNaN: true });
  await forAll(2000, base, fc.double({ min: -10, max: 10, noNaN: true }), (x, y) => {
    expect(relative(power(x, y), x ** y)).toBeLessThan(1e-13);
  });
});

test('ln and exp return exact values for edge cases', () => {
  expect([ln(1), ln(0), ln(Infinity), exp(0), exp(-Infinity), exp(Infinity)]).toEqual([
    0,
    -Infinity,
    Infinity,
    1,
    0,
    Infinity,
  ]);
  expect([ln(-1), ln(NaN), exp(NaN)]).toEqual([NaN, NaN, NaN]);
  expect([exp(-746), exp(710)]).toEqual([0, Infinity]);
  expect(relative(exp(709.7), Math.exp(709.7))).toBeLessThan(1e-13);
});

test('`ln` and `exp` return exactly the recorded bit patterns, so results are the same in every JavaScript engine', () => {
  const values = [
    ln(2),
    ln(10),
    ln(0.1),
    ln(1e-9),
    exp(1),
    exp(-1),
    exp(10),
    exp(-300),
    power(0.3, -0.4),
  ];
  expect(values.map(bits)).toMatchInlineSnapshot(`
    [
      "ef39fafe422ee63f",
      "1655b5bbb16b0240",
      "1555b5bbb16b02c0",
      "b8ff2bf327b934c0",
      "6a57148b0abf0540",
      "38ef2c36568bd73f",
      "600595cf9d82d540",
      "f7493a9c6345e224",
      "4455addcf7e5f93f",
    ]
  `);
});

test('a keyed random draw depends on the seed and on every argument, but not on earlier draws', () => {
  const key: [number, number, number, number, number, number] = [1, 2, 3, 4, 5, 6];
  const fresh = new KeyedRandom(7).uniform(createRandomPurpose('p'), ...key);
  const draws = new KeyedRandom(7);
  for (let i = 0; i < 100; i++) draws.uniform(createRandomPurpose('p'), i, 0, 0, 0, 0, 0);
  expect(draws.uniform(createRandomPurpose('p'), ...key)).toBe(fresh);
  const others = key.map((_, i) => {
    const [entity, a, b, c, cause, index] = key.with(i, 9);
    return draws.uniform(createRandomPurpose('p'), entity!, a!, b!, c!, cause!, index!);
  });
  others.push(draws.uniform(createRandomPurpose('q'), ...key));
  others.push(new KeyedRandom(8).uniform(createRandomPurpose('p'), ...key));
  // Arguments and seeds that differ only above their low 32 bits must also give different draws.
  others.push(draws.uniform(createRandomPurpose('p'), 1, 2, 3, 4, 5 + 2 ** 32, 6));
  others.push(new KeyedRandom(7 + 2 ** 32).uniform(createRandomPurpose('p'), ...key));
  expect(new Set([fresh, ...others]).size).toBe(others.length + 1);
});

test('draws for adjacent keys are uniform and independent', () => {
  const draws = new KeyedRandom(1);
  const count = 40_000;
  const cells = new Array<number>(256).fill(0);
  let previous = 0.5;
  for (let i = 0; i < count; i++) {
    const value = draws.uniform(createRandomPurpose('p'), 3, 0, 1, 2, i, 0);
    expect(value >= 0 && value < 1).toBe(true);
    cells[Math.floor(value * 16) * 16 + Math.floor(previous * 16)]!++;
    previous = value;
  }
  const mean = count / 256;
  const chiSquare = cells.reduce((sum, cell) => sum + (cell - mean) ** 2 / mean, 0);
  // Chi-square with 255 degrees of freedom has mean 255 and standard deviation 22.6.
  expect(chiSquare).toBeGreaterThan(255 - 5 * 22.6);
  expect(chiSquare).toBeLessThan(255 + 5 * 22.6);
});

test('flipping one input bit flips half of the hash bits on average', () => {
  let flips = 0;
  for (let i = 0; i < 1000; i++) {
    for (let bit = 0; bit < 32; bit++) {
      let difference = mixHash(i, 12345) ^ mixHash(i, 12345 ^ (1 << bit));
      for (; difference !== 0; difference &= difference - 1) flips++;
    }
  }
  expect(flips / 32_000).toBeGreaterThan(15.5);
  expect(flips / 32_000).toBeLessThan(16.5);
});

test('`uniformInteger` reaches both ends of its range and stays within it', () => {
  expect([
    uniformInteger(3, 5, 0),
    uniformInteger(3, 5, 0.5),
    uniformInteger(3, 5, 1 - 2 ** -32),
  ]).toEqual([3, 4, 5]);
});

const simple: fc.Arbitrary<DelayDistribution> = fc.oneof(
  fc.record({ kind: fc.constant('constant'), micros: fc.integer({ min: 1, max: 1e6 }) }),
  fc
    .tuple(fc.integer({ min: 1, max: 1e6 }), fc.nat(1e6))
    .map(([min, width]) => ({ kind: 'uniform' as const, min, max: min + width })),
  fc.record({
    kind: fc.constant('exponential'),
    mean: fc.integer({ min: 1, max: 1e6 }),
    min: fc.nat(1e6),
  }),
  fc.record({
    kind: fc.constant('pareto'),
    scale: fc.integer({ min: 1, max: 1e6 }),
    alpha: fc.double({ min: 0.1, max: 100, noNaN: true }),
  }),
);
const unit = fc.nat(2 ** 32 - 1).map((x) => x / 2 ** 32);

test('a sampled delay is a whole number of microseconds, and never decreases as the random draw grows', async () => {
  await forAll(simple, unit, unit, (delay, a, b) => {
    const low = sampleDelay(delay, Math.min(a, b));
    const high = sampleDelay(delay, Math.max(a, b));
    expect(Number.isSafeInteger(low) && low >= 0).toBe(true);
    expect(low).toBeLessThanOrEqual(high);
  });
});

test('for each kind of delay distribution, the mean of many samples is close to the computed expected value', () => {
  const delays: DelayDistribution[] = [
    { kind: 'constant', micros: 700 },
    { kind: 'uniform', min: 16_000, max: 18_000 },
    { kind: 'exponential', mean: 2000, min: 500 },
    { kind: 'pareto', scale: 1000, alpha: 4 },
  ];
  delays.push({ kind: 'mixture', parts: delays.map((of, i) => ({ weight: i + 1, of })) });
  const draws = new KeyedRandom(5);
  for (const delay of delays) {
    let sum = 0;
    for (let i = 0; i < 20_000; i++) {
      sum += sampleDelay(delay, draws.uniform(createRandomPurpose('p'), 0, 0, 0, 0, i, 0));
    }
    expect(relative(sum / 20_000, expectedDelay(delay))).toBeLessThan(0.03);
  }
});

test('a mixture of delay distributions samples each component in proportion to its weight', () => {
  const delay: DelayDistribution = {
    kind: 'mixture',
    parts: [
      { weight: 3, of: { kind: 'constant', micros: 1 } },
      { weight: 1, of: { kind: 'constant', micros: 2 } },
    ],
  };
  const drawn = [0, 0.25, 0.7499, 0.7501, 1 - 2 ** -32].map((draw) => sampleDelay(delay, draw));
  expect(drawn).toEqual([1, 1, 1, 2, 2]);
});
