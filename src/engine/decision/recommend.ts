/** Chooses a level in three steps: strike out the unsafe, take the most available, and on a tie the quicker. */
import { HOURS_A_YEAR, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { GridCells, GridPlan } from './grid.ts';
import { TROUBLES, breakEvenOf, hourlyOf, yearOf } from './year.ts';
import type { Crossing, Hourly } from './year.ts';

/**
 * The hours of failure are only assumed, so a level ties with one that is unanswered for less time, unless that is
 * less by more than a fifth and a minute a year. Returns the figure that the other has to beat.
 */
const toBeat = (hourly: Hourly): Hourly =>
  Object.fromEntries(
    Object.entries(hourly).map(([kind, share]) => [kind, 0.8 * share - 1 / 60 / HOURS_A_YEAR]),
  ) as Hourly;

export interface Standing {
  readonly level: DecisionLevel;
  /** `too-slow`: with no failure, some data centre gets fewer than half of its answers in time. */
  readonly struck: 'breaks' | 'not-guaranteed' | 'too-slow' | null;
  /** Totals over all of its runs. */
  readonly runs: number;
  readonly lostWrites: number;
  readonly doubledWrites: number;
  /** The share of requests that the worst data centre does not get answered, and the hours a year that this makes. */
  readonly unanswered: Hourly;
  readonly downHours: number;
  /** With no failure, in the slowest data centre. */
  readonly writeP99: number;
}

export interface Recommendation {
  /** In the order of the rows. */
  readonly standings: readonly Standing[];
  readonly chosen: Standing | null;
  /** True if latency decided between equally available levels. */
  readonly byLatency: boolean;
  /** The level that takes over first as the hours of one failure change. */
  readonly rival: (Crossing & { readonly level: DecisionLevel }) | null;
  /** The most available level that was struck out, if it is more available than the chosen one. */
  readonly forgone: Standing | null;
  /** If none is chosen, the two that come nearest. */
  readonly nearest: readonly Standing[];
}

/** A payment or a sale reads and then writes, so it needs one order of all of a key's operations. */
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
      // A quicker level needs only to tie.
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
