import { expect, test } from 'vitest';
import {
  NO_BREAKERS,
  admitThroughBreakers,
  closeBreaker,
  recordBreakerTimeout,
} from '../../../../src/engine/protocol/raft/breakers.ts';
import type { CircuitBreakers } from '../../../../src/engine/protocol/raft/breakers.ts';

const SETTINGS = { after: 3, pause: 100 };
const EARLIER = 1;
const TRIAL = 2;
const entered = (
  breakers: CircuitBreakers,
  requiredServices: string[],
  now: number,
  isUnderWay = true,
) =>
  admitThroughBreakers(breakers, { id: TRIAL, requiredServices }, SETTINGS, now, () => isUnderWay);
const timeouts = (count: number, from: CircuitBreakers, now: number): CircuitBreakers =>
  Array.from({ length: count }).reduce<CircuitBreakers>(
    (breakers) => recordBreakerTimeout(breakers, 'bank', EARLIER, SETTINGS, now),
    from,
  );
const letsIn = (breakers: CircuitBreakers, now: number): boolean =>
  entered(breakers, ['bank', 'other'], now) !== null;

test('a circuit breaker stays closed while the number of consecutive timeouts is below its threshold', () => {
  expect(letsIn(timeouts(2, NO_BREAKERS, 0), 1)).toBe(true);
  const again = timeouts(2, closeBreaker(timeouts(2, NO_BREAKERS, 0), 'bank'), 0);
  expect(letsIn(again, 1)).toBe(true);
});

test('an open circuit breaker rejects requests for its own service, but not for other services', () => {
  const open = timeouts(3, NO_BREAKERS, 0);
  expect(letsIn(open, 99)).toBe(false);
  expect(entered(open, ['other'], 99)).not.toBeNull();
});

test('a half-open circuit breaker admits one trial request, then reopens if that times out and closes if it is answered', () => {
  const open = timeouts(3, NO_BREAKERS, 0);
  const trying = entered(open, ['bank'], 100)!;
  expect(letsIn(trying, 101)).toBe(false);
  expect(letsIn(recordBreakerTimeout(trying, 'bank', TRIAL, SETTINGS, 150), 249)).toBe(false);
  expect(letsIn(closeBreaker(trying, 'bank'), 101)).toBe(true);
});

test('a half-open circuit breaker stays half-open until its own trial request ends', () => {
  const trying = entered(timeouts(3, NO_BREAKERS, 0), ['bank'], 100)!;
  expect(letsIn(trying, 1000)).toBe(false);
  expect(letsIn(timeouts(1, trying, 110), 1000)).toBe(false);
  expect(letsIn(recordBreakerTimeout(trying, 'bank', TRIAL, SETTINGS, 150), 250)).toBe(true);
  // If the trial request is no longer in progress (last argument `false`), the breaker admits another.
  expect(entered(trying, ['bank'], 200, false)).not.toBeNull();
});
