import { selfDeclaredLeaders } from '../measure/leader.ts';
import type { Simulation } from './simulation.ts';

type Running = Pick<Simulation, 'scenario' | 'replicas'>;

/**
 * Returns the hosts that believe they are the leader of `service`, or of any service if none is
 * given. The most recent leader comes first.
 */
export function leadersOf({ scenario, replicas }: Running, service?: string): string[] {
  const index = service === undefined ? undefined : Object.keys(scenario.services).indexOf(service);
  return selfDeclaredLeaders(replicas, index).map(({ host }) => scenario.hosts[host]!.id);
}

export const leaderOf = (simulation: Running, service: string): string | null =>
  leadersOf(simulation, service)[0] ?? null;
