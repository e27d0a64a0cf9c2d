/** A run keeps its faults on machines that its layout lacks, so that they return with the machine. They are not played. */
import { parseSetPath } from '../set-path.ts';
import type { Intervention, Run, Scenario } from '../types.ts';
import { LAYOUT_MAPS, machinesIn, rackLinkOf } from './maps.ts';

/** The machines, and their own links, that the run's map can have but its layout lacks. */
export function absentFrom(scenario: Scenario, run: Pick<Run, 'scenario'>): string[] {
  const map = LAYOUT_MAPS.get(run.scenario);
  const machines = (map?.places.flatMap((place) => machinesIn(map, place)) ?? []).filter(
    (machine) => !scenario.hosts.some(({ id }) => id === machine),
  );
  return map?.hasRacks ? [...machines, ...machines.map(rackLinkOf)] : machines;
}

/** What remains of an intervention without the `absent` machines and links. Null if nothing does. */
export function withoutAbsent(one: Intervention, absent: readonly string[]): Intervention | null {
  const isThere = (id: string): boolean => !absent.includes(id);
  if ('host' in one && !isThere(one.host)) return null;
  if (one.kind === 'set') return isThere(parseSetPath(one.path)?.id ?? '') ? one : null;
  if (one.kind === 'message') return (one.message.between ?? []).every(isThere) ? one : null;
  if ('pairs' in one && !one.pairs.flat().every(isThere)) {
    const pairs = one.pairs.filter((pair) => pair.every(isThere));
    return pairs.length > 0 ? { ...one, pairs } : null;
  }
  if ('hosts' in one && !one.hosts.every(isThere)) {
    const hosts = one.hosts.filter(isThere);
    return hosts.length > 0 ? { ...one, hosts } : null;
  }
  if ('fibres' in one && !one.fibres.every(isThere)) {
    const fibres = one.fibres.filter(isThere);
    const where = one.kind === 'cut' && one.where?.filter((_, i) => isThere(one.fibres[i]!));
    return fibres.length > 0 ? { ...one, fibres, ...(where && { where }) } : null;
  }
  return one;
}

/** The interventions that a run plays: the scenario's timeline, then those of its own that its layout allows. */
export function playedInterventions(
  scenario: Scenario,
  run: Pick<Run, 'scenario' | 'interventions'>,
): Intervention[] {
  const absent = absentFrom(scenario, run);
  return [
    ...scenario.timeline,
    ...run.interventions.flatMap((intervention) => withoutAbsent(intervention, absent) ?? []),
  ];
}
