/**
 * Computes the data of the `lanes` view, in which each row (lane) summarises a group of requests.
 */
import type { OperationRecord } from '../history/history.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import { latencyOf } from '../reading/select.ts';
import { laneIntervalsOf } from './intervals.ts';
import type { LaneInterval } from './intervals.ts';
import { toShownValue } from '../diagram/values.ts';
import {
  createMinoritySidePredicate,
  violatingOperationIds,
  contactedHostOf,
  regionOfHost,
  selectRequests,
  toShownRequest,
} from './source.ts';
import type { ShownValue } from '../diagram/values.ts';
import type { ShownRequest, MechanismSource } from './source.ts';
import { MAX_VIEW_ROWS } from './types.ts';
import type { LanesMechanism } from './types.ts';

export interface RequestLane {
  /**
   * The lane's `id` in the view's configuration or, if the configuration lists no lanes, the name
   * of a region.
   */
  readonly name: string;
  /**
   * A typical request: the successful request with the median latency or, if none succeeded, the
   * latest request.
   */
  readonly request: ShownRequest | null;
  /** The results of all the requests in the lane. */
  readonly counts: ResultCounts;
  /** The number of consistency violations other than stale reads. */
  readonly anomalies: number;
  /** True if `request` went to the minority side of a partition that is still active. */
  readonly isCutOff: boolean;
  /**
   * The lane's latest stale read, and the value of the confirmed write that this read missed. It is
   * null if no read was stale, or if the missed write was not a plain overwrite.
   */
  readonly missed: { readonly read: ShownRequest; readonly newest: ShownValue } | null;
  readonly intervals: readonly LaneInterval[];
}

export interface LanesSnapshot {
  readonly view: 'lanes';
  readonly lanes: readonly RequestLane[];
}

type Group = readonly [name: string, requests: readonly OperationRecord[]];

function groupsOf(source: MechanismSource, mechanism: LanesMechanism): Group[] {
  const { simulation } = source;
  if (mechanism.lanes)
    return mechanism.lanes.map((lane) => [
      lane.id,
      selectRequests(source, { ...mechanism, ...lane }),
    ]);
  const requests = selectRequests(source, mechanism);
  const regions = new Map(
    simulation.scenario.hosts.map(({ id }) => [id, regionOfHost(simulation, id)]),
  );
  return [...new Set(regions.values())]
    .map((region): Group => [
      region,
      requests.filter((request) => regions.get(contactedHostOf(simulation, request)) === region),
    ])
    .filter(([, own]) => own.length > 0);
}

/**
 * Returns the successful request with the median latency. Uses the nearest-rank method, as the
 * `latency` measure does.
 */
function medianOf(requests: readonly OperationRecord[]): OperationRecord | undefined {
  const ok = requests.filter(({ outcome }) => outcome === 'ok');
  return ok.toSorted((a, b) => latencyOf(a) - latencyOf(b))[Math.ceil(ok.length / 2) - 1];
}

function missedBy({ simulation }: MechanismSource, read?: OperationRecord): RequestLane['missed'] {
  const write = read && simulation.requests.measurer.newestMissed(read)?.op;
  if (!read || write?.f !== 'write') return null;
  return {
    read: toShownRequest(simulation, read),
    newest: toShownValue(simulation, read.service, write.key, write),
  };
}

export function lanesSnapshotOf(source: MechanismSource, mechanism: LanesMechanism): LanesSnapshot {
  const { simulation } = source;
  const blamed = violatingOperationIds(simulation);
  const { count, resultOf } = requestClassifierFor(simulation);
  const isCutOff = createMinoritySidePredicate(simulation);
  const groups = groupsOf(source, mechanism).slice(0, MAX_VIEW_ROWS);
  const since = Math.min(...groups.map(([, [first]]) => first?.invokedAt ?? simulation.now));
  const lanes = groups.map(([name, requests]): RequestLane => {
    const shown = medianOf(requests) ?? requests.findLast(({ outcome }) => outcome) ?? requests[0];
    return {
      name,
      request: shown ? toShownRequest(simulation, shown) : null,
      counts: count(requests),
      anomalies: requests.filter(
        (request) => blamed.has(request.id) && resultOf(request) !== 'stale',
      ).length,
      isCutOff: !!shown && isCutOff(contactedHostOf(simulation, shown), simulation.now),
      missed: missedBy(
        source,
        requests.findLast((request) => resultOf(request) === 'stale'),
      ),
      intervals: mechanism.by === 'median' ? [] : laneIntervalsOf(source, requests, since),
    };
  });
  return { view: 'lanes', lanes };
}
