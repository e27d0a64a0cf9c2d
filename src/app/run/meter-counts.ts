import type { ClientId, Micros, OperationRecord } from '../../engine/index.ts';
import type { RunSummary } from '../../worker/shared/summary-types.ts';
import { isServed } from '../../engine/internal.ts';
import { outcomesOf } from './recounts.ts';
import { RunningCount } from './running-count.ts';

/** Counts of the completed requests that clients at one site sent to one replica. */
export interface RequestCounts extends Pick<OperationRecord, 'place' | 'service' | 'replica'> {
  /** History index of the first request included in these counts. */
  firstIndex: number;
  /** The client that sent the operations, or null if several did. */
  client: ClientId | null;
  answered: number;
  closed: number;
}

class RequestCounter {
  readonly since: Micros;
  readonly byPlace: (RequestCounts[] | undefined)[] = [];

  constructor(since: Micros) {
    this.since = since;
  }

  onCompleted(operation: OperationRecord, position: number): void {
    if (operation.invokedAt < this.since) return;
    const { place, service, replica, client } = operation;
    const here = (this.byPlace[place] ??= []);
    let counts = here.find((each) => each.replica === replica && each.service === service);
    if (!counts)
      here.push(
        (counts = {
          place,
          service,
          replica,
          firstIndex: position,
          client,
          answered: 0,
          closed: 0,
        }),
      );
    counts.firstIndex = Math.min(counts.firstIndex, position);
    if (counts.client !== client) counts.client = null;
    if (isServed(operation)) counts.answered++;
    counts.closed++;
  }
}

/**
 * Request counts for the whole run (`always`) and since the latest cut (`lately`). They are cached separately, so that
 * switching between them needs no recount.
 */
const [always, lately] = [new RunningCount<RequestCounter>(), new RunningCount<RequestCounter>()];

/** Counts requests per site and replica since the current link cut. With no cut, counts the whole run. */
export function requestsSinceCut({
  operations,
  cutSince,
}: Pick<RunSummary, 'operations' | 'cutSince'>): readonly Readonly<RequestCounts>[] {
  const since = cutSince ?? 0;
  const { byPlace } = (since === 0 ? always : lately).counterFor(
    operations,
    () => new RequestCounter(since),
    (counter) => counter.since === since,
  );
  return byPlace
    .flatMap((here) => here?.map((counts) => ({ ...counts })) ?? [])
    .toSorted((a, b) => a.firstIndex - b.firstIndex);
}

/** Counts a prefetched run's operations in advance, so that showing the run later is fast. */
export function countAhead(summary: RunSummary): void {
  outcomesOf(summary.operations);
}
