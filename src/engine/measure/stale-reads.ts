/**
 * Decides which reads are stale, and remembers which confirmed updates each answer lacked when its
 * request completed.
 *
 * A read is stale if a newer write was confirmed before the read began. A read is also stale if its
 * value lacks a confirmed update, unless that update is lost.
 *
 * The second rule is skipped for a read that a checker has already blamed for a violation, because
 * each request is counted under only one outcome.
 */
import { StalenessMeter } from '../checker/staleness.ts';
import type { Staleness } from '../checker/staleness.ts';
import { OperationMap } from '../history/by-operation.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { withMissingWrite } from './lost-writes/missing-summary.ts';
import type { MissingWritesSummary } from './measures.ts';
import type { MissedWriteTracker } from './missed-writes.ts';
import type { BalanceContents } from './wallet/contents.ts';
import type { LiveRunState } from './world.ts';

export class StaleReadTracker {
  staleness = new OperationMap<Staleness>();
  /** The stale reads that returned a value older than a confirmed write. */
  missedNewer = new OperationMap<true>();
  lacked = new OperationMap<MissingWritesSummary>();
  private meter = new StalenessMeter();

  clone(): StaleReadTracker {
    const copy = new StaleReadTracker();
    copy.staleness = this.staleness.clone();
    copy.missedNewer = this.missedNewer.clone();
    copy.lacked = this.lacked.clone();
    copy.meter = this.meter.clone();
    return copy;
  }

  newestMissed(read: OperationRecord, { history }: LiveRunState): OperationRecord | undefined {
    return this.meter.newestMissed(read, (id) => history.operation(id));
  }

  /**
   * Records that an operation was answered, and returns its staleness. The staleness is zero for a
   * fresh read, and null for a write.
   */
  answered(
    event: HistoryEvent,
    record: OperationRecord,
    isBlamed: boolean,
    missedWrites: MissedWriteTracker | null,
    watched: LiveRunState,
  ): Staleness | null {
    const hasRead = record.seen !== undefined && record.op.f !== 'write';
    const confirmed = missedWrites && hasRead ? this.meter.confirmedWrites(record) : undefined;
    const lacked = confirmed && missedWrites?.lackedBy(record, confirmed, watched);
    if (lacked) this.lacked.set(record.id, lacked);

    const byOrder = this.meter.push(event, record, (id) => watched.history.operation(id));
    if (!byOrder) return null;
    if (byOrder.k > 0) this.missedNewer.set(record.id, true);
    const isStaleByAncestry = lacked && lacked.surviving > 0 && (byOrder.k > 0 || !isBlamed);
    const staleness = isStaleByAncestry
      ? { k: lacked.surviving, t: record.invokedAt - lacked.oldest.finishedAt }
      : byOrder;
    if (staleness.k > 0) this.staleness.set(record.id, staleness);
    return staleness;
  }

  /** Checks whether an answer from a merging ledger is stale, using the ledger's list of payments. */
  answeredByLedger(
    event: HistoryEvent,
    record: OperationRecord,
    ledger: BalanceContents,
  ): Staleness | null {
    let lacked: MissingWritesSummary | null = null;
    for (const write of this.meter.confirmedWrites(record)?.items ?? []) {
      if (write.finishedIndex < record.invokedIndex && !ledger.includes(record.seen!, write.id))
        lacked = withMissingWrite(lacked, write, false);
    }
    if (lacked) this.lacked.set(record.id, lacked);
    if (event.f !== 'read') return this.meter.push(event, record, () => undefined);
    if (!lacked) return { k: 0, t: 0 };
    const staleness = { k: lacked.surviving, t: record.invokedAt - lacked.oldest.finishedAt };
    this.staleness.set(record.id, staleness);
    return staleness;
  }
}
