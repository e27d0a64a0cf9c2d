import type { OperationRecord } from '../../history/history.ts';
import type { AnyRequest, RequestSource } from './judge.ts';

/**
 * Iterates over the requests of a run as the run proceeds. Each request is visited exactly once,
 * after it has completed or has been skipped.
 */
export class RequestCursor {
  private invokedCount: number;
  private skippedCount = 0;
  /** The operations that were open at the last `advance`. */
  pendingOperations: readonly OperationRecord[] = [];

  /** Creates a cursor that ignores the first `from` operations of the history. */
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
