/**
 * Computes the data of the blockchain view: a service's blocks, and the results of the user's
 * writes.
 */
import type { Faults } from '../simulation/simulation.ts';
import { blockTreeOf } from './block-tree.ts';
import type { BlockTree } from './block-tree.ts';
import { latestPartitionOf, selectRequests, toShownRequest } from './source.ts';
import type { MechanismSource, ShownRequest } from './source.ts';

export interface ChainSnapshot {
  readonly view: 'chain';
  readonly tree: BlockTree;
  /**
   * The hosts on each side of the current partition, or a single group of all hosts if there is no
   * partition.
   */
  readonly groups: readonly { readonly hosts: readonly string[] }[];
  readonly faults: Pick<Faults, 'blocked'>;
  /** The latest write of each user-controlled client. */
  readonly writes: readonly ShownRequest[];
  readonly partition: 'cut' | 'repaired' | null;
  readonly lostWrites: number;
}

/** Returns the blockchain view's data, or null if no running replica has blocks. */
export function chainSnapshotOf(source: MechanismSource): ChainSnapshot | null {
  const { simulation, service } = source;
  const { blockTree: tree } = blockTreeOf(simulation, service);
  if (!tree) return null;
  const partition = latestPartitionOf(simulation);
  const sides =
    partition?.until === null ? partition.sides : [simulation.scenario.services[service]!];
  const latest = new Map(
    selectRequests(source, { manual: true, operation: 'write' }).map((write) => [
      write.client,
      write,
    ]),
  );
  return {
    view: 'chain',
    tree,
    groups: sides.map(({ hosts }) => ({ hosts })),
    faults: { blocked: simulation.faults.blocked },
    writes: [...latest.values()].map((write) => toShownRequest(simulation, write)),
    partition: partition && (partition.until === null ? 'cut' : 'repaired'),
    lostWrites: simulation.requests.lostWrites.length,
  };
}
