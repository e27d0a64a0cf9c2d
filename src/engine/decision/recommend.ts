/** Recommends a consistency level: rules out the unsafe ones, picks the most available, and breaks ties by latency. */
import { HOURS_A_YEAR, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { GridCells, GridPlan } from './grid.ts';
import { TROUBLES, breakEvenOf, hourlyOf, yearOf } from './year.ts';
import type { Crossing, Hourly } from './year.ts';

/**
 * Returns the downtime that another consistency level must stay below to count as more available: 20% less than
 * `hourly`, and a further minute a year. The margin is needed because the inputs are only assumptions.
 */
const toBeat = (hourly: Hourly): Hourly =>
  Object.fromEntries(
    Object.entries(hourly).map(([kind, share]) => [kind, 0.8 * share - 1 / 60 / HOURS_A_YEAR]),
  ) as Hourly;

export interface Standing {
  readonly level: DecisionLevel;
  /**
   * Why this consistency level was ruled out, or null if it was not. `too-slow` means that, even without any failure,
   * over half of some data centre's requests miss their deadline.
   */
  readonly struck: 'breaks' | 'not-guaranteed' | 'too-slow' | null;
  /** The number of runs simulated with this consistency level. `lostWrites` and `doubledWrites` are totals over them. */
  readonly runs: number;
  readonly lostWrites: number;
  readonly doubledWrites: number;
  /**
   * `unanswered`: for each kind of failure, the fraction of requests unanswered in the worst-hit data centre.
   * `downHours`: the resulting downtime per year.
   */
  readonly unanswered: Hourly;
  readonly downHours: number;
  /** The p99 write latency of the slowest data centre when there is no failure. */
  readonly writeP99: number;
}

export interface Recommendation {
  /** Each consistency level's assessment, in the order of the grid's rows. */
  readonly standings: readonly Standing[];
  readonly chosen: Standing | null;
  /** True if several consistency levels were equally available, and the recommended one was chosen for its latency. */
  readonly byLatency: boolean;
  /**
   * The runner-up: the consistency level that is closest to being recommended. Closeness is how little the assumed
   * yearly hours of one kind of failure must change. Null if no such change makes another level win.
   */
  readonly rival: (Crossing & { readonly level: DecisionLevel }) | null;
  /** The most available of the rejected consistency levels. Null unless it is more available than the chosen one. */
  readonly forgone: Standing | null;
  /** If no consistency level meets the requirements: the two levels with the fewest lost writes and double spends. */
  readonly nearest: readonly Standing[];
}

/** True if `level` is safe for the data. Unmergeable data, such as payments, needs a total order per key. */
function isGuaranteed({ data, sites }: DecisionInput, level: DecisionLevel): boolean {
  if (level === 'LOCAL_SERIAL') return sites.filter(({ rate }) => rate > 0).length === 1;
  return data === 'merges' || level === 'RAFT' || level === 'SERIAL';
}

const byHours = (a: Standing, b: Standing): number => a.downHours - b.downHours;

export function recommend(plan: GridPlan, cells: GridCells): Recommendation {
  const { decision, rows } = plan;
  const standings = rows.map(({ level }, i): Standing => {
    const row = cells[i]!;
    const lostWrites = sumBy(row, (cell) => cell.lostWrites);
    const doubledWrites = sumBy(row, (cell) => cell.doubledWrites);
    const unanswered = hourlyOf(plan, row, ({ availability }) => 1 - availability);
    const tooSlow = unanswered.none > 0.5 ? 'too-slow' : null;
    const unsafe = isGuaranteed(decision, level) ? null : 'not-guaranteed';
    return {
      level,
      struck: lostWrites + doubledWrites > 0 ? 'breaks' : (unsafe ?? tooSlow),
      runs: sumBy(row, (cell) => cell.runs),
      lostWrites,
      doubledWrites,
      unanswered,
      downHours: yearOf(unanswered, decision.hours),
      writeP99: row[0]!.writeP99,
    };
  });
  const left = standings.filter(({ struck }) => !struck).toSorted(byHours);
  const beats = (one: Standing, other: Standing): boolean =>
    one.downHours < yearOf(toBeat(other.unanswered), decision.hours);
  const tied = left.filter((one) => !beats(left[0]!, one));
  const [chosen] = tied.toSorted((a, b) => a.writeP99 - b.writeP99 || 0);
  if (!chosen) {
    const harm = (one: Standing): number => one.lostWrites + one.doubledWrites;
    const nearest = standings.toSorted((a, b) => harm(a) - harm(b) || byHours(a, b)).slice(0, 2);
    return { standings, chosen: null, byLatency: false, rival: null, forgone: null, nearest };
  }
  const distance = ({ kind, hours }: Crossing): number => Math.abs(hours - decision.hours[kind]);
  const [rival = null] = left
    .filter((one) => one !== chosen)
    .flatMap(({ level, unanswered, writeP99 }) => {
      // On similar availability, the faster consistency level wins. The slower one must win by a margin (`toBeat`).
      const isQuicker = writeP99 < chosen.writeP99;
      const own = isQuicker ? chosen.unanswered : toBeat(chosen.unanswered);
      const theirs = isQuicker ? toBeat(unanswered) : unanswered;
      return TROUBLES.flatMap((kind) => {
        const crossing = breakEvenOf(own, theirs, decision.hours, kind);
        return crossing ? [{ ...crossing, level }] : [];
      });
    })
    .toSorted((a, b) => distance(a) - distance(b));
  const [forgone = null] = standings
    .filter((one) => one.struck && beats(one, chosen))
    .toSorted(byHours);
  return { standings, chosen, byLatency: tied.length > 1, rival, forgone, nearest: [] };
}
