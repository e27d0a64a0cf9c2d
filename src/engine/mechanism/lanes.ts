/** Chooses the requests that get a lane. */
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import { replicaLanes } from './round-trips.ts';
import type { ReplicaLane } from './round-trips.ts';
import {
  findingsOf,
  hostOf,
  isUnanswered,
  latestPartitionOf,
  regionOf,
  select,
  shownRequest,
} from './source.ts';
import type { ShownRequest, MechanismSource } from './source.ts';
import { MAX_ROWS } from './types.ts';
import type { LanesMechanism } from './types.ts';

export interface RequestLane {
  /** The `id` of a lane of the binding, or a region. Null for a phone's request. */
  readonly name: string | null;
  readonly request: ShownRequest | null;
  /** Background requests are of different moments, so the values that they saw do not compare. */
  readonly isManual: boolean;
  /** Of all the requests that the lane stands for. */
  readonly settled: number;
  readonly unanswered: number;
  readonly stale: number;
  readonly lost: number;
  /** Stale reads, lost writes and other violations. */
  readonly anomalies: number;
  /** True if the request went to the smaller side of a partition that still lasts. */
  readonly isCutOff: boolean;
  readonly replicas: readonly ReplicaLane[];
}

export interface LanesSnapshot {
  readonly view: 'lanes';
  readonly lanes: readonly RequestLane[];
}

/** Requests that are drawn side by side, each with a lane for every replica. */
const MAX_TRACED = 2;

type Group = readonly [name: string | null, requests: readonly OperationRecord[]];

function groupsOf(source: MechanismSource, mechanism: LanesMechanism, most: number): Group[] {
  const { simulation } = source;
  if (mechanism.lanes)
    return mechanism.lanes.map((lane) => [lane.id, select(source, { ...mechanism, ...lane })]);
  const requests = select(source, mechanism);
  const manual = requests.filter(({ byHand }) => byHand).slice(-most);
  if (manual.length > 0) return manual.map((one) => [null, [one]]);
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

export function lanesOf(source: MechanismSource, mechanism: LanesMechanism): LanesSnapshot {
  const { simulation } = source;
  const isTraced = mechanism.by === 'replica';
  const most = isTraced ? MAX_TRACED : MAX_ROWS;
  const { isStale, isLost, isViolation } = findingsOf(simulation);
  const partition = latestPartitionOf(simulation);
  const inUse = new Set(Object.values(simulation.scenario.services).flatMap(({ hosts }) => hosts));
  const cutOff = (partition?.until === null ? partition.sides : []).flatMap(({ hosts }) =>
    2 * hosts.filter((host) => inUse.has(host)).length <= inUse.size ? hosts : [],
  );
  // A background request stays for a second, so that it can be read.
  const second = simulation.now - (simulation.now % SECOND);
  const lanes = groupsOf(source, mechanism, most)
    .slice(0, most)
    .map(([name, requests]): RequestLane => {
      const latest =
        requests.findLast((one) => one.byHand || (one.outcome && one.finishedAt <= second)) ??
        requests[0];
      return {
        name,
        request: latest ? shownRequest(simulation, latest) : null,
        isManual: latest?.byHand ?? false,
        settled: requests.filter(({ outcome }) => outcome).length,
        unanswered: requests.filter(isUnanswered).length,
        stale: requests.filter(isStale).length,
        lost: requests.filter(isLost).length,
        anomalies: requests.filter((one) => isStale(one) || isLost(one) || isViolation(one)).length,
        isCutOff: !!latest && cutOff.includes(hostOf(simulation, latest)),
        replicas: isTraced && latest ? replicaLanes(source, latest) : [],
      };
    });
  return { view: 'lanes', lanes };
}
