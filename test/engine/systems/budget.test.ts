/** Tests that validating a system does bounded work, measured as the number of scenario variants that it builds. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { toSystemFile, systemOf } from '../../../src/engine/systems/carried.ts';
import { validateSystem } from '../../../src/engine/systems/schema.ts';
import { SetupResolver } from '../../../src/engine/systems/setup-resolver.ts';

beforeEach(() => void vi.spyOn(SetupResolver.prototype, 'resolve'));
afterEach(() => vi.restoreAllMocks());

/** Counts the scenarios that `SetupResolver.resolve` built. Cache hits return the same object, so they count once. */
function resolutions(): number {
  const { results } = vi.mocked(SetupResolver.prototype).resolve.mock;
  return new Set(results.filter(({ type }) => type === 'return').map(({ value }) => value)).size;
}

/** Builds the maximum number of demos (16) and steps per demo (64) that a system may have. */
const triesOf = (action: (step: number) => object) =>
  Array.from({ length: 16 }, (_, i) => ({
    id: `try-${i}`,
    from: 0,
    steps: Array.from({ length: 64 }, (__, j) => ({ after: 0, action: action(64 * i + j) })),
  }));
const switching = triesOf((step) => ({ kind: 'mode', mode: step % 2 ? 'cp' : 'ap' }));

test('validating a system resolves each distinct configuration only once, however many demo steps use it', () => {
  expect(systemOf({ ...mumbai, system: { demos: switching } })?.record.demos).toHaveLength(16);
  expect(resolutions()).toBe(3);
});

test('validating a system builds each distinct scenario only once, even when it drops an invalid demo', () => {
  const demos = switching.with(0, { ...switching[0]!, host: 'nowhere' } as (typeof switching)[0]);
  expect(systemOf({ ...mumbai, system: { demos } })?.record.demos).toHaveLength(15);
  expect(resolutions()).toBe(3);
});

test('validation rejects a system with more than 128 distinct configurations, and resolves only the first 128', () => {
  const demos = triesOf((step) => ({
    kind: 'settings',
    settings: [{ path: 'detectionDelay', value: 1000 * (step + 1) }],
  }));
  expect(systemOf({ ...mumbai, system: { demos } })).toBeUndefined();
  expect(resolutions()).toBe(128);
  expect(validateSystem(toSystemFile(mumbai, { demos })).problems).toEqual([
    { kind: 'too-large', path: '', parameters: { limit: 128, of: 'setups' } },
  ]);
});
