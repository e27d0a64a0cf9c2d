/**
 * Computes the data of the `waits` view: how long requests from each region wait for an answer,
 * before, during and after a partition.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import { latencyOf, resolveSymbolicTime } from '../reading/select.ts';
import {
  createMinoritySidePredicate,
  contactedHostOf,
  isUnanswered,
  latestPartitionOf,
  regionOfHost,
  selectRequests,
} from './source.ts';
import type { MechanismSource } from './source.ts';
import { MAX_VIEW_ROWS } from './types.ts';
import type { WaitsMechanism } from './types.ts';

export interface WaitSummary {
  /**
   * The median latency. It is `never` if most requests got no answer, and null if no request has
   * ended.
   */
  readonly median: Micros | 'never' | null;
  readonly counts: ResultCounts;
}

export interface WaitsSnapshot {
  readonly view: 'waits';
  /**
   * How long clients wait before they give up. It is null unless most requests have the same
   * deadline.
   */
  readonly deadline: Micros | null;
  readonly periods: readonly {
    readonly kind: 'whole' | 'cut' | 'repaired';
    readonly rows: readonly (WaitSummary & {
      readonly place: string;
      readonly isCutOff: boolean;
    })[];
  }[];
}

/**
 * Returns the median latency. An unanswered request counts as the longest wait, so that refusing
 * requests cannot look fast.
 */
export function medianWait(requests: readonly OperationRecord[]): WaitSummary['median'] {
  const ended = requests.filter(({ outcome }) => outcome !== null);
  const waits = ended.filter((request) => !isUnanswered(request)).map(latencyOf);
  if (ended.length === 0) return null;
  return waits.toSorted((a, b) => a - b)[Math.ceil(ended.length / 2) - 1] ?? 'never';
}

export function waitsSnapshotOf(
  source: MechanismSource,
  { operation, ...filter }: WaitsMechanism,
): WaitsSnapshot {
  const { simulation } = source;
  const { scenario, now, cuts } = simulation;
  const { count } = requestClassifierFor(simulation);
  const isCutOff = createMinoritySidePredicate(simulation);
  const requests = selectRequests(source, filter);
  const regions = new Map(scenario.hosts.map(({ id }) => [id, regionOfHost(simulation, id)]));
  const placeOf = (request: OperationRecord) => regions.get(contactedHostOf(simulation, request))!;
  const asking = new Set(requests.map(placeOf));
  const places = [...new Set(regions.values())]
    .filter((region) => asking.has(region))
    .slice(0, MAX_VIEW_ROWS);
  const partition = latestPartitionOf(simulation);
  // `cutAt` is when the partition began. If a fibre was cut but a detour remains, there is no
  // partition. Use the time of that cut then, because the detour may still change the waiting
  // times.
  const cutAt =
    partition?.since ??
    (cuts.some((where) => where >= 0) ? resolveSymbolicTime('partition', simulation) : Infinity);
  const repairedAt = partition?.until ?? Infinity;
  const periodOf = (request: OperationRecord) => {
    if (request.invokedAt >= repairedAt) return 'repaired';
    // A request that was in flight at the cut and then failed counts towards the period of the cut.
    return (isUnanswered(request) ? request.finishedAt : request.invokedAt) >= cutAt
      ? 'cut'
      : 'whole';
  };
  const begun = (['whole', 'cut', 'repaired'] as const).filter(
    (_, at) => [0, cutAt, repairedAt][at]! <= now,
  );
  const drawn = begun.filter(
    (kind) => kind === begun.at(-1) || requests.some((request) => periodOf(request) === kind),
  );
  const periods = drawn.slice(-2).map((kind) => ({
    kind,
    rows: places.map((place) => {
      const own = requests.filter(
        (request) => placeOf(request) === place && periodOf(request) === kind,
      );
      const timed = own.filter(
        ({ op }) => !operation || (op.f === 'read') === (operation === 'read'),
      );
      const last = own.at(-1);
      return {
        place,
        isCutOff:
          kind === 'cut' && !!last && isCutOff(contactedHostOf(simulation, last), last.invokedAt),
        median: medianWait(timed),
        counts: count(own),
      };
    }),
  }));
  const deadlines = requests.map(({ client }) => scenario.clients[client]!.deadline);
  const deadline = [...new Set(deadlines)].find(
    (candidate) => 2 * deadlines.filter((other) => other === candidate).length > deadlines.length,
  );
  return { view: 'waits', deadline: deadline ?? null, periods };
}
