/** What a run has where a wish passes through several services: phones that ask again, and the way of each wish. */
import { KINDS } from '../data/index.ts';
import type { History } from '../history/recorder.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Observer } from '../kernel/ports.ts';
import { Ways } from '../measure/ways.ts';
import type { Hop } from '../measure/ways.ts';
import type { ClientId, OperationId } from '../model.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { Awaited, RunningRecord } from '../protocol/record.ts';
import { CheckingClients } from '../workload/checks.ts';
import type { Conduct, Inquiry } from '../workload/checks.ts';
import type { ClientConfig, Clients } from '../workload/clients.ts';
import { payeesOf } from './acts.ts';
import { flowsSeen } from './flows-seen.ts';
import type { FlowsSeen } from './flows-seen.ts';
import { kindsAmong } from './kinds.ts';
import { paymentsSeen } from './payments-seen.ts';
import type { PaymentsSeen } from './payments-seen.ts';
import type { Simulation } from './simulation.ts';
import type { Scenario, ServiceSettings } from './types.ts';

export interface Flows {
  /** The calls that a wish has led to, in the order of asking. */
  readonly way: (wish: OperationId) => readonly Hop[];
  /** What a phone has learned of a wish that was Pending; undefined: it never was. */
  readonly inquiry: (wish: OperationId) => Inquiry | undefined;
  /** What the newest leader of the service `caller` waits for from `callee`; null: it has no leader. */
  readonly awaited: (caller: string, callee: string) => Awaited | null;
  /** A client for each status check of the last second. */
  readonly checking: () => readonly ClientId[];
  /** What the page shows of the flows at a service, and of those that call it. */
  readonly seen: (service: string) => FlowsSeen;
  /** Payments between banks, with the audit of their money; null: there is no switch. The page uses `seen`. */
  readonly payments: () => PaymentsSeen | null;
}

const kindsOf = kindsAmong(KINDS);
const RECORDS: Readonly<Record<string, RunningRecord>> = PROTOCOLS;

function conductOf(service: ServiceSettings): Conduct {
  const kindOf = kindsOf(service);
  return {
    checks: service.checks,
    keeps: (key) => kindOf(key).calls !== undefined,
    told: (key, content, id, change) => kindOf(key).told?.(content, id, change) ?? null,
    callOff: (key, content, id) => kindOf(key).callOff?.(content, id) ?? null,
  };
}

/** The people and the observers of such a run; null: no service calls another. */
export function flowing(
  { services }: Scenario,
  configs: readonly ClientConfig[],
  history?: History,
): { readonly clients: Clients; readonly observers: readonly Observer[] } | null {
  if (Object.values(services).every((service) => payeesOf(service).length === 0)) return null;
  const conducts = new Map(Object.entries(services).map(([id, one]) => [id, conductOf(one)]));
  const own = configs.map(({ service }) => conducts.get(service)!);
  return { clients: new CheckingClients(configs, own, history), observers: [new Ways()] };
}

export function flowsOf(simulation: Simulation, kernel: Kernel): Flows | null {
  const { clients, observers, replicas } = kernel;
  const ways = observers.find((observer) => observer instanceof Ways);
  if (!ways || !(clients instanceof CheckingClients)) return null;
  const flows: Flows = {
    way: (wish) => ways.of(wish),
    inquiry: (wish) => clients.inquiry(wish),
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
    checking: () => clients.checking(simulation.now),
    seen: (service) => flowsSeen(simulation, flows, service),
    payments: () => paymentsSeen(simulation, flows),
  };
  return flows;
}
