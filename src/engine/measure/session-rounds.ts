/**
 * Checks session guarantees in batches, for cache locality: each session's state is large and rarely touched.
 * Reading results or cloning flushes the batch first, so batching is not observable.
 */
import type { SessionChecker } from '../checker/sessions.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { completionEvent } from '../history/recorder.ts';
import type { Stamps } from './stamps.ts';

/** Maximum number of history events per batch. A full batch takes a few ms to check. */
const ROUND = 4096;

export class SessionRounds {
  private readonly checker: SessionChecker;
  private readonly stamps: Stamps | undefined;
  private readonly onViolation: (record: OperationRecord) => void;
  /** The operations to check in the next batch. Held as records, not history events, to create less garbage. */
  private readonly pendingBatch: OperationRecord[] = [];

  /** `broken` is called for each operation that violates a session guarantee. */
  constructor(
    checker: SessionChecker,
    stamps: Stamps | undefined,
    onViolation: (record: OperationRecord) => void,
  ) {
    this.checker = checker;
    this.stamps = stamps;
    this.onViolation = onViolation;
    // The checker reads the current timestamps, so check the buffered operations before any timestamp changes.
    if (stamps) stamps.beforeChange = () => this.flush();
  }

  push({ type, f, version, seen }: HistoryEvent, record: OperationRecord): void {
    if (type === 'invoke' ? f === 'read' : type !== 'ok') return;
    if (type === 'ok' && version !== undefined) this.stamps?.relyOn(version);
    if (type === 'ok' && seen !== undefined) this.stamps?.relyOn(seen);
    if (this.pendingBatch.push(record) === ROUND) this.flush();
  }

  /** Checks the pending batch and returns the up-to-date checker. */
  flush(): SessionChecker {
    const { checker, pendingBatch } = this;
    for (const record of pendingBatch) {
      if (record.outcome === null) checker.recordInvocation(record);
      else if (checker.push(completionEvent(record), record).length > 0) this.onViolation(record);
    }
    pendingBatch.length = 0;
    return checker;
  }
}
