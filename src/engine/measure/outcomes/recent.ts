/**
 * Computes the current availability and latency for the live metrics, from the requests that ended
 * recently. Requests that were due before the last fault or repair are left out.
 */
import { SECOND } from '../../model.ts';
import type { Micros } from '../../model.ts';
import { finishOrDueTimeOf } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import { summariseRequests } from './sample.ts';
import type { SecondsTally } from './seconds.ts';
import { MIN_REQUESTS_FOR_PERCENTAGE } from './types.ts';
import type { RecentCounts } from './types.ts';

const RECENT_DURATION: Micros = 5 * SECOND;
/**
 * How far back to search for the latest reads or the latest writes. The search needs a limit,
 * because a run may have no request of that kind.
 */
const LONGEST_LOOK_BACK: Micros = 30 * SECOND;

interface Span {
  readonly since: Micros;
  readonly until: Micros;
  /** If true, the requests of the whole span are counted, and not only the most recent. */
  readonly isWhole: boolean;
}

/**
 * Returns the requests that ended in the five seconds before `until`. If there are fewer than ten,
 * it returns the latest ten instead. All overdue requests are added.
 *
 * Requests are selected by when they ended, and not by when they were due. Selecting by due time
 * would favour answered requests, because an answer arrives sooner than a timeout.
 */
function latestRequests(
  judge: RequestJudge,
  tally: SecondsTally,
  { since, until, isWhole }: Span,
  has: (request: AnyRequest) => boolean,
): AnyRequest[] {
  const found = tally.waiting.filter((request) => has(request) && judge.isOverdue(request));
  let earliest = isWhole ? since : until - RECENT_DURATION;
  for (let at = tally.lastDueBy(until); at >= 0; at--) {
    const request = tally.settled[at]!;
    const end = finishOrDueTimeOf(request);
    if (end < since || (end < earliest && found.length >= MIN_REQUESTS_FOR_PERCENTAGE)) break;
    if (!has(request)) continue;
    found.push(request);
    earliest = Math.min(earliest, end);
  }
  return found;
}

/**
 * Counts the most recent requests. Only requests that were due within `span` and pass the filter
 * `belongs` are considered.
 */
export function countRecentRequests(
  judge: RequestJudge,
  tally: SecondsTally,
  span: Span,
  belongs: (request: AnyRequest) => boolean,
): { readonly counts: RecentCounts; readonly requests: readonly AnyRequest[] } {
  const { since, until } = span;
  const has = (request: AnyRequest): boolean =>
    belongs(request) && judge.dueAt(request) >= since && judge.dueAt(request) <= until;
  const requests = latestRequests(judge, tally, span, has);
  // Sample reads and writes separately, because writes can be so rare that the last five seconds
  // contain none. Limit how far back each search goes, in case the run has no request of that kind
  // at all.
  const ofKind = (isRead: boolean) =>
    summariseRequests(
      judge,
      latestRequests(
        judge,
        tally,
        span.isWhole ? span : { ...span, since: Math.max(since, until - LONGEST_LOOK_BACK) },
        (request) => (request.op.f === 'read') === isRead && has(request),
      ),
    );
  const waiting = tally.waiting.filter(has);
  const overdue = waiting.filter((request) => judge.isOverdue(request)).length;
  const counts = {
    ...summariseRequests(judge, requests),
    waiting: waiting.length - overdue,
    reads: ofKind(true),
    writes: ofKind(false),
  };
  return { counts, requests };
}
