import type { NamedCut, Scenario } from './types.ts';

/** What a hand does to make a named cut that is one way: nobody hears its first group. */
export function blockOf({ hosts }: Pick<Scenario, 'hosts'>, { groups }: NamedCut) {
  const unheard = groups[0]?.hosts ?? [];
  const pairs = unheard.flatMap((from) =>
    hosts.flatMap(({ id }): [string, string][] => (unheard.includes(id) ? [] : [[from, id]])),
  );
  return { kind: 'block', pairs } as const;
}
