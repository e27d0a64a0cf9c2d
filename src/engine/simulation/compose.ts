/** The composition root: builds a simulation from the kernel, network, protocols, clients and metrics. */
import { ReplicaContacts } from '../event-log/contacts.ts';
import { CustomProtocolEventTimes } from '../event-log/declared-moments.ts';
import { ProtocolEventTimes } from '../event-log/moments.ts';
import { Kernel } from '../kernel/kernel.ts';
import { FibreNetwork } from '../network/fibre-network.ts';
import { SimulatedClients } from '../workload/clients.ts';
import { NoteRecorder } from './notes.ts';
import type { EngineParts } from './plain-parts.ts';
import { runsUserCode } from '../scenario/presets.ts';
import { resolveInterventionOrThrow } from './resolve-intervention.ts';
import type { Simulation } from './simulation.ts';
import type { SimulationOptions } from './options.ts';
import { createModeSwitchResolver } from './switching.ts';
import { buildTopology } from './topology.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import { PaymentTracker } from './payment-watch.ts';

import { ComposedSimulation } from './composed-simulation.ts';

/** Creates a simulation at time 0 from a run and its resolved scenario. Throws if `parts` lacks a protocol. */
export function composeSimulation(
  run: Run,
  scenario: Scenario,
  parts: EngineParts,
  options: SimulationOptions = {},
): Simulation {
  const topology = buildTopology(scenario, run.seed, parts);
  const switching = createModeSwitchResolver(scenario, run.seed, parts);
  const listed = run.interventions;
  const start = listed.some(({ meant }) => meant) ? { ...run, interventions: [] } : run;
  const interventions = playedInterventions(scenario, start).map((intervention) =>
    resolveInterventionOrThrow(scenario, intervention, switching),
  );
  const world = { ...topology.world, duration: options.end ?? scenario.duration };
  const timeline = interventions.slice(0, scenario.timeline.length);
  const measuring = options.measured === false ? null : parts.measuring;
  const hasUserCode = Object.values(scenario.services).some(({ mode }) => runsUserCode(mode));
  const flowing = parts.flows?.flowing(scenario, topology.clients);
  const kernel: Kernel = new Kernel({
    seed: run.seed,
    services: topology.services,
    hosts: topology.hosts,
    network: new FibreNetwork(topology.network),
    ...(parts.streams && scenario.transport !== 'datagram' && { streams: parts.streams }),
    ...(parts.interception && { interception: parts.interception }),
    ...(parts.calls && { calls: parts.calls(topology) }),
    clients: flowing?.clients ?? new SimulatedClients(topology.clients),
    accessLinks: topology.access,
    observers: [
      ...(measuring
        ? [
            new measuring.Measurer(
              world,
              parts.missed?.(world) ?? null,
              parts.knowledge?.(world) ?? null,
            ),
          ]
        : []),
      ...(measuring && options.chronicle !== false
        ? [
            new measuring.EventLog(world),
            hasUserCode ? new CustomProtocolEventTimes() : new ProtocolEventTimes(),
            new measuring.WriteRecorder(world),
            new ReplicaContacts(),
            ...(parts.Leadership ? [new parts.Leadership(world, () => kernel.replicas)] : []),
          ]
        : []),
      new PaymentTracker(),
      ...(flowing?.observers ?? []),
      ...(parts.policies?.observers(scenario) ?? []),
      ...(parts.Monitor ? [new parts.Monitor({ scenario, world, timeline })] : []),
      ...(options.notes === true ? [new NoteRecorder()] : []),
      ...(options.observers?.(() => kernel.replicas, { scenario, world }) ?? []),
    ],
    interventions,
    scenario,
    ...(options.recorder && { onRandomDraw: options.recorder }),
    ...(options.trace && { trace: options.trace }),
  });
  const simulation = new ComposedSimulation(start, scenario, kernel, parts);
  kernel.clients.setAdmissionRate(0, scenario.waitingRoom?.rate ?? 0, kernel);
  kernel.start();
  if (start !== run) for (const intervention of listed) simulation.replay(intervention);
  return simulation;
}
