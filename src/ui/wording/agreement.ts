import type { Metrics } from '../../worker/shared/metrics.ts';

/**
 * Without a partition, replication lag makes a few answers stale. The replicas still count as agreeing up to this
 * share of stale answers.
 */
const MAX_STALE_FROM_LAG = 0.1;

/**
 * Returns whether the replicas agree on a value from which lost writes are missing. The meters then
 * report that agreement, because a percentage of correct answers would mislead.
 */
export function agreesDespiteLostWrites({
  live,
  agree,
  periods,
}: Pick<Metrics, 'live' | 'agree' | 'periods'>): boolean {
  if (live.erased.count === 0) return false;
  const { right, agreed, anomalous } = live.now.answers;
  const isWhole = (periods.at(-1)?.sides.length ?? 0) < 2;
  // There have been no requests since the repair, so decide by the replicas' own values.
  if (live.now.window && live.now.window.kind !== 'named') return isWhole && agree;
  if (agreed === 0 || agreed < right) return false;
  return isWhole
    ? anomalous <= MAX_STALE_FROM_LAG * (right + agreed + anomalous)
    : anomalous === 0 && agree;
}
