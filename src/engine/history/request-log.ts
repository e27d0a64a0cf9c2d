import type { ClientId, Micros, Operation, ReplicaId } from '../model.ts';
import { ByOperation } from './by-operation.ts';
import { ChunkedList } from './chunked-list.ts';

/** A request that is not in the history, because it was skipped or is still queued. */
export interface UnsentRequest {
  readonly client: ClientId;
  readonly service: string;
  readonly op: Operation;
  readonly place: number;
  readonly replica: ReplicaId;
  readonly dueAt: Micros;
  readonly deadline: Micros;
}

/** What clients know about their requests, and the history does not record. */
export class RequestLog {
  /** Requests that were due while their client was still waiting for another. */
  readonly skipped: ChunkedList<UnsentRequest>;
  /** When each operation that passed through the waiting room entered it. */
  readonly queuedAt: ByOperation<Micros>;
  /** Operations that were sent more than once, or that repeat an earlier one under a new id. */
  readonly retried: ByOperation<true>;

  constructor(original?: RequestLog) {
    this.skipped = original?.skipped.clone() ?? new ChunkedList();
    this.queuedAt = original?.queuedAt.clone() ?? new ByOperation();
    this.retried = original?.retried.clone() ?? new ByOperation();
  }
}
