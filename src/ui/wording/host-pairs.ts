import type { HostPairSummary } from '../faults/text/shapes.ts';

export type DirectedHostPair = readonly [from: string, to: string];

export const isPair =
  (from: string, to: string) =>
  ([a, b]: DirectedHostPair): boolean =>
    a === from && b === to;

export const allFrom = (host: string, hosts: readonly string[]): DirectedHostPair[] =>
  hosts.filter((other) => other !== host).map((other) => [host, other]);
export const allTo = (host: string, hosts: readonly string[]): DirectedHostPair[] =>
  hosts.filter((other) => other !== host).map((other) => [other, host]);
export const bothWays = (a: string, b: string): DirectedHostPair[] => [
  [a, b],
  [b, a],
];

/** Summarises (sender, receiver) host pairs for display: one way, both ways, all from or to one host, or just a count. */
export function describeHostPairs(
  pairs: readonly DirectedHostPair[],
  hosts: readonly string[],
  nameOf: (host: string) => string,
): HostPairSummary {
  const [first, second] = pairs;
  if (!first) return { kind: 'many', count: 0 };
  const from = nameOf(first[0]);
  const to = nameOf(first[1]);
  if (pairs.length === 1) return { kind: 'one', from, to };
  if (pairs.length === 2 && second && isPair(first[1], first[0])(second)) {
    return { kind: 'both', from, to };
  }
  const whole = pairs.length === hosts.length - 1;
  if (whole && pairs.every(([speaker]) => speaker === first[0])) return { kind: 'from', from };
  if (whole && pairs.every(([, listener]) => listener === first[1])) return { kind: 'to', to };
  return { kind: 'many', count: pairs.length };
}
