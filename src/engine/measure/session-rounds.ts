/**
 * Feeds the session-guarantee checker in batches instead of event by event. That improves CPU cache
 * locality, because the state of each session is large and rarely touched. The pending batch is
 * flushed before results are read or the checker is cloned, so the batching cannot be observed.
 */
import type { SessionChecker } from '../checker/sessions.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { completionEventOf } from '../history/recorder.ts';
import type { VersionTimestamps } from './stamps.ts';

/**
 * The maximum number of history events in a batch. A full batch takes a few milliseconds to check.
 */
const BATCH_SIZE = 4096;

export class BatchedSessionChecker {
  private readonly checker: SessionChecker;
  private readonly stamps: VersionTimestamps | undefined;
  private readonly onViolation: (record: OperationRecord) => void;
  /**
   * The operations to check in the next batch. They are held as records instead of history events,
   * to create less garbage.
   */
  private readonly pendingBatch: OperationRecord[] = [];

  /** `onViolation` is called for each operation that violates a session guarantee. */
  constructor(
    checker: SessionChecker,
    stamps: VersionTimestamps | undefined,
    onViolation: (record: OperationRecord) => void,
  ) {
    this.checker = checker;
    this.stamps = stamps;
    this.onViolation = onViolation;
    // The checker orders versions by their current timestamps. So flush the batch before a
    // timestamp changes, or its operations would be checked against timestamps from a later time.
    if (stamps) stamps.beforeChange = () => this.flush();
  }

  push({ type, f, version, seen }: HistoryEvent, record: OperationRecord): void {
    if (type === 'invoke' ? f === 'read' : type !== 'ok') return;
    if (type === 'ok' && version !== undefined) this.stamps?.relyOn(version);
    if (type === 'ok' && seen !== undefined) this.stamps?.relyOn(seen);
    if (this.pendingBatch.push(record) === BATCH_SIZE) this.flush();
  }

  /** Checks the pending batch and returns the up-to-date checker. */
  flush(): SessionChecker {
    const { checker, pendingBatch } = this;
    for (const record of pendingBatch) {
      if (record.outcome === null) checker.recordInvocation(record);
      else if (checker.push(completionEventOf(record), record).length > 0) this.onViolation(record);
    }
    pendingBatch.length = 0;
    return checker;
  }
}
