import type { Violation } from '../checker/verdict.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { VersionId } from '../model.ts';

interface ViolationSubject {
  readonly reader: OperationRecord | undefined;
  readonly missedVersion: VersionId | undefined;
}

/**
 * Compares two versions by timestamp. The result is negative if `a` is older, and undefined if
 * either timestamp is unknown.
 */
export type VersionComparator = (a: VersionId, b: VersionId) => number | undefined;

/**
 * Returns the operation that saw outdated data in a violation, and the version that this operation
 * missed.
 */
export function subjectOfViolation(
  violation: Violation,
  history: History,
  orderOf: VersionComparator,
): ViolationSubject {
  const [first, second] = violation.versions;
  if (violation.kind === 'fork') {
    const a = history.operation(first ?? 0);
    const b = history.operation(second ?? 0);
    if (!a || !b) return { reader: undefined, missedVersion: undefined };
    return a.invokedIndex < b.invokedIndex
      ? { reader: b, missedVersion: a.id }
      : { reader: a, missedVersion: b.id };
  }
  const orders = violation.edges.filter(
    ({ why, from }) => why === 'real-time' && from !== INITIAL_VERSION_ID,
  );
  if (violation.kind === 'order' && orders.length === 0) {
    return subjectOfOrderConflict(violation, history, orderOf);
  }
  if (second === INITIAL_VERSION_ID) {
    // Find the stale reader: the operation that read the initial value after version `first` had been observed.
    const staleEdge = orders.find(({ to }) => to !== violation.blame) ?? orders[0];
    return { reader: history.operation(staleEdge?.to ?? violation.blame), missedVersion: first };
  }
  if (second === violation.blame || violation.kind === 'order') {
    // `violation.blame` is the operation that revealed the violation, which need not be the stale
    // read. The stale read began after a newer version was known, so prefer the target of the first
    // real-time edge in the proof (`orders[0]`).
    return { reader: history.operation(orders[0]?.to ?? violation.blame), missedVersion: second };
  }
  return { reader: history.operation(violation.blame), missedVersion: second };
}

/**
 * For a conflict between two versions, returns the newer version and the operation that read the
 * older version.
 */
function subjectOfOrderConflict(
  { versions: [first, second], edges, blame }: Violation,
  history: History,
  orderOf: VersionComparator,
): ViolationSubject {
  const a = history.operation(first!);
  const b = history.operation(second!);
  const wasOver = (earlier?: OperationRecord, later?: OperationRecord): boolean =>
    earlier !== undefined && later !== undefined && earlier.finishedIndex < later.invokedIndex;
  // Order the two versions by when they were written, or by timestamp if the writes were concurrent.
  const isOlder = wasOver(a, b) || (!wasOver(b, a) && (orderOf(first!, second!) ?? -1) < 0);
  const shown = edges.find(({ from, why }) => from === second && why === 'reads-from');
  return isOlder || !shown
    ? { reader: history.operation(blame), missedVersion: second }
    : { reader: history.operation(shown.to), missedVersion: first };
}
