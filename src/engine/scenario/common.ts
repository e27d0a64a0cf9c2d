import type { Micros } from '../model.ts';
import type { Crowd, Fibre, ScenarioInvariant } from './types.ts';

/** Converts milliseconds to microseconds. */
export const ms = (count: number): Micros => count * 1000;

/**
 * Creates a fibre (a network connection) between sites `a` and `b`, with a uniformly distributed
 * latency between `min` and `max`.
 */
export function uniformLatencyFibre(
  id: string,
  a: string,
  b: string,
  min: Micros,
  max: Micros,
): Fibre {
  return { id, a, b, latency: { kind: 'uniform', min, max } };
}

/** The latency between a client's phone and its host within the same city. */
export const CITY_ACCESS_LATENCY = { kind: 'uniform', min: ms(1), max: ms(2) } as const;

/**
 * A `Crowd` (a group of generated background clients) with size 0. Its other fields are the
 * defaults that apply once `crowd.size` is set.
 */
export const NO_CROWD: Crowd = {
  size: 0,
  skew: 1,
  balance: 50_000,
  access: CITY_ACCESS_LATENCY,
  // The deadline is shorter than the smallest gap between requests (`gapMin`), so each client has
  // at most one pending operation.
  deadline: ms(250),
  gapMin: ms(300),
  gapMax: ms(500),
  // Clients start at 1 s, by which time a leader has been elected.
  start: ms(1000),
  readShare: 0.5,
  payMin: 1,
  payMax: 20,
};

export const DEFAULT_INVARIANTS: ScenarioInvariant[] = [
  { name: 'linearizable', guaranteedIn: ['cp'] },
  { name: 'no-double-spend', guaranteedIn: ['cp'] },
  { name: 'converged', guaranteedIn: ['cp', 'ap', 'tunable'] },
];
