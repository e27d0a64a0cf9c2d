/**
 * A PN-Counter (Shapiro et al. 2011, specification 7): each replica tracks its own increments and decrements, and
 * a merge takes the maximum per replica.
 */
import type { ReplicaId } from '../../model.ts';
import { countForReplica, mergeCountsByMax, totalOfCounts, mergeCountsBySum } from '../record.ts';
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
    ? { up, down: mergeCountsBySum(down, [[replica, -amount]]) }
    : { up: mergeCountsBySum(up, [[replica, amount]]), down };

export const joinCounters = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: mergeCountsByMax(a.up, b.up),
  down: mergeCountsByMax(a.down, b.down),
});

/**
 * Merges two counters incorrectly, for bug injection. It adds up both sides, so the changes that
 * they share are counted twice.
 */
export const joinCountersBySumming = (a: PnCounter, b: PnCounter): PnCounter => ({
  up: mergeCountsBySum(a.up, b.up),
  down: mergeCountsBySum(a.down, b.down),
});

export const counterTotal = ({ up, down }: PnCounter): number =>
  totalOfCounts(up) - totalOfCounts(down);

/** Returns one replica's increments minus its decrements. */
export const netChangeByReplica = ({ up, down }: PnCounter, replica: ReplicaId): number =>
  countForReplica(up, replica) - countForReplica(down, replica);
