/**
 * A PN-Counter (Shapiro et al. 2011, specification 7): each replica tracks its own increments and decrements, and
 * a merge takes the maximum per replica.
 */
import type { ReplicaId } from '../../model.ts';
import { countOf, greater, sumOf, sums } from '../record.ts';
import type { Counts } from '../record.ts';

export interface PnCounter {
  readonly up: Counts;
  readonly down: Counts;
}

export const EMPTY: PnCounter = { up: [], down: [] };

export const add = ({ up, down }: PnCounter, replica: ReplicaId, amount: number): PnCounter =>
  amount < 0
    ? { up, down: sums(down, [[replica, -amount]]) }
    : { up: sums(up, [[replica, amount]]), down };

export const join = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: greater(a.up, b.up),
  down: greater(a.down, b.down),
});

/**
 * Merges two counters incorrectly, for bug injection. It adds up both sides, so the changes that
 * they share are counted twice.
 */
export const summed = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: sums(a.up, b.up),
  down: sums(a.down, b.down),
});

export const total = ({ up, down }: PnCounter): number => sumOf(up) - sumOf(down);

/** Returns one replica's increments minus its decrements. */
export const netOf = ({ up, down }: PnCounter, replica: ReplicaId): number =>
  countOf(up, replica) - countOf(down, replica);
