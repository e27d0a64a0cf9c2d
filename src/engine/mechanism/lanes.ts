/** Chooses the requests that get a lane. */
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import { resultsOf } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import { latencyOf } from '../reading/select.ts';
import { intervalsOf } from './intervals.ts';
import type { LaneInterval } from './intervals.ts';
import { roundTripsOf } from './round-trips.ts';
import type { RoundTrips } from './round-trips.ts';
import {
  cutOffAt,
  blamedIn,
  hostOf,
  regionOf,
  select,
  shownRequest,
  shownValue,
} from './source.ts';
import type { ShownRequest, ShownValue, MechanismSource } from './source.ts';
import { MAX_ROWS } from './types.ts';
import type { LanesMechanism } from './types.ts';

export interface RequestLane extends RoundTrips {
  /** The `id` of a lane of the binding, or a region. Null for a phone's request. */
  readonly name: string | null;
  readonly request: ShownRequest | null;
  /** Background requests are of different moments, so the values that they saw do not compare. */
  readonly isManual: boolean;
  /** Of all the requests that the lane stands for. */
  readonly counts: ResultCounts;
  /** The violations other than stale reads. */
  readonly anomalies: number;
  /** True if the request went to the smaller side of a partition that still lasts. */
  readonly isCutOff: boolean;
  /** What the lane's latest stale read returned, and the confirmed write that it missed, if that was a plain one. */
  readonly missed: { readonly read: ShownRequest; readonly newest: ShownValue } | null;
  readonly intervals: readonly LaneInterval[];
}

export interface LanesSnapshot {
  readonly view: 'lanes';
  readonly lanes: readonly RequestLane[];
}

/** Requests that are drawn with their rounds and replicas. */
const MAX_TRACED = 2;

type Group = readonly [name: string | null, requests: readonly OperationRecord[]];

function groupsOf(source: MechanismSource, mechanism: LanesMechanism, most: number): Group[] {
  const { simulation } = source;
  if (mechanism.lanes)
    return mechanism.lanes.map((lane) => [lane.id, select(source, { ...mechanism, ...lane })]);
  const requests = select(source, mechanism);
  const manual = requests.filter(({ byHand }) => byHand).slice(-most);
  const isAggregate = mechanism.by === 'median' || mechanism.by === 'time';
  if (manual.length > 0 && !isAggregate) return manual.map((one) => [null, [one]]);
  const regions = new Map(
    simulation.scenario.hosts.map(({ id }) => [id, regionOf(simulation, id)]),
  );
  return [...new Set(regions.values())]
    .map((region): Group => [
      region,
      requests.filter((one) => regions.get(hostOf(simulation, one)) === region),
    ])
    .filter(([, own]) => own.length > 0);
}

/** By nearest rank among those that succeeded, as in the reading `latency`. */
function medianOf(requests: readonly OperationRecord[]): OperationRecord | undefined {
  const ok = requests.filter(({ outcome }) => outcome === 'ok');
  return ok.toSorted((a, b) => latencyOf(a) - latencyOf(b))[Math.ceil(ok.length / 2) - 1];
}

function missedBy({ simulation }: MechanismSource, read?: OperationRecord): RequestLane['missed'] {
  const write = read && simulation.requests.measurer.newestMissed(read)?.op;
  if (!read || write?.f !== 'write') return null;
  return {
    read: shownRequest(simulation, read),
    newest: shownValue(simulation, read.service, write.key, write),
  };
}

export function lanesOf(source: MechanismSource, mechanism: LanesMechanism): LanesSnapshot {
  const { simulation } = source;
  const isTraced = mechanism.by === 'replica';
  const most = isTraced ? MAX_TRACED : MAX_ROWS;
  const blamed = blamedIn(simulation);
  const { count, resultOf } = resultsOf(simulation);
  const isCutOff = cutOffAt(simulation);
  const groups = groupsOf(source, mechanism, most).slice(0, most);
  const since = Math.min(...groups.map(([, [first]]) => first?.invokedAt ?? simulation.now));
  // A background request stays for a second, so that it can be read.
  const second = simulation.now - (simulation.now % SECOND);
  const lanes = groups.map(([name, requests]): RequestLane => {
    const shown =
      (mechanism.by === 'median' ? medianOf(requests) : undefined) ??
      requests.findLast((one) => one.byHand || (one.outcome && one.finishedAt <= second)) ??
      requests[0];
    return {
      name,
      request: shown ? shownRequest(simulation, shown) : null,
      isManual: shown?.byHand ?? false,
      counts: count(requests),
      anomalies: requests.filter((one) => blamed.has(one.id) && resultOf(one) !== 'stale').length,
      isCutOff: !!shown && isCutOff(hostOf(simulation, shown), simulation.now),
      missed: missedBy(
        source,
        requests.findLast((one) => resultOf(one) === 'stale'),
      ),
      ...(isTraced && shown ? roundTripsOf(source, shown) : { rounds: [], replicas: [] }),
      intervals: mechanism.by === 'time' ? intervalsOf(source, requests, since) : [],
    };
  });
  return { view: 'lanes', lanes };
}
