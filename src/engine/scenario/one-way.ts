import type { NamedCut, Scenario } from './types.ts';

/**
 * Builds the intervention for a one-way partition. It blocks messages from the hosts in the cut's
 * first group to all other hosts.
 */
export function oneWayBlockIntervention({ hosts }: Pick<Scenario, 'hosts'>, { groups }: NamedCut) {
  const unheard = groups[0]?.hosts ?? [];
  const pairs = unheard.flatMap((from) =>
    hosts.flatMap(({ id }): [string, string][] => (unheard.includes(id) ? [] : [[from, id]])),
  );
  return { kind: 'block', pairs } as const;
}
