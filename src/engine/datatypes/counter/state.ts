/**
 * A PN-Counter (Shapiro et al. 2011, specification 7): each replica tracks its own increments and decrements, and
 * a merge takes the maximum per replica.
 */
import type { ReplicaId } from '../../model.ts';
import { countForReplica, maxCounts, totalOfCounts, addCounts } from '../record.ts';
import type { ReplicaCounts } from '../record.ts';

export interface PnCounter {
  readonly up: ReplicaCounts;
  readonly down: ReplicaCounts;
}

export const EMPTY_PN_COUNTER: PnCounter = { up: [], down: [] };

export const addToCounter = (
  { up, down }: PnCounter,
  replica: ReplicaId,
  amount: number,
): PnCounter =>
  amount < 0
    ? { up, down: addCounts(down, [[replica, -amount]]) }
    : { up: addCounts(up, [[replica, amount]]), down };

export const joinCounters = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: maxCounts(a.up, b.up),
  down: maxCounts(a.down, b.down),
});

/**
 * Merges two counters incorrectly, for bug injection. It adds up both sides, so the changes that
 * they share are counted twice.
 */
export const joinCountersBySumming = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: addCounts(a.up, b.up),
  down: addCounts(a.down, b.down),
});

export const counterTotal = ({ up, down }: PnCounter): number =>
  totalOfCounts(up) - totalOfCounts(down);

/** Returns one replica's increments minus its decrements. */
export const netChangeByReplica = ({ up, down }: PnCounter, replica: ReplicaId): number =>
  countForReplica(up, replica) - countForReplica(down, replica);
