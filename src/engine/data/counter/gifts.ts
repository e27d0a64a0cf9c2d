/**
 * Rights that one copy hands to another (bounded counters, Balegas et al. 2015, section III). Only the giver
 * writes what it gives, and it has that much less before anybody has more.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { greater, sums } from '../record.ts';
import type { Counts } from '../record.ts';

export interface Gifts {
  /** Which sharing out they are of; 0: the first. Those of an earlier one count no longer. */
  readonly since: Micros;
  /** All that was ever given, by pair of giver and taker. */
  readonly given: Counts;
}

/** More than a service has copies. */
const PAIRS = 256;

const givenSince = (gifts: Gifts | undefined, since: Micros): Counts =>
  gifts?.since === since ? gifts.given : [];

/** What a copy was given, less what it gave. */
export const gainOf = (gifts: Gifts | undefined, since: Micros, replica: ReplicaId): number =>
  givenSince(gifts, since).reduce(
    (sum, [pair, amount]) =>
      sum +
      (pair % PAIRS === replica ? amount : 0) -
      (Math.floor(pair / PAIRS) === replica ? amount : 0),
    0,
  );

/** `amounts`: by taker, in their order. */
export function give(
  gifts: Gifts | undefined,
  since: Micros,
  giver: ReplicaId,
  amounts: Counts,
): Gifts {
  const more = amounts.map(([taker, amount]) => [giver * PAIRS + taker, amount] as const);
  return { since, given: sums(givenSince(gifts, since), more) };
}

export function joinGifts(a: Gifts | undefined, b: Gifts | undefined): Gifts | undefined {
  if (!a || !b || a.since !== b.since) return (a?.since ?? -1) > (b?.since ?? -1) ? a : b;
  return { since: a.since, given: greater(a.given, b.given) };
}
