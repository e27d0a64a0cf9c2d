/**
 * Handles interventions that target a machine which the run does not have. This happens when the
 * user changes the run's layout (the number of replicas in each place). Such interventions are not
 * simulated. They stay in the run, so that they apply again if the machine is added back.
 */
import { parseSetInterventionPath } from '../set-path.ts';
import type { Intervention, Run, Scenario } from '../types.ts';
import { LAYOUT_MAPS, possibleMachinesIn, rackFibreIdOf } from './maps.ts';

/**
 * Returns the ids of the machines that the run's map can have, but that the run's layout leaves
 * out. The ids of the fibres that connect those machines' racks are included.
 */
export function idsAbsentFromLayout(scenario: Scenario, run: Pick<Run, 'scenario'>): string[] {
  const map = LAYOUT_MAPS.get(run.scenario);
  const machines = (map?.places.flatMap((place) => possibleMachinesIn(map, place)) ?? []).filter(
    (machine) => !scenario.hosts.some(({ id }) => id === machine),
  );
  return map?.hasRacks ? [...machines, ...machines.map(rackFibreIdOf)] : machines;
}

/**
 * Returns the intervention without the machines and fibres listed in `absent`, or null if none of
 * its targets remains.
 */
export function withoutAbsentTargets(
  intervention: Intervention,
  absent: readonly string[],
): Intervention | null {
  const isThere = (id: string): boolean => !absent.includes(id);
  if ('host' in intervention && !isThere(intervention.host)) return null;
  if (intervention.kind === 'set')
    return isThere(parseSetInterventionPath(intervention.path)?.id ?? '') ? intervention : null;
  if (intervention.kind === 'message')
    return (intervention.message.between ?? []).every(isThere) ? intervention : null;
  if ('pairs' in intervention && !intervention.pairs.flat().every(isThere)) {
    const pairs = intervention.pairs.filter((pair) => pair.every(isThere));
    return pairs.length > 0 ? { ...intervention, pairs } : null;
  }
  if ('hosts' in intervention && !intervention.hosts.every(isThere)) {
    const hosts = intervention.hosts.filter(isThere);
    return hosts.length > 0 ? { ...intervention, hosts } : null;
  }
  if ('fibres' in intervention && !intervention.fibres.every(isThere)) {
    const fibres = intervention.fibres.filter(isThere);
    const where =
      intervention.kind === 'cut' &&
      intervention.where?.filter((_, i) => isThere(intervention.fibres[i]!));
    return fibres.length > 0 ? { ...intervention, fibres, ...(where && { where }) } : null;
  }
  return intervention;
}

/**
 * Returns the interventions that a run simulates: first the scenario's timeline, then the run's own
 * interventions. Targets that do not exist in the run's layout are left out.
 */
export function playedInterventions(
  scenario: Scenario,
  run: Pick<Run, 'scenario' | 'interventions'>,
): Intervention[] {
  const absent = idsAbsentFromLayout(scenario, run);
  return [
    ...scenario.timeline,
    ...run.interventions.flatMap(
      (intervention) => withoutAbsentTargets(intervention, absent) ?? [],
    ),
  ];
}
