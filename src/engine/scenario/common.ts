/** Helpers and defaults shared by the built-in scenarios. */
import type { Micros } from '../model.ts';
import type { Crowd, Fibre, ScenarioInvariant } from './types.ts';

export const ms = (count: number): Micros => count * 1000;

/** A link whose one-way delay is uniform between `min` and `max`. */
export function cable(id: string, a: string, b: string, min: Micros, max: Micros): Fibre {
  return { id, a, b, latency: { kind: 'uniform', min, max } };
}

/** Latency from a phone to its host within a city. */
export const CITY_ACCESS = { kind: 'uniform', min: ms(1), max: ms(2) } as const;

/** The default crowd, which is empty until `crowd.size` is set. */
export const NO_CROWD: Crowd = {
  size: 0,
  skew: 1,
  balance: 50_000,
  access: CITY_ACCESS,
  // Shorter than `gapMin`, so each client has at most one pending operation.
  deadline: ms(250),
  gapMin: ms(300),
  gapMax: ms(500),
  // A leader has been elected by this time.
  start: ms(1000),
  readShare: 0.5,
  payMin: 1,
  payMax: 20,
};

export const DEFAULT_INVARIANTS: ScenarioInvariant[] = [
  { name: 'linearizable', promisedIn: ['cp'] },
  { name: 'no-double-spend', promisedIn: ['cp'] },
  { name: 'converged', promisedIn: ['cp', 'ap', 'tunable'] },
];
