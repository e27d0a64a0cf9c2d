import { DOWNLOAD } from '../limits.ts';

export interface BenchRow {
  /** Null if the benchmark could not be run. */
  readonly value: number | null;
  readonly unit: string;
  readonly budget: number;
  readonly moonshot: number;
  readonly met: boolean;
  readonly reason?: string;
  readonly details?: Readonly<Record<string, number | null>>;
}

export interface Goal {
  readonly description: string;
  readonly unit: string;
  readonly budget: number;
  readonly moonshot: number;
  readonly better: 'less' | 'more';
}

/** Benchmark targets. The limits for P1, P3, P5 and P14 (regression checks) are the last release's worst results. */
export const BENCH_GOALS = {
  P1: goal('an event of saturated five-replica Raft', 'queue holds an event', 77, 6, 'less'),
  P2: goal('the engine in a browser worker', 'of its speed in Node', 0.85, 0.95, 'more'),
  P3: goal('mumbai-island-cut', 'simulated seconds a second', 420, 10_000, 'more'),
  P4: goal('a hold of the event queue', 'of a hold of flatqueue', 1, 0.6, 'less'),
  P5: goal('trace, history, check and measures on', 'of the time with all off', 1.9, 1.15, 'less'),
  P6: goal('seek in a run of 1 M events, p95', 'ms', 100, 16, 'less'),
  P7: goal('a frame with light traffic, live charts and writes, p95', 'ms', 17, 17, 'less'),
  P8: goal('handing a frame over', 'of cloning the same objects', 0.2, 1 / 15, 'less'),
  P9: goal(
    'script before the first interaction',
    'KB gzip -9',
    DOWNLOAD.firstScriptKB,
    200,
    'less',
  ),
  P10: goal('random 60 s runs, checked', 'runs a second a core', 10, 160, 'more'),
  P11: goal('offline linearizability', 'of a plain search', 0.11, 0.03, 'less'),
  P12: goal('a message among 31 replicas', 'of one among 5', 3, 2, 'less'),
  P13: goal(
    'another mode after five minutes of light traffic, not prefetched',
    'ms',
    1000,
    100,
    'less',
  ),
  P14: goal(
    "saturated Raft beside etcd's RawNode, estimated",
    'of its messages a second',
    0.35,
    1,
    'more',
  ),
  P15: goal('100,000 transactions on lists, from the file to the verdict', 's', 10, 2, 'less'),
  P16: goal('the page after ten minutes of heavy traffic on india', 'MB', 300, 150, 'less'),
  P18: goal('check of ten times the events, the worst model', 'times the cost', 15, 11, 'less'),
  P19: goal(
    'a batch that asks only for availability and latency',
    'times as fast as the baseline',
    1.5,
    3,
    'more',
  ),
  P20: goal('the grid of a decision', 'times as fast as the baseline', 1.3, 3, 'more'),
  P21: goal('opening Requests after five minutes of heavy traffic', 'ms', 300, 100, 'less'),
  P22: goal('opening a system from the gallery, the slowest', 'ms', 1000, 300, 'less'),
  P23: goal('gossip.js with light traffic', 'simulated seconds a second', 20, 100, 'more'),
  P24: goal('grading 200 solution links', 's', 60, 10, 'less'),
  P25: goal('stopping runaway code, the slowest kind', 'ms', 3000, 1000, 'less'),
  P26: goal('a first visit on a phone, with its offline copy', 'MB', DOWNLOAD.visitMB, 1.5, 'less'),
  P27: goal(
    'runs a second of the search with raft.js',
    'times those of the fixed runs',
    5,
    20,
    'more',
  ),
  P28: goal('the processor while the playground is paused', '% of a core', 0.5, 0.1, 'less'),
  P29: goal('from the move of a dial to its picture, p95', 'ms', 50, 17, 'less'),
  P30: goal('the first table of what 3 + 3 + 3 survives', 's', 5, 1, 'less'),
  P31: goal('all layouts after a minute of light traffic', 'ms', 2000, 1000, 'less'),
  P32: goal('every safeguard’s row after a minute of light traffic', 's', 2, 1, 'less'),
  P33: goal('a try in Your turn after the demos, the slowest', 'ms', 500, 100, 'less'),
  P34: goal('a frame on a low-tier phone through a partition, p95', 'ms', 34, 17, 'less'),
  P35: goal('a step of R or W after a minute of light traffic', 'ms', 150, 100, 'less'),
  P36: goal('from a key to the search’s painted results, p95', 'ms', 50, 25, 'less'),
  P37: goal('the first step of a story of a minute of light traffic', 'ms', 1000, 200, 'less'),
  P38: goal('opening the recorded databases with an empty cache', 'ms', 1000, 500, 'less'),
  P39: goal('the lanes of 100,000 events, beyond their check', 'ms', 1000, 250, 'less'),
} as const;

export type RowName = keyof typeof BENCH_GOALS;

function goal(
  description: string,
  unit: string,
  budget: number,
  moonshot: number,
  better: 'less' | 'more',
): Goal {
  return { description, unit, budget, moonshot, better };
}

const rounded = (value: number): number => Number(value.toPrecision(4));

/** A row's further budgets. The reason names each figure that is over its own, or was not measured. */
export function atMost<Name extends string>(
  figures: Readonly<Record<NoInfer<Name>, number | null>>,
  budgets: Readonly<Record<Name, number>>,
) {
  const misses = (Object.keys(budgets) as Name[])
    .filter((name) => !((figures[name] ?? Infinity) <= budgets[name]))
    .map((name) => `${name} is ${figures[name] ?? 'unknown'}, and may be ${budgets[name]}`);
  return { met: misses.length === 0, reason: misses.join('; ') };
}

const ownMiss = (value: number, unit: string, budget: number): string =>
  `${rounded(value)} ${unit} against a budget of ${budget}`;

/** Judges a measurement against its budget. `also` is an extra condition that must be met too. */
export function measuredRow(
  name: RowName,
  value: number,
  details: NonNullable<BenchRow['details']>,
  also: { readonly met: boolean; readonly reason: string } = { met: true, reason: '' },
): BenchRow {
  const { unit, budget, moonshot, better } = BENCH_GOALS[name];
  const within = better === 'less' ? value <= budget : value >= budget;
  const row = { value: rounded(value), unit, budget, moonshot, met: within && also.met, details };
  const misses = [within ? [] : ownMiss(value, unit, budget), also.met ? [] : also.reason].flat();
  return row.met ? row : { ...row, reason: misses.join('; ') };
}

/** Maximum slowdown, relative to the released engine, that a regression benchmark tolerates. */
const SLOWER_AT_MOST = 1.1;

/** Checks for a regression by comparing `value` with `baseline`, the released engine's result in the same run. */
export function guardedRow(
  name: RowName,
  value: number,
  baseline: number,
  details: NonNullable<BenchRow['details']>,
): BenchRow {
  const { unit, moonshot, better } = BENCH_GOALS[name];
  const isCost = better === 'less';
  const slower = isCost ? value / baseline : baseline / value;
  const budget = rounded(isCost ? baseline * SLOWER_AT_MOST : baseline / SLOWER_AT_MOST);
  const all = { baseline: rounded(baseline), timesAsSlow: rounded(slower), ...details };
  const met = slower <= SLOWER_AT_MOST;
  const row = { value: rounded(value), unit, budget, moonshot, met, details: all };
  return met ? row : { ...row, reason: ownMiss(value, unit, budget) };
}

export function notMeasured(name: RowName, reason: string): BenchRow {
  const { unit, budget, moonshot } = BENCH_GOALS[name];
  return { value: null, unit, budget, moonshot, met: false, reason };
}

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
