/**
 * Finds stalls: periods in which a site had requests due for a service, and got no answer at all.
 * Each gap between two consecutive answers is a candidate. It is a stall if requests waited in it
 * for longer than the site's threshold.
 */
import { group } from 'd3-array';
import type { Micros } from '../../../engine/model.ts';
import type { LatencyBaseline } from './baseline.ts';
import { lastIndexAtOrBefore } from './connectivity.ts';
import { siteServiceKeyOf } from './demand.ts';
import type { DueRequest } from './demand.ts';

/** A period in which a site's requests to a service got no answer. */
export interface Stall {
  /** The first request of the stall, which identifies the site and the service. */
  readonly request: DueRequest['request'];
  readonly since: Micros;
  /** The last moment at which a request was waiting or failed. */
  readonly until: Micros;
  /** The time at which monitoring could first detect that the stall had reached its threshold. */
  readonly detectableAt: Micros;
  /** The time of the site's next answer, if any. */
  readonly nextAnswerAt: Micros | null;
}

type Limits = Pick<LatencyBaseline, 'stallThreshold'>;

function stallsAtSite(requests: readonly DueRequest[], limits: Limits, least: Micros): Stall[] {
  const answers = requests
    .flatMap(({ state, settledAt }) => (state === 'answered' ? settledAt : []))
    .sort((a, b) => a - b);
  const stalls: Stall[] = [];
  let next = 0;
  let previous = 0;
  let outstanding: DueRequest | null = null;
  for (const end of [...answers, Infinity]) {
    // Collect the requests that were waiting between the previous answer and the answer at `end`.
    // Of those that were already waiting at the previous answer, include only the one that waits
    // longest (`outstanding`).
    const due: DueRequest[] =
      outstanding && outstanding.waitedUntil > previous ? [outstanding] : [];
    for (; next < requests.length && requests[next]!.dueAt <= end; next++) {
      const dueRequest = requests[next]!;
      due.push(dueRequest);
      if (!outstanding || dueRequest.waitedUntil > outstanding.waitedUntil)
        outstanding = dueRequest;
    }
    const since = Math.max(previous, due[0]?.dueAt ?? Infinity);
    previous = end;
    if (due.length === 0 || Math.min(end, outstanding!.waitedUntil) - since < least) continue;
    const { request } = due[0]!;
    const limit = limits.stallThreshold(request, least);
    let detectableAt = Infinity;
    let until = since;
    for (const dueRequest of due) {
      // Compute when this request shows that there is a stall. Normally that is when the site has
      // gone without an answer for `limit`. A request that becomes due even later must first fail,
      // or itself wait for `limit`. Otherwise a single refusal followed by idle time would look
      // like an outage.
      const showsAt =
        dueRequest.dueAt <= since + limit
          ? since + limit
          : Math.min(dueRequest.failedOrOverdueAt ?? Infinity, dueRequest.dueAt + limit);
      const waitedUntil = Math.min(dueRequest.waitedUntil, end);
      if (showsAt > waitedUntil) continue;
      detectableAt = Math.min(detectableAt, showsAt);
      until = Math.max(until, waitedUntil);
    }
    if (detectableAt < Infinity)
      stalls.push({
        request,
        since,
        until,
        detectableAt,
        nextAnswerAt: end < Infinity ? end : null,
      });
  }
  return stalls;
}

/**
 * Returns the stalls, in order of their start. A stall must last at least `least`, or longer if its
 * site is slow even without faults.
 */
export const stallsOf = (requests: readonly DueRequest[], limits: Limits, least: Micros): Stall[] =>
  [...group(requests, ({ request }) => siteServiceKeyOf(request)).values()]
    .flatMap((own) => stallsAtSite(own, limits, least))
    .sort((a, b) => a.since - b.since);

/** Returns a predicate that tests whether a request was waiting during a stall of its site. */
export function createDuringStallTest(
  stalls: readonly Stall[],
): (dueRequest: DueRequest) => boolean {
  const byOrigin = group(stalls, ({ request }) => siteServiceKeyOf(request));
  return ({ request, dueAt, settledAt }) => {
    const own = byOrigin.get(siteServiceKeyOf(request)) ?? [];
    const latest = own[lastIndexAtOrBefore(own, settledAt - 1, ({ since }) => since)];
    return latest !== undefined && dueAt < latest.until;
  };
}
