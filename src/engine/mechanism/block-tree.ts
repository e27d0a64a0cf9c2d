import type { ReplicaBlocks, Simulation } from '../simulation/simulation.ts';

export interface TreeBlock {
  readonly id: number;
  readonly parent: number;
  readonly height: number;
  /** The host that mined or proposed this block. */
  readonly producer: string;
  /** The number of writes in this block. */
  readonly writeCount: number;
  /** The user-controlled clients that sent writes in this block. */
  readonly userClients: readonly string[];
}

export interface BlockTree {
  /** The recent blocks known to any running replica, keyed by block id. */
  readonly blocks: Readonly<Record<number, TreeBlock>>;
  readonly replicas: readonly (Omit<ReplicaBlocks, 'chain' | 'others'> & {
    readonly host: string;
    readonly tip: number;
  })[];
}

/**
 * Limits the blocks that are sent to the UI. They go back at most this many blocks from the tip of
 * the shortest chain.
 */
const MAX_DEPTH = 60;

/** Returns the recent blocks of a service's running replicas, and each replica's chain tip and status. */
export function blockTreeOf(
  simulation: Simulation,
  service: string,
): { readonly blockTree?: BlockTree } {
  const running = [...simulation.blocks(service)];
  if (running.length === 0) return {};
  const { clients, services } = simulation.scenario;
  const lowest = Math.min(...running.map(([, { chain }]) => chain.length)) - MAX_DEPTH;
  const blocks: Record<number, TreeBlock> = {};
  const replicas = running.map(([host, { chain, others, ...standing }]) => {
    for (const { requests, by, ...block } of [...chain, ...others]) {
      if (block.height < lowest || block.id in blocks) continue;
      const writes = requests.filter(({ op }) => op.f !== 'read');
      const payers = writes.map(({ client }) => clients[client]!);
      blocks[block.id] = {
        ...block,
        producer: services[service]!.hosts[by] ?? '',
        writeCount: writes.length,
        userClients: payers.flatMap(({ id, workload }) => (workload ? [] : id)),
      };
    }
    return { host, tip: chain.at(-1)!.id, ...standing };
  });
  return { blockTree: { blocks, replicas } };
}
