/** Finds the periods in which a site had requests due and got no answer at all. */
import { group } from 'd3-array';
import type { Micros } from '../../../engine/model.ts';
import type { Baseline } from './baseline.ts';
import { lastAtOrBefore } from './connectivity.ts';
import { originOf } from './demand.ts';
import type { DueRequest } from './demand.ts';

export interface Stall {
  /** The site's first request of the period, which names the site and the service. */
  readonly request: DueRequest['request'];
  readonly since: Micros;
  /** The last moment at which a request was waiting or failed. */
  readonly until: Micros;
  /** When a monitor could tell that it had lasted as long as its limit. */
  readonly detectableAt: Micros;
  /** The site's next answer, if any. */
  readonly nextAnswerAt: Micros | null;
}

type Limits = Pick<Baseline, 'stallThreshold'>;

function stallsAtSite(requests: readonly DueRequest[], limits: Limits, least: Micros): Stall[] {
  const answers = requests
    .flatMap(({ state, settledAt }) => (state === 'answered' ? settledAt : []))
    .sort((a, b) => a - b);
  const stalls: Stall[] = [];
  let next = 0;
  let previous = 0;
  let outstanding: DueRequest | null = null;
  for (const end of [...answers, Infinity]) {
    // Of the requests that outlast the previous answer, the longest-lived stands for all.
    const due: DueRequest[] =
      outstanding && outstanding.waitedUntil > previous ? [outstanding] : [];
    for (; next < requests.length && requests[next]!.dueAt <= end; next++) {
      const one = requests[next]!;
      due.push(one);
      if (!outstanding || one.waitedUntil > outstanding.waitedUntil) outstanding = one;
    }
    const since = Math.max(previous, due[0]?.dueAt ?? Infinity);
    previous = end;
    if (due.length === 0 || Math.min(end, outstanding!.waitedUntil) - since < least) continue;
    const { request } = due[0]!;
    const limit = limits.stallThreshold(request, least);
    let detectableAt = Infinity;
    let until = since;
    for (const one of due) {
      // A request made after the limit must itself fail or stall: one refusal followed by idle time is no outage.
      const showsAt =
        one.dueAt <= since + limit
          ? since + limit
          : Math.min(one.failedOrOverdueAt ?? Infinity, one.dueAt + limit);
      const waitedUntil = Math.min(one.waitedUntil, end);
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

/** The stalls that lasted `least` or their site's limit, in the order of their start. */
export const stallsOf = (requests: readonly DueRequest[], limits: Limits, least: Micros): Stall[] =>
  [...group(requests, ({ request }) => originOf(request)).values()]
    .flatMap((own) => stallsAtSite(own, limits, least))
    .sort((a, b) => a.since - b.since);

/** Returns a test of whether a request waited during a stall of its site. */
export function duringStall(stalls: readonly Stall[]): (one: DueRequest) => boolean {
  const byOrigin = group(stalls, ({ request }) => originOf(request));
  return ({ request, dueAt, settledAt }) => {
    const own = byOrigin.get(originOf(request)) ?? [];
    const latest = own[lastAtOrBefore(own, settledAt - 1, ({ since }) => since)];
    return latest !== undefined && dueAt < latest.until;
  };
}
