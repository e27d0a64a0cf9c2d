/**
 * Stores the versions of one register for the live linearizability checker. Each version maps to
 * its `VersionCluster`, a summary of the operations that wrote and read the version. An update
 * (read-modify-write) links the version that it read to the version that it wrote, so the versions
 * form chains. A `ChainBlock` summarises one such chain.
 */
import type { VersionId } from '../model.ts';
import type { EvidenceEdge } from './evidence.ts';
import type { RetiredVersions } from './retired-versions.ts';
import { BEFORE_FIRST_EVENT } from './zones.ts';
import type { ChainBlock, VersionCluster } from './zones.ts';

/** Maps each version of a register to a summary of the operations that wrote and read it. */
export class VersionChains extends Map<VersionId, VersionCluster> {
  /**
   * Returns edges that prove that the write of `version` took effect. The simplest proof is that
   * some operation returned `version`. If none did, the edges follow the updates that built on
   * `version`, until they reach a version that an operation did return.
   */
  proofOfEffect(version: VersionId | null, retired: RetiredVersions): EvidenceEdge[] {
    const edges: EvidenceEdge[] = [];
    let at = version;
    while (at !== null) {
      const known = this.get(at) ?? retired.find(at);
      if (!known) break;
      if (known.firstCompletedOp !== 0)
        return [...edges, [at, known.firstCompletedOp, 'reads-from']];
      if (known.nextInChain !== null) edges.push([at, known.nextInChain, 'update']);
      at = known.nextInChain;
    }
    return edges;
  }

  /**
   * Returns one evidence edge for each update in a section of the chain `block`. The section is the
   * shortest one that contains `version`, `block.firstCompletedVersion` and
   * `block.lastInvokedVersion`.
   */
  chainEdges(block: ChainBlock, version: VersionId): EvidenceEdge[] {
    const wanted = new Set([version, block.firstCompletedVersion, block.lastInvokedVersion]);
    const edges: EvidenceEdge[] = [];
    let inside = false;
    for (let c = this.get(block.tail); c; c = this.predecessorOf(c)) {
      inside = wanted.delete(c.version) || inside;
      if (wanted.size === 0) break;
      if (inside && c.previous !== null) edges.push([c.previous, c.version, 'update']);
    }
    return edges;
  }

  /**
   * Returns the newest version that was already known to exist before event index `call`. Ignores
   * versions whose write began before event index `since`.
   */
  newestBefore(call: number, since: number): VersionCluster | null {
    let newest: VersionCluster | null = null;
    for (const cluster of this.values()) {
      if (
        cluster.firstCompletionIndex === BEFORE_FIRST_EVENT ||
        cluster.firstCompletionIndex >= call ||
        cluster.invokeIndex < since
      )
        continue;
      if (!newest || cluster.lastInvokeIndex > newest.lastInvokeIndex) newest = cluster;
    }
    return newest;
  }

  /**
   * Returns the last version in the chain `block` that some operation had already returned before
   * event index `horizon`.
   */
  lastCompletedBefore(block: ChainBlock, horizon: number): VersionCluster | undefined {
    let earliest = this.get(block.tail);
    while (earliest && earliest.firstCompletionIndex >= horizon) {
      let before = this.predecessorOf(earliest);
      while (before && before.firstCompletionIndex >= earliest.firstCompletionIndex)
        before = this.predecessorOf(before);
      earliest = before;
    }
    return earliest;
  }

  predecessorOf(cluster: VersionCluster): VersionCluster | undefined {
    return cluster.previous === null ? undefined : this.get(cluster.previous);
  }

  successorOf(cluster: VersionCluster): VersionCluster | undefined {
    return cluster.nextInChain === null ? undefined : this.get(cluster.nextInChain);
  }

  clone(): VersionChains {
    const copy = new VersionChains();
    for (const [version, cluster] of this) copy.set(version, { ...cluster });
    return copy;
  }
}
