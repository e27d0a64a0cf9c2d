/**
 * Merkle trees (Dynamo §4.7). Two replicas find the keys on which they differ by comparing hashes
 * from the root down, so replicas that are in sync exchange only one hash. As a simplification, a
 * tree always has 64 leaves, and is built on demand instead of being updated incrementally.
 */
import { hashIntegers, hashText32, mix32 } from './hash.ts';
import type { Stamp } from './stamp.ts';

export const MERKLE_FANOUT = 4;
export const MERKLE_LEAF_DEPTH = 3;
const LEAVES = MERKLE_FANOUT ** MERKLE_LEAF_DEPTH;

/** The hashes of a Merkle tree's nodes: one array per depth, indexed by the node's position at that depth. */
export type MerkleTree = readonly (readonly number[])[];

export interface MerkleNode {
  readonly index: number;
  readonly hash: number;
}

export interface MerkleEntry {
  readonly key: string;
  readonly id: number;
  readonly stamp: Stamp;
}

export function merkleLeafOf(key: string): number {
  return hashText32(key) % LEAVES;
}

/** Builds the tree. The order of `entries` does not matter, because a leaf sums its entries' hashes. */
export function merkleTree(entries: Iterable<MerkleEntry>): MerkleTree {
  // Use a plain array, because allocating a typed array takes longer than filling it.
  const leaves = new Array<number>(LEAVES).fill(0);
  for (const { key, id, stamp } of entries) {
    const hash = hashText32(key);
    const leaf = hash % LEAVES;
    leaves[leaf] = (leaves[leaf]! + mix32(hash ^ hashIntegers([id, stamp[0], stamp[1]]))) >>> 0;
  }
  const levels = [leaves];
  while (levels[0]!.length > 1) levels.unshift(levelAbove(levels[0]!));
  return levels;
}

function levelAbove(below: readonly number[]): number[] {
  const level = new Array<number>(below.length / MERKLE_FANOUT);
  for (let parent = 0; parent < level.length; parent += 1) {
    const from = parent * MERKLE_FANOUT;
    let hash = 0;
    // Combine the children's hashes in a way that depends on their order, so that swapping two
    // children changes the parent's hash.
    for (let child = 0; child < MERKLE_FANOUT; child += 1) {
      hash = mix32(Math.imul(hash, 31) ^ below[from + child]!);
    }
    level[parent] = hash;
  }
  return level;
}

export function merkleRootOf(tree: MerkleTree): readonly MerkleNode[] {
  return [{ index: 0, hash: tree[0]![0]! }];
}

/**
 * Compares the `nodes` that another replica sent with the nodes of `tree` at `depth`, and returns
 * the indices at which the hashes differ.
 */
export function differingNodes(
  tree: MerkleTree,
  depth: number,
  nodes: readonly MerkleNode[],
): readonly number[] {
  return nodes.filter(({ index, hash }) => tree[depth]![index] !== hash).map(({ index }) => index);
}

export function merkleChildrenOf(
  tree: MerkleTree,
  depth: number,
  indices: readonly number[],
): readonly MerkleNode[] {
  const level = tree[depth + 1]!;
  const nodes: MerkleNode[] = [];
  for (const parent of indices) {
    const end = (parent + 1) * MERKLE_FANOUT;
    for (let index = end - MERKLE_FANOUT; index < end; index += 1) {
      nodes.push({ index, hash: level[index]! });
    }
  }
  return nodes;
}
