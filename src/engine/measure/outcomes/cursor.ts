import type { OperationRecord } from '../../history/history.ts';
import type { AnyRequest, RequestSource } from './judge.ts';

/** Follows a run, and visits each request once, after it has settled. */
export class RequestCursor {
  private invokedCount: number;
  private skippedCount = 0;
  /** The operations that were open at the last `advance`. */
  pendingOperations: readonly OperationRecord[] = [];

  /** Skips the first `from` operations of the history. */
  constructor(from = 0) {
    this.invokedCount = from;
  }

  advance({ history, log }: RequestSource, visit: (request: AnyRequest) => void): void {
    const open: OperationRecord[] = [];
    const take = (record: OperationRecord): void => {
      if (record.outcome === null) open.push(record);
      else visit(record);
    };
    for (const { id } of this.pendingOperations) take(history.operation(id)!);
    while (this.invokedCount < history.length) take(history.at(this.invokedCount++)!);
    while (this.skippedCount < log.skipped.length) visit(log.skipped.at(this.skippedCount++)!);
    this.pendingOperations = open;
  }
}
