import { binarySearchFirst } from '../../bisect.ts';
import { RequestCursor } from './cursor.ts';
import { isAnomaly, isSent } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import {
  isAnsweredInWindow,
  isDueInWindow,
  isAnomalyAfterRepair,
  isLossAfterRepair,
} from './membership.ts';
import type { OutcomeWindow, RequestFilter } from './types.ts';

type Figure = RequestFilter['figure'];

/**
 * A figure is one of the request counts in a time window's statistics. Returns true if `figure`
 * counts requests that are still waiting for an answer.
 */
export const isWaitingRequestsFigure = (figure: Figure): boolean =>
  figure === 'waiting' || figure === 'overdue';

function isCounted(
  judge: RequestJudge,
  window: OutcomeWindow,
  figure: Figure,
  request: AnyRequest,
): boolean {
  const isDue = isDueInWindow(window, judge.dueAt(request));
  if (isDue && figure === 'requests') return true;
  const outcome = judge.outcome(request);
  const isOfOutcome =
    figure === 'requests' || figure === outcome || (figure === 'anomalies' && isAnomaly(outcome));
  if (!isDue) {
    if (!isOfOutcome || !isSent(request)) return false;
    return (
      isAnomalyAfterRepair(judge, window, request) || isLossAfterRepair(judge, window, request)
    );
  }
  if (figure === 'overwritten') return isSent(request) && judge.isLegallyOverwritten(request);
  if (figure === 'down') return judge.wasReplicaDown(request, outcome);
  if (figure === 'availability') return !judge.wasReplicaDown(request, outcome);
  return figure === 'latency' ? isAnsweredInWindow(judge, window, request) : isOfOutcome;
}

/**
 * Lists the requests behind one number (`figure`) in a time window's statistics, such as the stale
 * reads during the latest fault. It is incremental: each call reads only the requests and lost
 * writes that are new.
 */
export class RequestSelection {
  private readonly judge: RequestJudge;
  private readonly window: OutcomeWindow;
  private readonly figure: Figure;
  private readonly includesRequest: (request: AnyRequest) => boolean;
  private readonly cursor = new RequestCursor();
  private readonly settled: AnyRequest[] = [];
  private lostWritesProcessed: number;

  constructor(
    judge: RequestJudge,
    window: OutcomeWindow,
    figure: Figure,
    includesRequest: (request: AnyRequest) => boolean,
  ) {
    this.judge = judge;
    this.window = window;
    this.figure = figure;
    this.includesRequest = includesRequest;
    this.lostWritesProcessed = judge.source.lostWrites.length;
  }

  /**
   * Returns the selected requests, in the order in which they were due. The array is valid only
   * until the next call.
   */
  read(): readonly AnyRequest[] {
    const { judge, window, figure, settled, cursor } = this;
    const { history, lostWrites, queued } = judge.source;
    const added: AnyRequest[] = [];
    cursor.advance(judge.source, (request) => {
      if (this.includes(request)) added.push(request);
    });
    if (isWaitingRequestsFigure(figure)) {
      return [...cursor.pendingOperations, ...queued]
        .filter(
          (request) => this.includesRequest(request) && isDueInWindow(window, judge.dueAt(request)),
        )
        .filter((request) => figure === 'waiting' || judge.isOverdue(request))
        .sort(this.compare);
    }
    this.insert(added);
    // When a write is lost, its outcome changes, so it may have to be added to this list or removed
    // from it.
    while (this.lostWritesProcessed < lostWrites.length) {
      const write = history.operation(lostWrites[this.lostWritesProcessed++]!.version)!;
      const at = this.positionOf(write);
      const isListed = at < settled.length && this.compare(settled[at]!, write) === 0;
      if (isListed === this.includes(write)) continue;
      if (isListed) settled.splice(at, 1);
      else settled.splice(at, 0, write);
    }
    return settled;
  }

  private includes(request: AnyRequest): boolean {
    return (
      this.includesRequest(request) && isCounted(this.judge, this.window, this.figure, request)
    );
  }

  private readonly compare = (a: AnyRequest, b: AnyRequest): number =>
    this.judge.dueAt(a) - this.judge.dueAt(b) || sendingOrder(a) - sendingOrder(b);

  /**
   * Inserts requests into the sorted list. Requests end in nearly the order in which they were due,
   * so only the tail of the list is sorted again.
   */
  private insert(added: AnyRequest[]): void {
    const [first] = added.sort(this.compare);
    if (!first) return;
    const tail = this.settled.splice(this.positionOf(first));
    const merged = tail.length > 0 ? tail.concat(added).sort(this.compare) : added;
    for (const request of merged) this.settled.push(request);
  }

  private positionOf(request: AnyRequest): number {
    const { settled } = this;
    return binarySearchFirst(0, settled.length, (at) => this.compare(settled[at]!, request) >= 0);
  }
}

const sendingOrder = (request: AnyRequest): number =>
  isSent(request) ? request.invokedIndex : Number.MAX_SAFE_INTEGER;
