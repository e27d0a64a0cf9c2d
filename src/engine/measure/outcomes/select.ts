import { RequestCursor } from './cursor.ts';
import { isAnomaly, isAnswer, isSent } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import { isDueIn, isLaterAnswer, isLaterLoss } from './membership.ts';
import type { OutcomeWindow, RequestFilter } from './types.ts';

type Figure = RequestFilter['figure'];

export const isOfWaiting = (figure: Figure): boolean =>
  figure === 'waiting' || figure === 'overdue';

function isCounted(
  judge: RequestJudge,
  window: OutcomeWindow,
  figure: Figure,
  request: AnyRequest,
): boolean {
  const outcome = judge.outcome(request);
  const isOfOutcome =
    figure === 'requests' || figure === outcome || (figure === 'anomalies' && isAnomaly(outcome));
  if (!isDueIn(window, judge.dueAt(request))) {
    if (!isOfOutcome || !isSent(request)) return false;
    return isLaterAnswer(judge, window, request) || isLaterLoss(judge, window, request);
  }
  if (figure === 'overwritten') return isSent(request) && judge.isOverwritten(request);
  if (figure === 'down') return judge.isDown(request, outcome);
  if (figure === 'availability') return !judge.isDown(request, outcome);
  if (figure === 'firstTry') return isAnswer(outcome) && !judge.isRetried(request);
  return figure === 'latency' ? isAnswer(outcome) : isOfOutcome;
}

/** The requests that one figure of a window counts, in the order in which they were due. */
export function selectRequests(
  judge: RequestJudge,
  window: OutcomeWindow,
  figure: Figure,
): AnyRequest[] {
  const cursor = new RequestCursor();
  const found: AnyRequest[] = [];
  cursor.advance(judge.source, (request) => {
    if (isCounted(judge, window, figure, request)) found.push(request);
  });
  for (const request of isOfWaiting(figure) ? [...cursor.open, ...judge.source.queued] : []) {
    if (figure === 'overdue' && !judge.isOverdue(request)) continue;
    if (isDueIn(window, judge.dueAt(request))) found.push(request);
  }
  return found.sort((a, b) => judge.dueAt(a) - judge.dueAt(b));
}
