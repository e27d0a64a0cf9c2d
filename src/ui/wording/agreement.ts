import type { Metrics } from '../../worker/shared/metrics.ts';

/**
 * The largest share of stale answers at which the replicas still count as agreeing. The limit is
 * above zero because replication lag makes a few answers stale even without a partition.
 */
const MAX_STALE_FROM_LAG = 0.1;

/**
 * Returns true if writes have been lost, and the replicas agree on a value that lacks those writes.
 * The meters then say that the replicas agree, because a percentage of correct answers would be
 * misleading.
 */
export function agreesDespiteLostWrites({
  live,
  agree,
  periods,
}: Pick<Metrics, 'live' | 'agree' | 'periods'>): boolean {
  if (live.erased.count === 0) return false;
  const { right, agreed, anomalous } = live.now.answers;
  const isWhole = (periods.at(-1)?.sides.length ?? 0) < 2;
  // There have been no requests since the partition healed, so there are no answers to judge.
  // Compare the replicas' own values instead.
  if (live.now.window && live.now.window.kind !== 'named') return isWhole && agree;
  if (agreed === 0 || agreed < right) return false;
  return isWhole
    ? anomalous <= MAX_STALE_FROM_LAG * (right + agreed + anomalous)
    : anomalous === 0 && agree;
}
