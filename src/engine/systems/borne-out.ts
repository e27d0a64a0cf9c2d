/** A claim beside what runs came to. */
import type { Claim } from './system.ts';

export interface Borne {
  readonly holds: boolean;
  readonly mean: number;
  readonly least: number;
  readonly most: number;
  /** Runs whose value lies in the range. */
  readonly within: number;
}

/** Of a range three runs in a hundred may lie outside; what is one value holds in each. */
const OUTSIDE = 0.03;
const MANY = 100;

/** `values`: one from each run, at least one. */
export function borneOut(claim: Pick<Claim, 'range' | 'mean'>, values: readonly number[]): Borne {
  const [least, most] = claim.range;
  const [low, high] = (values.length >= MANY && claim.mean) || claim.range;
  const lies = (value: number): boolean => value >= least && value <= most;
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const within = values.filter(lies).length;
  const enough = least === most ? values.length : values.length * (1 - OUTSIDE);
  return {
    holds: mean >= low && mean <= high && within >= enough,
    mean,
    least: Math.min(...values),
    most: Math.max(...values),
    within,
  };
}
