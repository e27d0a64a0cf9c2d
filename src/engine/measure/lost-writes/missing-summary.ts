import type { OperationRecord } from '../../history/history.ts';
import type { MissingWritesSummary } from '../measures.ts';
import { balanceChangeOf, isPayment } from '../wallet/contents.ts';

/**
 * Returns the summary `earlier` extended by one more write, which was confirmed after all writes in
 * `earlier`.
 */
export function withMissingWrite(
  earlier: MissingWritesSummary | null,
  write: OperationRecord,
  isLost: boolean,
): MissingWritesSummary {
  const change = isPayment(write) ? balanceChangeOf(write) : null;
  const surviving = isLost ? 0 : 1;
  if (!earlier) return { surviving, oldest: write, example: write, balanceChange: change };
  const total = earlier.balanceChange;
  // Choose one missing write to show as the example. Prefer a surviving (not lost) write, because
  // only those make the answer stale. Next prefer a write that the user made (`byHand`), and then
  // the latest write.
  const isFirstSurvivor = !isLost && earlier.surviving === 0;
  const isEqual = isLost === (earlier.surviving === 0);
  const isExample = isFirstSurvivor || (isEqual && (write.byHand || !earlier.example.byHand));
  return {
    surviving: earlier.surviving + surviving,
    oldest: isFirstSurvivor ? write : earlier.oldest,
    example: isExample ? write : earlier.example,
    balanceChange: total === null || change === null ? null : total + change,
  };
}
