/**
 * Computes the interventions that repair all active faults. A storm (a timed period of network
 * delay and loss) is left to end by itself.
 */
import { formatSetInterventionPath } from '../scenario/set-path.ts';
import type { SettableProperty } from '../scenario/set-path.ts';
import type { Intervention, Scenario } from '../scenario/types.ts';
import type { Simulation } from './simulation.ts';

export type WithoutTime<T> = T extends Intervention ? Omit<T, 'at'> : never;
type UntimedIntervention = WithoutTime<Intervention>;

export function crashedHostIds(
  { services }: Scenario,
  replicas: readonly { readonly up: boolean }[],
): string[] {
  const hosts = Object.values(services).flatMap((service) => service.hosts);
  return [...new Set(hosts.filter((_, slot) => replicas[slot]?.up === false))];
}

const set = (what: SettableProperty, id: string, value: number): UntimedIntervention => ({
  kind: 'set',
  path: formatSetInterventionPath({ what, id }),
  value,
});

export function repairsForActiveFaults(
  simulation: Pick<Simulation, 'scenario' | 'faults' | 'cuts' | 'replicas'>,
): UntimedIntervention[] {
  const { scenario, faults } = simulation;
  const cut = scenario.fibres.filter((_, i) => simulation.cuts[i]! >= 0).map(({ id }) => id);
  const repairs: UntimedIntervention[] = [];
  if (cut.length > 0) repairs.push({ kind: 'heal', fibres: cut });
  for (const host of crashedHostIds(scenario, simulation.replicas))
    repairs.push({ kind: 'restart', host });
  const pairs = (from: typeof faults.blocked): [string, string][] => from.map(([a, b]) => [a, b]);
  const { blocked, held } = faults;
  if (blocked.length > 0) repairs.push({ kind: 'unblock', pairs: pairs(blocked) });
  if (held.length > 0) repairs.push({ kind: 'release', pairs: pairs(held) });
  for (const message of Object.values(faults.messages?.held ?? {}))
    repairs.push({ kind: 'message', action: 'release', message });
  for (const [host, { paused, clockOffset, diskExtra }] of Object.entries(faults.hosts)) {
    const usual = scenario.hosts.find(({ id }) => id === host)?.clockOffset ?? 0;
    if (paused) repairs.push({ kind: 'resume', host });
    if (clockOffset !== usual) repairs.push({ kind: 'skew', host, offset: usual });
    if (diskExtra > 0) repairs.push(set('disk', host, 0));
  }
  for (const [fibre, { loss, extra }] of Object.entries(faults.fibres)) {
    const usual = scenario.fibres.find(({ id }) => id === fibre)?.loss ?? 0;
    if (loss !== usual) repairs.push(set('loss', fibre, usual));
    if (extra > 0) repairs.push(set('extra', fibre, 0));
  }
  return repairs;
}
