/**
 * Finds the outages in a history. An outage begins with a request that is not answered in time, and
 * ends when answers resume. Outages are found separately for each "stream": the reads, or the
 * writes, from one site to one replica. The longest outage is the measured recovery time (RTO); see
 * docs/measures.md.
 */
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { isAnswered } from '../history/history.ts';

type Routed = Pick<OperationRecord, 'place' | 'service' | 'replica' | 'op'>;
type Timed = Routed & Pick<OperationRecord, 'invokedAt' | 'finishedAt'>;

export interface Outage<R = OperationRecord> {
  readonly duration: Micros;
  readonly unanswered: readonly R[];
}

/** An outage counts as over only once at least half of the requests succeed over a window this long. */
const RECOVERY_WINDOW: Micros = SECOND;

type IsFailed<R> = (request: R) => boolean;

function outagesIn<R extends Timed>(requests: readonly R[], isFailed: IsFailed<R>): Outage<R>[] {
  const outages: Outage<R>[] = [];
  let unanswered: R[] = [];
  const close = (recovered?: R): void => {
    if (unanswered.length === 0) return;
    const last = unanswered.reduce((at, { finishedAt }) => Math.max(at, finishedAt), 0);
    const end = recovered && recovered.invokedAt <= last ? recovered.finishedAt : last;
    outages.push({ duration: end - unanswered[0]!.invokedAt, unanswered });
    unanswered = [];
  };
  // A success ends an outage only if at least half of the requests in the next `RECOVERY_WINDOW`
  // succeed. `lead` is the number of successes minus failures in that window, and `ahead` is the
  // index at which the window ends.
  let ahead = 0;
  let lead = 0;
  const score = (request: R): number => (isFailed(request) ? -1 : 1);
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
 * Returns a key that identifies a request's stream: all reads, or all writes, from one site to one
 * replica.
 */
export const requestStreamKey = ({ place, service, replica, op }: Routed): string =>
  `${place} ${service} ${replica} ${op.f === 'read'}`;

/** Returns the longest outage in any stream. `requests` must be in order of invocation. */
export function longestOutageInAnyStream<R extends Timed>(
  requests: readonly R[],
  isFailed: IsFailed<R>,
): Outage<R> {
  const streams = new Map<string, R[]>();
  for (const request of requests) {
    const name = requestStreamKey(request);
    if (!streams.has(name)) streams.set(name, []);
    streams.get(name)!.push(request);
  }
  return [...streams.values()]
    .flatMap((stream) => outagesIn(stream, isFailed))
    .reduce((a, b) => (b.duration > a.duration ? b : a), { duration: 0, unanswered: [] });
}

/**
 * Returns the longest outage among the finished operations. By default, a request that was answered
 * only after its deadline, thanks to a retry, counts as part of an outage.
 */
export const longestOutageOf = (
  requests: readonly OperationRecord[],
  isFailed: IsFailed<OperationRecord> = (request) =>
    !isAnswered(request) || request.finishedAt > request.deadline,
): Outage =>
  longestOutageInAnyStream(
    requests.filter(({ outcome }) => outcome !== null),
    isFailed,
  );
