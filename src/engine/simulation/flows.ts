import type { Kernel } from '../kernel/kernel.ts';
import type { CloneableObserver } from '../kernel/ports.ts';
import { ServiceCallTracker } from '../measure/call-paths.ts';
import type { ServiceCallHop } from '../measure/call-paths.ts';
import type { ClientId, OperationId } from '../model.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { PendingServiceCalls, BasicProtocolRecord } from '../protocol/record.ts';
import { PollingClients } from '../workload/checks.ts';
import type { PollingPolicy, PendingWriteStatus } from '../workload/checks.ts';
import type { ClientConfig } from '../workload/client-config.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { payeesOf } from '../scenario/key-operations.ts';
import { flowsSnapshotOf } from '../money/flows-seen.ts';
import type { FlowsSnapshot } from '../money/flows-seen.ts';
import type { Simulation } from './simulation.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

/**
 * Queries about client operations that cause calls between services, such as a payment from one
 * bank to another.
 */
export interface ServiceCallQueries {
  readonly way: (operation: OperationId) => readonly ServiceCallHop[];
  /**
   * Returns what the client has learned about a pending operation, or undefined if the operation
   * was never pending.
   */
  readonly inquiry: (operation: OperationId) => PendingWriteStatus | undefined;
  /**
   * Returns the unanswered calls from the service `caller` to the service `callee`, as the newest
   * leader of `caller` knows them. Returns null if `caller` has no leader.
   */
  readonly awaited: (caller: string, callee: string) => PendingServiceCalls | null;
  /**
   * Returns the clients that asked for the status of a pending operation in the last second, once
   * for each time they asked.
   */
  readonly checking: () => readonly ClientId[];
  readonly seen: (service: string) => FlowsSnapshot;
}

const RECORDS: Readonly<Record<string, BasicProtocolRecord>> = PROTOCOLS;

function pollingPolicyOf(service: ServiceSettings): PollingPolicy {
  const kindOf = dataKindLookupFor(service);
  return {
    schedule: service.checks,
    recordsWriteIds: (key) => kindOf(key).calls !== undefined,
    recordedOutcome: (key, content, id, change) =>
      kindOf(key).storedResult?.(content, id, change) ?? null,
    cancellationOf: (key, content, id) => kindOf(key).callOff?.(content, id) ?? null,
  };
}

/**
 * Creates the clients and observers for a run in which services call each other. Returns null if
 * the run has no such calls.
 */
export function createServiceCallClients(
  { services }: Scenario,
  configs: readonly ClientConfig[],
): { readonly clients: SimulatedClients; readonly observers: readonly CloneableObserver[] } | null {
  if (Object.values(services).every((service) => payeesOf(service).length === 0)) return null;
  const pollingPolicies = new Map(
    Object.entries(services).map(([id, service]) => [id, pollingPolicyOf(service)]),
  );
  const own = configs.map(({ service }) => pollingPolicies.get(service)!);
  return { clients: new PollingClients(configs, own), observers: [new ServiceCallTracker()] };
}

export const serviceCallTrackerOf = ({ observers }: Kernel): ServiceCallTracker | undefined =>
  observers.find((observer) => observer instanceof ServiceCallTracker);

/**
 * Returns functions that look up the calls that services have made to each other, or null if the
 * scenario has no such calls.
 */
export function createServiceCallQueries(
  simulation: Simulation,
  kernel: Kernel,
): ServiceCallQueries | null {
  const { clients, replicas } = kernel;
  const callPaths = serviceCallTrackerOf(kernel);
  if (!callPaths || !(clients instanceof PollingClients)) return null;
  const flows: ServiceCallQueries = {
    way: (operation) => callPaths.of(operation),
    inquiry: (operation) => clients.inquiry(operation),
    awaited: (caller, callee) => {
      const index = Object.keys(simulation.scenario.services).indexOf(caller);
      const termOf = (slot: number): number => simulation.facts(slot)!.term;
      const [newest] = replicas
        .filter(({ service, state }) => service === index && state)
        .toSorted((a, b) => termOf(b.slot) - termOf(a.slot))
        .flatMap(
          ({ protocol, state, slot }) =>
            RECORDS[protocol.name]?.awaited?.(state!, callee, kernel.steady(slot)) ?? [],
        );
      return newest ?? null;
    },
    checking: () => clients.recentlyPollingClients(simulation.now),
    seen: (service) => flowsSnapshotOf(simulation, flows, service),
  };
  return flows;
}
