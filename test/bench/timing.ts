export const rounded = (value: number): number => Number(value.toPrecision(3));

export const tenths = (value: number): number => Math.round(value * 10) / 10;

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

const wallMs = (): number => performance.now();

export function timed(work: () => void, clock = wallMs): number {
  const startedAt = clock();
  work();
  return clock() - startedAt;
}

/** Warm-up ends after `STABLE_ROUNDS` rounds without a speedup, or after `WARM_UPS` rounds in all. */
const STABLE_ROUNDS = 4;
const WARM_UPS = 40;
/** To ignore noise, a round counts as faster only if it takes less than this fraction of the best time. */
const SPEEDUP_THRESHOLD = 0.95;

/** Repeats the functions until they stop getting faster, to warm up the JIT. Returns the number of rounds. */
export function warmUp(contestants: readonly (() => void)[]): number {
  const best = contestants.map(() => Infinity);
  let rounds = 0;
  for (let stable = 0; stable < STABLE_ROUNDS && rounds < WARM_UPS; rounds++) {
    stable++;
    contestants.forEach((work, index) => {
      const spent = timed(work);
      if (spent < SPEEDUP_THRESHOLD * best[index]!) stable = 0;
      best[index] = Math.min(best[index]!, spent);
    });
  }
  return rounds;
}

/** Returns each function's median time after an uncounted warm-up. Rounds are interleaved so noise affects all alike. */
export function interleaved(
  contestants: readonly (() => void)[],
  rounds: number,
  clock = wallMs,
): readonly number[] {
  const times = contestants.map((): number[] => []);
  for (let round = 0; round <= rounds; round++) {
    contestants.forEach((work, index) => {
      const spent = timed(work, clock);
      if (round > 0) times[index]!.push(spent);
    });
  }
  return times.map(median);
}
