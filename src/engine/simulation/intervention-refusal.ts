/** Decides whether a running simulation accepts a new intervention. */
import type { Kernel } from '../kernel/kernel.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { wouldHaveEffect } from './changes-something.ts';
import type { EngineParts } from './plain-parts.ts';
import { resolveIntervention } from './resolve-intervention.ts';
import type { InterventionRefusal, Simulation } from './simulation.ts';
import { createModeSwitchResolver } from './switching.ts';
import type { Intervention, Mode } from '../scenario/types.ts';
import { idsAbsentFromLayout, withoutAbsentTargets } from '../scenario/layout/absent.ts';

/**
 * Returns the reason to refuse `intervention`, or null if it can be applied. A target that is named
 * by role, such as "the leader", must already have been resolved to a host.
 */
export function interventionRefusalOf(
  simulation: Simulation,
  kernel: Kernel,
  parts: EngineParts,
  intervention: Intervention,
): InterventionRefusal | null {
  const { scenario, run } = simulation;
  const clients = kernel.clients as SimulatedClients;
  const played = withoutAbsentTargets(intervention, idsAbsentFromLayout(scenario, run));
  if (!played) return { kind: 'changes-nothing' };
  const modeSwitching = createModeSwitchResolver(scenario, run.seed, parts);
  const resolved = resolveIntervention(scenario, played, modeSwitching);
  if ('unknownId' in resolved) return { kind: 'unknown-entity', what: resolved.unknownId };
  // Validate an intervention that is added during the run in the same way as one in a loaded run.
  const refusedBy = parts.refusedBy?.(scenario, played) ?? null;
  if (refusedBy !== null) return { kind: 'unknown-entity', what: refusedBy };
  const modeOf = (service: number): Mode =>
    simulation.mode(Object.keys(scenario.services)[service]!);
  if (!wouldHaveEffect(resolved, kernel, clients, modeOf)) return { kind: 'changes-nothing' };
  return null;
}
