/**
 * Arranges the versions of plain wallets in a tree. A version's parent is the balance that its
 * payment read, so a version includes exactly the payments on its path to the root. A version is
 * added when it is first asked about, and the order of those questions does not affect any result.
 *
 * A payment usually has one version. It has several if it was applied to different balances, for
 * example because it was retried through another coordinator.
 */
import { recordedBaseOf } from '../../causality/provenance.ts';
import { OperationMap } from '../../history/by-operation.ts';
import type { History } from '../../history/recorder.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { OperationId, Value } from '../../model.ts';
import { balanceChangeOf, isPayment } from './contents.ts';
import type { BalanceContents, PaymentTotal, SplitPayments } from './contents.ts';

/** A version. Its total covers the path to the root, and counts each payment once. */
interface VersionNode extends PaymentTotal {
  readonly id: OperationId;
  readonly data: number | null;
  readonly parent: VersionNode | null;
  readonly depth: number;
  /**
   * A more distant ancestor. With these links, any ancestor is reached in a logarithmic number of
   * steps (Myers, "An applicative random-access stack", 1983).
   */
  readonly jump: VersionNode | null;
  /** The previously added version of the same payment. */
  readonly otherAttempt: VersionNode | undefined;
}

const ROOT: VersionNode = {
  id: INITIAL_VERSION_ID,
  data: null,
  parent: null,
  depth: 0,
  jump: null,
  otherAttempt: undefined,
  count: 0,
  change: 0,
};

function jumpFor(parent: VersionNode): VersionNode {
  const { jump } = parent;
  const isEvenlySpaced = jump?.jump && parent.depth - jump.depth === jump.depth - jump.jump.depth;
  return isEvenlySpaced ? jump.jump : parent;
}

function descendsFrom(node: VersionNode, ancestor: VersionNode): boolean {
  while (node.depth > ancestor.depth)
    node = node.jump!.depth >= ancestor.depth ? node.jump! : node.parent!;
  return node === ancestor;
}

export class VersionTree implements BalanceContents {
  /** The most recently added version of each payment. */
  private nodes = new OperationMap<VersionNode>();
  private history!: History;

  attach(history: History): void {
    this.history = history;
  }

  clone(): VersionTree {
    const copy = new VersionTree();
    copy.nodes = this.nodes.clone();
    return copy;
  }

  /** Adds a version whose base is known from a reply, or from the protocol's own report. */
  add(value: Value, base: Value): void {
    const parent = this.find(value, base) ? null : this.nodeOf(base);
    if (parent) this.append(value, parent);
  }

  split(value: Value, isOld: (payment: OperationId) => boolean): SplitPayments | null {
    let node = this.nodeOf(value);
    if (!node) return null;
    const recent: OperationId[] = [];
    for (; node.parent; node = node.parent) {
      // If a payment has several versions, `isOld` says nothing about the ancestors of this one.
      if (isOld(node.id) && !this.nodes.get(node.id)!.otherAttempt) break;
      if (node.count > node.parent.count) recent.push(node.id);
    }
    return { recent, older: node };
  }

  includes(value: Value, payment: OperationId): boolean {
    const node = this.nodeOf(value);
    return node !== null && this.pathIncludes(node, payment);
  }

  private pathIncludes(node: VersionNode, payment: OperationId): boolean {
    for (let attempt = this.nodes.get(payment); attempt; attempt = attempt.otherAttempt)
      if (descendsFrom(node, attempt)) return true;
    return false;
  }

  /**
   * Looks up a version. Each Raft replica computes its own copy of a value, so values are compared
   * by their payment, their amount and, if it is known, their base.
   */
  private find({ id, data }: Value, base: Value | undefined): VersionNode | undefined {
    if (id === INITIAL_VERSION_ID) return ROOT;
    for (let node = this.nodes.get(id); node; node = node.otherAttempt)
      if (node.data === data && (!base || node.parent!.id === base.id)) return node;
    return undefined;
  }

  /**
   * Returns the node of a value, after adding it and its missing ancestors. Returns null if the
   * value was not produced by clients' payments alone.
   */
  private nodeOf(value: Value): VersionNode | null {
    const missing: Value[] = [];
    let base = recordedBaseOf(value);
    let node: VersionNode | null | undefined;
    while (!(node = this.find(value, base))) {
      if (!base) return null;
      missing.push(value);
      value = base;
      base = recordedBaseOf(value);
    }
    while (node && missing.length > 0) node = this.append(missing.pop()!, node);
    return node;
  }

  private append({ id, data }: Value, parent: VersionNode): VersionNode | null {
    const payment = this.history.operation(id);
    if (!payment || !isPayment(payment)) return null;
    const isRepeat = this.pathIncludes(parent, id);
    const node = {
      id,
      data,
      parent,
      depth: parent.depth + 1,
      jump: jumpFor(parent),
      otherAttempt: this.nodes.get(id),
      count: parent.count + (isRepeat ? 0 : 1),
      change: parent.change + (isRepeat ? 0 : balanceChangeOf(payment)),
    };
    this.nodes.set(id, node);
    return node;
  }
}
