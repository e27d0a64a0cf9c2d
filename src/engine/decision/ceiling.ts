import type { LoadPoint } from './load.ts';

export interface Ceiling {
  /** By rate. */
  readonly points: readonly LoadPoint[];
  /** The highest rate that held, below all that did not; null if none held. */
  readonly top: LoadPoint | null;
  /** False if the engine's limits came first, so that the ceiling is somewhere above `top`. */
  readonly isReached: boolean;
}

export function ceilingOf(measured: readonly LoadPoint[]): Ceiling {
  const points = measured.toSorted((a, b) => a.offered - b.offered);
  const top = points.findLast(({ holds }) => holds) ?? null;
  return { points, top, isReached: points.some(({ holds }) => !holds) };
}
