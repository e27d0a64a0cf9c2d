/** Finds outages in the history. The longest is the measured recovery time (RTO); see README.md. */
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { isServed } from './availability.ts';

export interface Outage {
  readonly length: Micros;
  readonly unanswered: readonly OperationRecord[];
}

/** An outage counts as over only once at least half of the requests succeed over a window this long. */
const RECOVERY_WINDOW: Micros = SECOND;

type IsFailed = (request: OperationRecord) => boolean;

function outagesIn(requests: readonly OperationRecord[], isFailed: IsFailed): Outage[] {
  const outages: Outage[] = [];
  let unanswered: OperationRecord[] = [];
  const close = (recovered?: OperationRecord): void => {
    if (unanswered.length === 0) return;
    const last = unanswered.reduce((at, { finishedAt }) => Math.max(at, finishedAt), 0);
    const end = recovered && recovered.invokedAt <= last ? recovered.finishedAt : last;
    outages.push({ length: end - unanswered[0]!.invokedAt, unanswered });
    unanswered = [];
  };
  // A success ends an outage only if at least half of the requests in the next `RECOVERY_WINDOW` succeed.
  let [ahead, lead] = [0, 0];
  const score = (request: OperationRecord): number => (isFailed(request) ? -1 : 1);
  for (const request of requests) {
    while ((requests[ahead]?.invokedAt ?? Infinity) < request.invokedAt + RECOVERY_WINDOW)
      lead += score(requests[ahead++]!);
    if (isFailed(request)) unanswered.push(request);
    else if (lead >= 0) close(request);
    lead -= score(request);
  }
  close();
  return outages;
}

/**
 * Groups requests by site, service, replica and kind (read or write), and finds the longest outage in any group.
 * `requests` must be in invocation order.
 */
export function longestOutageOf(
  requests: readonly OperationRecord[],
  isFailed: IsFailed = (request) => !isServed(request),
): Outage {
  const streams = new Map<string, OperationRecord[]>();
  for (const request of requests) {
    const { place, service, replica, op, outcome } = request;
    const name = `${place} ${service} ${replica} ${op.f === 'read'}`;
    if (!streams.has(name)) streams.set(name, []);
    if (outcome !== null) streams.get(name)!.push(request);
  }
  return [...streams.values()]
    .flatMap((stream) => outagesIn(stream, isFailed))
    .reduce((a, b) => (b.length > a.length ? b : a), { length: 0, unanswered: [] });
}
