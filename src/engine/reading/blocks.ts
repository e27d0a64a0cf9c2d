import type { Simulation } from '../simulation/simulation.ts';

/** Counts the blocks known to a service's running replicas, excluding the genesis block. */
export function countBlocks(run: Simulation, service: string, forked?: boolean): number | null {
  const replicas = [...run.blocks(service).values()];
  if (replicas.length === 0) return null;
  const known = replicas.flatMap(({ chain, others }) => [...chain, ...others]);
  const all = new Set(known.map(({ id }) => id)).size - 1;
  const longest = Math.max(...replicas.map(({ chain }) => chain.length - 1));
  if (forked === undefined) return all;
  return forked ? all - longest : longest;
}
