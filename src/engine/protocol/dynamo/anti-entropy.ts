/**
 * Implements anti-entropy (Dynamo §4.7). A replica periodically picks the next of its peers, and
 * the two compare Merkle trees of the keys that both own. They then exchange the versions that
 * differ. No state is kept between messages, so a lost message only wastes that round.
 */
import {
  MERKLE_FANOUT,
  MERKLE_LEAF_DEPTH,
  merkleChildrenOf,
  differingNodes,
  merkleLeafOf,
  merkleTree,
  merkleRootOf,
} from '../../causality/merkle.ts';
import type { MerkleNode, MerkleTree } from '../../causality/merkle.ts';
import type { ReplicaId } from '../../model.ts';
import { markAllDelivered } from './staleness-bounds.ts';
import { recordPeerConfirmation } from './confirmed.ts';
import { isAlive } from './failure-detector.ts';
import { hintIdOf } from './hints.ts';
import { applyVersion, isOwner, wouldUpdate } from './store.ts';
import type { DynamoMessage, DynamoStep, DynamoVersion } from './types.ts';

/** The anti-entropy interval varies randomly by ±1/SPREAD of its length, so that replicas do not all start at once. */
const SPREAD = 4;

export function scheduleAntiEntropy({ config, out }: DynamoStep): void {
  const interval = config.antiEntropyInterval;
  if (interval === 0) return;
  const spread = Math.floor(interval / SPREAD);
  out.setTimer('anti-entropy', interval - spread, interval + spread);
}

export function onAntiEntropyTimer(step: DynamoStep): void {
  const { state, out } = step;
  const peers = state.peers.filter((peer) => isAlive(state, peer));
  if (peers.length > 0) {
    const peer = peers[state.antiEntropyRounds % peers.length]!;
    state.antiEntropyRounds += 1;
    out.note({ kind: 'anti-entropy-round', peer });
    out.send(peer, { kind: 'merkle', depth: 0, nodes: merkleRootOf(treeWith(step, peer)) });
  }
  scheduleAntiEntropy(step);
}

/**
 * Compares a peer's Merkle tree nodes with this replica's. For each node that differs, replies with
 * the node's children, or with its versions if the node is a leaf.
 */
export function onMerkleNodes(
  step: DynamoStep,
  from: ReplicaId,
  depth: number,
  nodes: readonly MerkleNode[],
): void {
  const tree = treeWith(step, from);
  const different = differingNodes(tree, depth, nodes);
  if (depth === 0 && different.length === 0) {
    markAllDelivered(step, from);
    for (const version of sharedWith(step, from)) recordPeerConfirmation(step, from, version);
  }
  if (different.length === 0) return;
  if (depth < MERKLE_LEAF_DEPTH) {
    const all = merkleChildrenOf(tree, depth, different);
    const skips = step.config.bug === 'merkle-skips-range';
    const children = skips ? all.filter(({ index }) => (index + 1) % MERKLE_FANOUT !== 0) : all;
    step.out.send(from, { kind: 'merkle', depth: depth + 1, nodes: children });
    return;
  }
  const versions = sharedWith(step, from).filter(({ key }) =>
    different.includes(merkleLeafOf(key)),
  );
  const keys = versions.map(({ key }) => key);
  step.out.note({ kind: 'anti-entropy-found-difference', peer: from, keys });
  step.out.send(from, { kind: 'merkle-versions', leaves: different, versions, answer: true });
}

/**
 * Handles the versions that a peer sent for the Merkle tree leaves on which the two replicas
 * differ.
 */
export function onMerkleVersions(
  step: DynamoStep,
  from: ReplicaId,
  message: Extract<DynamoMessage, { kind: 'merkle-versions' }>,
): void {
  for (const version of message.versions) applyVersion(step, version);
  if (!message.answer) return;
  const theirs = new Map(message.versions.map((version) => [version.key, version]));
  const newer = sharedWith(step, from).filter((mine) => {
    if (!message.leaves.includes(merkleLeafOf(mine.key))) return false;
    const their = theirs.get(mine.key);
    return their === undefined || wouldUpdate(mine, their, step.config);
  });
  if (newer.length === 0) return;
  const { leaves } = message;
  step.out.send(from, { kind: 'merkle-versions', leaves, versions: newer, answer: false });
}

/** Builds the Merkle tree of the keys that both this replica and `peer` own. */
function treeWith(step: DynamoStep, peer: ReplicaId): MerkleTree {
  return merkleTree(
    sharedWith(step, peer).map((version) => ({
      key: version.key,
      id: hintIdOf(version),
      stamp: version.stamp,
    })),
  );
}

function sharedWith({ state }: DynamoStep, peer: ReplicaId): readonly DynamoVersion[] {
  return [...state.store.values()].filter(({ key }) => isOwner(state, key, peer));
}
