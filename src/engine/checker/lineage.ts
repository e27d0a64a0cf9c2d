/**
 * Tracks which version descends from which. An update or a compare-and-set reads one version (the
 * parent) and writes another (the child). The link between them becomes known only when the
 * operation is acknowledged.
 *
 * Acknowledgements can arrive out of order, so a version may get children before its own parent is
 * known. Such a version is the root of a separate tree.
 *
 * Ancestor queries take logarithmic time, by using jump pointers (Myers 1983, "An applicative
 * random-access stack").
 */
import { OperationMap } from '../history/by-operation.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { VersionId } from '../model.ts';

export type VersionRelation = 'same' | 'ancestor' | 'descendant' | 'none';

/**
 * A node in the version ancestry tree. It is immutable, because cloned checkers share nodes. A root's `parent` and
 * `skipAncestor` point to the root itself.
 */
class VersionTreeNode {
  readonly version: VersionId;
  readonly depth: number;
  readonly parent: VersionTreeNode;
  readonly skipAncestor: VersionTreeNode;
  readonly root: VersionTreeNode;
  /**
   * The tree is divided into downward paths, called lines. A node's first child continues the
   * node's line, and every other child starts a new line. This field is the top node of the line
   * that contains this node. `isAncestorOf` uses it to skip a whole line in one step.
   */
  readonly line: VersionTreeNode;
  // oxlint-disable-next-line no-unused-private-class-members -- Each child reads its parent's.
  private hasChild = false;

  constructor(version: VersionId, parent: VersionTreeNode | null) {
    this.version = version;
    this.parent = parent ?? this;
    this.depth = parent ? parent.depth + 1 : 0;
    this.root = parent ? parent.root : this;
    this.skipAncestor = parent ? jumpFrom(parent) : this;
    this.line = parent && !parent.hasChild ? parent.line : this;
    if (parent) parent.hasChild = true;
  }

  /**
   * Returns true if `later` descends from this node. `later` must be in the same tree, and at least
   * as deep.
   */
  isAncestorOf(later: VersionTreeNode): boolean {
    let node = later;
    while (node.line !== this.line) {
      if (node.line.depth <= this.depth) return false;
      const { skipAncestor, parent } = node.line;
      node = skipAncestor.depth >= this.depth ? skipAncestor : parent;
    }
    return true;
  }
}

/**
 * Returns the jump pointer for a new child of `parent`. A jump pointer is a shortcut to an
 * ancestor. The jump lengths follow the skew-binary number system, as in Myers 1983.
 */
function jumpFrom(parent: VersionTreeNode): VersionTreeNode {
  const { skipAncestor, depth } = parent;
  return depth - skipAncestor.depth === skipAncestor.depth - skipAncestor.skipAncestor.depth
    ? skipAncestor.skipAncestor
    : parent;
}

/**
 * Records the parent of each version, and answers whether one version is an ancestor of another.
 */
export class VersionLineage {
  private nodes = new OperationMap<VersionTreeNode>();
  /**
   * Maps each version with an unknown parent to its descendants. In each list, parents come before
   * their children.
   */
  private descendantsOfOrphans = new Map<VersionId, VersionId[]>();

  /** Records that `version` was derived from `parent`. Later calls for the same version are ignored. */
  setParent(version: VersionId, parent: VersionId): void {
    const waiting = this.descendantsOfOrphans.get(version);
    if (!waiting) {
      if (this.nodes.get(version)) return;
      if (parent === INITIAL_VERSION_ID) this.addRoot(version);
      else this.addChild(version, parent);
      return;
    }
    // Ignore a parent that would make `version` its own ancestor. Only a faulty history has such a cycle.
    const kinship = this.relationOf(version, parent);
    if (kinship === 'ancestor' || kinship === 'same') return;
    this.descendantsOfOrphans.delete(version);
    if (parent === INITIAL_VERSION_ID) return;
    const parents = waiting.map((descendant) => this.nodes.get(descendant)!.parent.version);
    this.addChild(version, parent);
    waiting.forEach((descendant, i) => this.addChild(descendant, parents[i]!));
  }

  /**
   * Returns how `a` is related to `b`, as far as is known. The initial version is an ancestor of
   * all other versions.
   */
  relationOf(a: VersionId, b: VersionId): VersionRelation {
    if (a === b) return 'same';
    if (a === INITIAL_VERSION_ID) return 'ancestor';
    if (b === INITIAL_VERSION_ID) return 'descendant';
    const nodeA = this.nodes.get(a);
    const nodeB = this.nodes.get(b);
    if (!nodeA || !nodeB || nodeA.root !== nodeB.root) return 'none';
    if (nodeA.depth < nodeB.depth) return nodeA.isAncestorOf(nodeB) ? 'ancestor' : 'none';
    return nodeB.isAncestorOf(nodeA) ? 'descendant' : 'none';
  }

  clone(): VersionLineage {
    const copy = new VersionLineage();
    copy.nodes = this.nodes.clone();
    for (const [root, others] of this.descendantsOfOrphans)
      copy.descendantsOfOrphans.set(root, others.slice());
    return copy;
  }

  private addRoot(version: VersionId): VersionTreeNode {
    const node = new VersionTreeNode(version, null);
    this.nodes.set(version, node);
    return node;
  }

  /**
   * Adds `version` as a child of `parent`. If `parent` is not in any tree yet, it becomes the root
   * of a new tree.
   */
  private addChild(version: VersionId, parent: VersionId): void {
    let under = this.nodes.get(parent);
    if (!under) {
      under = this.addRoot(parent);
      this.descendantsOfOrphans.set(parent, []);
    }
    this.nodes.set(version, new VersionTreeNode(version, under));
    this.descendantsOfOrphans.get(under.root.version)?.push(version);
  }
}
