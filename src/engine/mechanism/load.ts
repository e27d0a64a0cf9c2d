/**
 * Computes the data of the `load` view: the work that was offered to the busiest machine over time,
 * and the results of the requests that were sent during that time.
 */
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { RequestResult } from '../reading/results.ts';
import { matchesNamePattern, resolveSymbolicTime } from '../reading/select.ts';
import {
  contactedHostOf,
  hostsThatAnsweredLast,
  latestPartitionOf,
  regionOfHost,
  replicasByHost,
  selectRequests,
} from './source.ts';
import type { MechanismSource } from './source.ts';
import { MAX_VIEW_ROWS } from './types.ts';
import type { LoadMechanism } from './types.ts';

/**
 * A machine's load for each kind of work. A load is processing time divided by elapsed time. If the
 * loads add up to more than 1, the machine is overloaded.
 */
export type MachineLoad = Record<'requests' | 'replication' | 'checks', number>;

export type LoadRequestResult =
  | Exclude<RequestResult, 'declined' | 'atRisk' | 'lost'>
  | 'breaker'
  | 'pending'
  | 'late';
type Counts = Partial<Record<LoadRequestResult, number>>;

export interface LoadSnapshot {
  readonly view: 'load';
  /** The start of the time axis. */
  readonly from: Micros;
  /** The length of the time axis. */
  readonly span: Micros;
  /** The length of one column on the time axis. */
  readonly step: Micros;
  readonly now: Micros;
  readonly ceiling: number;
  /**
   * The region in which a policy first changed a replica's consistency level, or null if none has.
   */
  readonly adaptedIn: string | null;
  /**
   * For each region, how many replicas took part in answering the region's latest successful
   * request. The list is empty unless the service has a policy that can change how many replicas
   * are asked.
   */
  readonly levels: readonly {
    readonly place: string;
    readonly asked: number;
    readonly of: number;
  }[];
  /** The load in each time column, taken from the machine that was busiest during that column. */
  readonly columns: readonly MachineLoad[];
  readonly events: readonly { readonly kind: 'cut' | 'repair' | 'policy'; readonly at: Micros }[];
  /**
   * The results of each group of requests, counted by the time column in which the requests were
   * sent.
   */
  readonly lanes: readonly {
    readonly id: string | null;
    readonly columns: readonly Counts[];
    readonly counts: Counts;
  }[];
}

type Axis = Pick<LoadSnapshot, 'from' | 'span' | 'step'>;

const MAX_COLUMNS = 20;
const USUAL_CEILING = 1.6;
const MIN_SPAN = 10 * SECOND;
/**
 * The chart divides time into columns. The current column is drawn only once this fraction of its
 * time has passed, because before that it has too few samples to give a rate.
 */
const MIN_ELAPSED_FRACTION = 0.3;

function axisOf({ simulation }: MechanismSource, mechanism: LoadMechanism): Axis {
  const wanted = resolveSymbolicTime(mechanism.from ?? 0, simulation);
  const from = wanted > simulation.now ? 0 : wanted - (wanted % SECOND);
  let span = Math.max(SECOND, mechanism.span ?? MIN_SPAN);
  while (from + span < simulation.now) span *= 2;
  return { from, span, step: SECOND * Math.ceil(span / SECOND / MAX_COLUMNS) };
}

function machinesOf(
  { simulation, service: shown }: MechanismSource,
  { service = shown }: LoadMechanism,
  { from, step }: Axis,
) {
  const { scenario, congestion, now } = simulation;
  const length = Math.max(0, Math.ceil((now - from) / step - MIN_ELAPSED_FRACTION));
  const services = Object.keys(scenario.services).filter((id) => matchesNamePattern(service, id));
  return services.flatMap((id) =>
    [...replicasByHost(simulation, id)].map(([host, replica]) => {
      const columns = Array.from({ length }, (): MachineLoad => ({
        requests: 0,
        replication: 0,
        checks: 0,
      }));
      for (let work = congestion.offered[replica.host]; work; work = work.before) {
        const at = Math.floor((work.second * SECOND - from) / step);
        const column = columns[at];
        if (!column) continue;
        const passed = Math.min(step, now - from - at * step);
        column.requests += (work.writes + work.replies) / passed;
        column.replication += work.replication / passed;
        // In a service whose clients check the status of their payments, count reads as status
        // checks.
        column[scenario.services[id]!.checks ? 'checks' : 'requests'] += work.reads / passed;
      }
      return { host, slot: replica.slot, columns };
    }),
  );
}

function lanesOf(source: MechanismSource, mechanism: LoadMechanism, { from, step }: Axis) {
  const { flows, now } = source.simulation;
  const { resultOf } = requestClassifierFor(source.simulation);
  const statusOf = (request: OperationRecord): LoadRequestResult => {
    const result = resultOf(request);
    if (result === 'declined' || result === 'atRisk' || result === 'lost') return 'ok';
    if (request.why === 'breaker-open') return 'breaker';
    const inquiry = result === 'timedOut' && flows?.inquiry(request.id);
    if (!inquiry) return result;
    return inquiry.outcome === null ? 'pending' : 'late';
  };
  const taken = new Set<number>();
  return (mechanism.lanes ?? [null]).map((lane) => {
    const columns = Array.from({ length: 1 + Math.floor((now - from) / step) }, (): Counts => ({}));
    const counts: Counts = {};
    for (const request of selectRequests(source, { ...mechanism, from, ...lane })) {
      const column = columns[Math.floor((request.invokedAt - from) / step)];
      if (!column || taken.has(request.id)) continue;
      taken.add(request.id);
      const status = statusOf(request);
      for (const tally of [column, counts]) tally[status] = (tally[status] ?? 0) + 1;
    }
    return { id: lane?.id ?? null, columns, counts };
  });
}

function levelsOf(source: MechanismSource, mechanism: LoadMechanism): LoadSnapshot['levels'] {
  const { simulation, service } = source;
  const { policy, hosts } = simulation.scenario.services[service]!;
  if (!policy || !matchesNamePattern(mechanism.service ?? service, service)) return [];
  const regions = new Map(hosts.map((host) => [host, regionOfHost(simulation, host)]));
  const requests = selectRequests(source, { ...mechanism, service });
  return [...new Set(regions.values())].slice(0, MAX_VIEW_ROWS).map((place) => {
    const own = requests.filter(
      (request) => regions.get(contactedHostOf(simulation, request)) === place,
    );
    return { place, asked: hostsThatAnsweredLast(simulation, own).length, of: hosts.length };
  });
}

export function loadSnapshotOf(source: MechanismSource, mechanism: LoadMechanism): LoadSnapshot {
  const { simulation } = source;
  const axis = axisOf(source, mechanism);
  const machines = machinesOf(source, mechanism, axis);
  const totalOf = ({ requests, replication, checks }: MachineLoad) =>
    requests + replication + checks;
  const columns = (machines[0]?.columns ?? []).map((_, at) =>
    machines
      .map((machine) => machine.columns[at]!)
      .reduce((a, b) => (totalOf(b) > totalOf(a) ? b : a)),
  );
  const hostAt = new Map(machines.map(({ slot, host }) => [slot, host]));
  const change = simulation.policyChanges.find(
    ({ slot, time }) => hostAt.has(slot) && time >= axis.from,
  );
  const partition = latestPartitionOf(simulation);
  const events = [
    { kind: 'cut', at: partition?.since ?? -1 },
    { kind: 'repair', at: partition?.until ?? -1 },
    {
      kind: 'policy',
      at: change?.time ?? -1,
    },
  ] as const;
  return {
    view: 'load',
    ...axis,
    now: simulation.now,
    ceiling: mechanism.ceiling ?? USUAL_CEILING,
    adaptedIn: change ? regionOfHost(simulation, hostAt.get(change.slot)!) : null,
    levels: levelsOf(source, mechanism),
    columns,
    events: events.filter(({ at }) => at >= axis.from),
    lanes: lanesOf(source, mechanism, axis),
  };
}
