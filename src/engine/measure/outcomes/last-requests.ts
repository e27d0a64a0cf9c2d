/**
 * Tracks the most recently completed request of each client. It is incremental: each call reads
 * only the requests that are new.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { OperationId } from '../../model.ts';
import { RequestCursor } from './cursor.ts';
import { isSent } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import type { RequestOutcome } from './types.ts';

export interface LastRequest {
  readonly id: OperationId;
  readonly outcome: RequestOutcome;
  readonly isRead: boolean;
  readonly isDeclined: boolean;
  readonly finishedAt: OperationRecord['finishedAt'];
}

export class LastRequests {
  private readonly cursor = new RequestCursor();
  private readonly byClient: (OperationRecord | undefined)[] = [];

  /**
   * Returns the last request of each client, indexed by client. The outcomes are computed again on
   * every call, because a confirmed write can be lost later.
   */
  read(judge: RequestJudge, includes: (request: AnyRequest) => boolean): (LastRequest | null)[] {
    this.cursor.advance(judge.source, (request) => {
      if (!isSent(request) || !includes(request)) return;
      if (request.finishedIndex > (this.byClient[request.client]?.finishedIndex ?? -1))
        this.byClient[request.client] = request;
    });
    return Array.from(this.byClient, (record) =>
      record
        ? {
            id: record.id,
            outcome: judge.outcome(record),
            isRead: record.op.f === 'read',
            isDeclined: record.outcome === 'declined',
            finishedAt: record.finishedAt,
          }
        : null,
    );
  }
}
