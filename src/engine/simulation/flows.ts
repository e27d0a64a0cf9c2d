import type { Kernel } from '../kernel/kernel.ts';
import type { Observer } from '../kernel/ports.ts';
import { CallPaths } from '../measure/call-paths.ts';
import type { ServiceCallHop } from '../measure/call-paths.ts';
import type { ClientId, OperationId } from '../model.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { AwaitedCalls, RunningRecord } from '../protocol/record.ts';
import { CheckingClients } from '../workload/checks.ts';
import type { PollingPolicy, Inquiry } from '../workload/checks.ts';
import type { ClientConfig } from '../workload/client-config.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { payeesOf } from '../scenario/key-operations.ts';
import { flowsSeen } from '../money/flows-seen.ts';
import type { FlowsSeen } from '../money/flows-seen.ts';
import type { Simulation } from './simulation.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';
import { kindsOf } from '../scenario/built-in-kinds.ts';

/**
 * Queries about client operations that cause calls between services, such as a payment from one
 * bank to another.
 */
export interface Flows {
  readonly way: (operation: OperationId) => readonly ServiceCallHop[];
  /**
   * Returns what the client has learned about a pending operation, or undefined if the operation
   * was never pending.
   */
  readonly inquiry: (operation: OperationId) => Inquiry | undefined;
  /**
   * Returns the calls that service `caller` has pending with `callee`, as its newest leader sees
   * them. Returns null if `caller` has no leader.
   */
  readonly awaited: (caller: string, callee: string) => AwaitedCalls | null;
  /**
   * Returns the clients that sent a status check in the last second. A client is listed once for
   * each check.
   */
  readonly checking: () => readonly ClientId[];
  readonly seen: (service: string) => FlowsSeen;
}

const RECORDS: Readonly<Record<string, RunningRecord>> = PROTOCOLS;

function pollingPolicyOf(service: ServiceSettings): PollingPolicy {
  const kindOf = kindsOf(service);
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
export function flowing(
  { services }: Scenario,
  configs: readonly ClientConfig[],
): { readonly clients: SimulatedClients; readonly observers: readonly Observer[] } | null {
  if (Object.values(services).every((service) => payeesOf(service).length === 0)) return null;
  const pollingPolicies = new Map(
    Object.entries(services).map(([id, service]) => [id, pollingPolicyOf(service)]),
  );
  const own = configs.map(({ service }) => pollingPolicies.get(service)!);
  return { clients: new CheckingClients(configs, own), observers: [new CallPaths()] };
}

export const callPathsOf = ({ observers }: Kernel): CallPaths | undefined =>
  observers.find((observer) => observer instanceof CallPaths);

export function flowsOf(simulation: Simulation, kernel: Kernel): Flows | null {
  const { clients, replicas } = kernel;
  const callPaths = callPathsOf(kernel);
  if (!callPaths || !(clients instanceof CheckingClients)) return null;
  const flows: Flows = {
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
    seen: (service) => flowsSeen(simulation, flows, service),
  };
  return flows;
}
