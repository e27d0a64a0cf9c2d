/**
 * Tracks transfers of spending rights between the replicas of a bounded counter (Balegas et al.
 * 2015, section III). A spending right lets a replica subtract one unit without coordination. Only
 * the giver records a transfer. The giver therefore loses the rights before the receiver gains
 * them, and they cannot be spent twice.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { mergeCountsByMax, mergeCountsBySum } from '../record.ts';
import type { ReplicaCounts } from '../record.ts';

export interface RightsTransfers {
  /**
   * When the counter's spending rights were last divided among the replicas (initially 0). Transfers made before then
   * no longer count.
   */
  readonly since: Micros;
  /** The total spending rights transferred, for each (giver, receiver) pair of replicas. */
  readonly given: ReplicaCounts;
}

/**
 * A number larger than any replica id, so that `giver * PAIRS + receiver` identifies a pair of
 * replicas.
 */
const PAIRS = 256;

const givenSince = (transfers: RightsTransfers | undefined, since: Micros): ReplicaCounts =>
  transfers?.since === since ? transfers.given : [];

/**
 * Returns the spending rights that a replica has received, minus the rights that it has given away.
 */
export const netRightsReceived = (
  transfers: RightsTransfers | undefined,
  since: Micros,
  replica: ReplicaId,
): number =>
  givenSince(transfers, since).reduce(
    (sum, [pair, amount]) =>
      sum +
      (pair % PAIRS === replica ? amount : 0) -
      (Math.floor(pair / PAIRS) === replica ? amount : 0),
    0,
  );

/** Records that `giver` has transferred spending rights. `amounts` lists each receiver and amount, in replica order. */
export function recordRightsTransfer(
  transfers: RightsTransfers | undefined,
  since: Micros,
  giver: ReplicaId,
  amounts: ReplicaCounts,
): RightsTransfers {
  const more = amounts.map(([taker, amount]) => [giver * PAIRS + taker, amount] as const);
  return { since, given: mergeCountsBySum(givenSince(transfers, since), more) };
}

export function joinTransfers(
  a: RightsTransfers | undefined,
  b: RightsTransfers | undefined,
): RightsTransfers | undefined {
  if (!a || !b || a.since !== b.since) return (a?.since ?? -1) > (b?.since ?? -1) ? a : b;
  return { since: a.since, given: mergeCountsByMax(a.given, b.given) };
}
