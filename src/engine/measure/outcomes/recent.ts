/**
 * Computes the current availability and latency for the live metrics. They are based on the
 * requests that ended recently, among those that were due since the last fault or repair.
 */
import { SECOND } from '../../model.ts';
import type { Micros } from '../../model.ts';
import { settledAt } from './judge.ts';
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
 * Returns the requests that ended in the five seconds before `until`, or the latest ten requests if
 * that is more, plus all overdue requests. Requests are selected by when they ended, and not by
 * when they were due. Answers arrive sooner than timeouts, and would otherwise be overrepresented.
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
    const end = settledAt(request);
    if (end < since || (end < earliest && found.length >= MIN_REQUESTS_FOR_PERCENTAGE)) break;
    if (!has(request)) continue;
    found.push(request);
    earliest = Math.min(earliest, end);
  }
  return found;
}

/**
 * Counts the most recent requests among those that `belongs` accepts and that were due within
 * `span`.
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
  // contain none. Limit how far back the search goes, in case there are none at all.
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
