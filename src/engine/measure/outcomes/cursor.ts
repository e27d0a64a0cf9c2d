import type { OperationRecord } from '../../history/history.ts';
import type { AnyRequest, RequestSource } from './judge.ts';

/** Follows a run, and visits each request once, after it has settled. */
export class RequestCursor {
  private invoked: number;
  private skipped = 0;
  /** The operations that were open at the last `advance`. */
  open: readonly OperationRecord[] = [];

  /** Skips the first `from` operations of the history. */
  constructor(from = 0) {
    this.invoked = from;
  }

  advance({ history, log }: RequestSource, visit: (request: AnyRequest) => void): void {
    const open: OperationRecord[] = [];
    const take = (record: OperationRecord): void => {
      if (record.outcome === null) open.push(record);
      else visit(record);
    };
    for (const { id } of this.open) take(history.operation(id)!);
    while (this.invoked < history.length) take(history.at(this.invoked++)!);
    while (this.skipped < log.skipped.length) visit(log.skipped.at(this.skipped++)!);
    this.open = open;
  }
}
