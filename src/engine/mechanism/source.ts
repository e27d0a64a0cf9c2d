/**
 * Shared helpers with which the mechanism views (the pictures that explain how a system works) read
 * a run.
 */
import type { Replay } from '../diagram/recording.ts';
import { toShownValue } from '../diagram/values.ts';
import type { ShownValue } from '../diagram/values.ts';
import type { OperationRecord } from '../history/history.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Key, Micros, Operation, OperationId, OutcomeReason } from '../model.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { RequestResult } from '../reading/results.ts';
import { selectOperations } from '../reading/select.ts';
import { FaultTimeline } from '../analysis/fault-timeline.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { MAX_VIEW_ROWS } from './types.ts';
import type { MechanismFilter } from './types.ts';

/** The data from which a view of the system's internals (a `Mechanism`) is computed. */
export interface MechanismSource {
  readonly simulation: Simulation;
  /** The service that the UI is showing. */
  readonly service: string;
  /** The key that the UI is showing. */
  readonly key: Key;
  readonly replay: Replay;
  /**
   * A cache for data that is read from the run's past. An entry is dropped as soon as a new
   * snapshot does not use it.
   */
  readonly cached: <T>(name: string, compute: () => T) => T;
}

/** A summary of one request, in the form in which the views display it. */
export interface ShownRequest {
  readonly id: OperationId;
  readonly client: string;
  readonly service: string;
  readonly host: string;
  readonly answeredBy: string;
  readonly op: Operation;
  readonly result: RequestResult;
  readonly why: OutcomeReason | undefined;
  /** The time from the request to its answer, or to now if there is no answer yet. */
  readonly latency: Micros;
  readonly seen: ShownValue | null;
}

/**
 * Returns the requests that match `filter`. By default, these are the requests to the service that
 * the UI is showing.
 */
export const selectRequests = ({ simulation, service }: MechanismSource, filter: MechanismFilter) =>
  selectOperations(simulation, { service, ...filter });

export const isUnanswered = ({ outcome }: OperationRecord): boolean =>
  outcome === 'failed' || outcome === 'unknown';

export const isConfirmedWrite = ({ op, outcome }: OperationRecord): boolean =>
  op.f !== 'read' && outcome === 'ok';

export const contactedHostOf = (
  { scenario }: Simulation,
  { service, replica }: OperationRecord,
): string => scenario.services[service]!.hosts[replica]!;

/**
 * Returns the id of the user-controlled client that sent a request, or null if the request is
 * background traffic.
 */
export function manualClientOf({ scenario }: Simulation, { byHand, client }: OperationRecord) {
  const { id, workload } = scenario.clients[client]!;
  return byHand && !workload ? id : null;
}

/** Returns the host that answered a request. If the request was forwarded, this is the leader. */
export function answeringHostOf(simulation: Simulation, record: OperationRecord): string {
  const [only, ...others] = record.reply?.answeredBy ?? [];
  return contactedHostOf(
    simulation,
    only === undefined || others.length > 0 ? record : { ...record, replica: only },
  );
}

/** Returns the hosts that took part in answering the latest successful request among `requests`. */
export function hostsThatAnsweredLast(
  simulation: Simulation,
  requests: readonly OperationRecord[],
): string[] {
  const last = requests.findLast(({ outcome }) => outcome === 'ok');
  return (
    last?.reply?.answeredBy.map((replica) => contactedHostOf(simulation, { ...last, replica })) ??
    []
  );
}

/** Returns the ids of the operations that the checker has so far found to violate consistency. */
export function violatingOperationIds({ requests }: Simulation): ReadonlySet<OperationId> {
  const found = requests.measurer.foundViolations;
  return new Set(Array.from({ length: found.length }, (_, at) => found.at(at)!.blame));
}

export function toShownRequest(simulation: Simulation, record: OperationRecord): ShownRequest {
  const { id, service, op, outcome, why, seen, invokedAt, finishedAt } = record;
  return {
    id,
    client: simulation.scenario.clients[record.client]!.id,
    service,
    host: contactedHostOf(simulation, record),
    answeredBy: answeringHostOf(simulation, record),
    op,
    result: requestClassifierFor(simulation).resultOf(record),
    why,
    latency: (outcome ? finishedAt : simulation.now) - invokedAt,
    seen: seen ? toShownValue(simulation, service, op.key, seen) : null,
  };
}

/** Returns a service's replicas, keyed by host id. */
export function replicasByHost({ scenario, replicas }: Simulation, service: string) {
  const index = Object.keys(scenario.services).indexOf(service);
  return new Map<string, ReplicaView>(
    replicas
      .filter((replica) => replica.service === index)
      .map((replica) => [scenario.hosts[replica.host]!.id, replica]),
  );
}

export function regionOfHost({ scenario: { hosts, sites } }: Simulation, host: string): string {
  const { site } = hosts.find(({ id }) => id === host)!;
  return sites.find(({ id }) => id === site)!.region ?? site;
}

/**
 * Chooses which of `hosts` get a row. If any of them are listed in `wanted`, those are chosen.
 * Otherwise as many hosts are chosen as fit. If there are too many hosts and they span several
 * regions, only the first host of each region is used.
 */
export function hostsToShow(
  simulation: Simulation,
  hosts: readonly string[],
  wanted: readonly string[] = [],
): readonly string[] {
  const chosen = wanted.filter((host) => hosts.includes(host));
  if (chosen.length > 0) return chosen;
  const regions = hosts.map((host) => regionOfHost(simulation, host));
  const firsts = hosts.filter((_, at) => regions.indexOf(regions[at]!) === at);
  return (hosts.length > MAX_VIEW_ROWS && firsts.length > 1 ? firsts : hosts).slice(
    0,
    MAX_VIEW_ROWS,
  );
}

const faultsOf = ({ scenario, requests, played }: Simulation) =>
  new FaultTimeline(scenario, requests.measurer.world, played);

export function latestPartitionOf(simulation: Simulation, at = simulation.now) {
  return faultsOf(simulation).latestSplit(at);
}

/**
 * Creates a function that tests whether a host was on a minority side of a partition at a given
 * time. A minority side lacks a majority of the hosts in use.
 */
export function createMinoritySidePredicate(
  simulation: Simulation,
): (host: string, time: Micros) => boolean {
  const faults = faultsOf(simulation);
  const inUse = new Set(Object.values(simulation.scenario.services).flatMap(({ hosts }) => hosts));
  return (host, time) => {
    const partition = faults.latestSplit(time);
    const side =
      partition?.until === null && partition.sides.find(({ hosts }) => hosts.includes(host));
    return !!side && 2 * side.hosts.filter((member) => inUse.has(member)).length <= inUse.size;
  };
}
