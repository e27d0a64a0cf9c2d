import type { NamedCut, Scenario } from './types.ts';

/** The `block` intervention for a one-way named cut: it drops messages from the first group to all other hosts. */
export function oneWayCutBlock({ hosts }: Pick<Scenario, 'hosts'>, { groups }: NamedCut) {
  const unheard = groups[0]?.hosts ?? [];
  const pairs = unheard.flatMap((from) =>
    hosts.flatMap(({ id }): [string, string][] => (unheard.includes(id) ? [] : [[from, id]])),
  );
  return { kind: 'block', pairs } as const;
}
