/**
 * Keeps the accounts of one wallet: which payments have taken effect, and since when the clients
 * have known about each of them.
 *
 * A payment is "known" once it was confirmed, or once any answer has shown a balance that includes
 * it. A payment is "paid" once it is known or committed. Neither is ever undone, even if the
 * payment is erased from the replicas later.
 */
import { binarySearchFirst } from '../../bisect.ts';
import { OperationMap } from '../../history/by-operation.ts';
import { ChunkedList } from '../../history/chunked-list.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { OperationId, Value } from '../../model.ts';
import { balanceChangeOf } from './contents.ts';
import type { BalanceContents, PaymentTotal } from './contents.ts';
import { VersionTree } from './version-tree.ts';

/** What is recorded about each payment. All wallets of a run share one instance. */
export class PaymentFacts {
  tree = new VersionTree();
  /**
   * For each paid payment, the index of the history event at which it became known. It is
   * `NOT_KNOWN` for a payment that is only committed.
   */
  knownAt = new OperationMap<number>();
  history!: History;

  attach(history: History): void {
    this.history = history;
    this.tree.attach(history);
  }

  clone(): PaymentFacts {
    const copy = new PaymentFacts();
    copy.tree = this.tree.clone();
    copy.knownAt = this.knownAt.clone();
    return copy;
  }
}

/** An index that is later than every event. Unlike Infinity, V8 stores it without an allocation. */
const NOT_KNOWN = 2 ** 30 - 1;

export class WalletAccount {
  private readonly facts: PaymentFacts;
  /** Null for a plain wallet, whose payments are found in the tree of versions. */
  readonly ledger: BalanceContents | null;
  /** The known payments, in the order in which they became known. */
  private known = new ChunkedList<OperationId>();
  /** For each item of `known`, the change to the balance from that payment and all earlier ones. */
  private knownChanges = new ChunkedList<number>();
  /** The payments whose clients are still waiting. */
  waiting = new Set<OperationId>();
  /** The payments that ended with an unknown outcome, in the order in which they ended. */
  unanswered = new ChunkedList<OperationId>();
  /** The payments that were refused or declined, although an answer has shown them. */
  shownButRefused: readonly OperationId[] = [];
  /** The change to the balance from all paid payments of background clients. */
  backgroundChange = 0;
  hasBackgroundPayments = false;
  hasAnomaly = false;

  constructor(facts: PaymentFacts, ledger: BalanceContents | null) {
    this.facts = facts;
    this.ledger = ledger;
  }

  clone(facts: PaymentFacts): WalletAccount {
    const copy = new WalletAccount(facts, this.ledger);
    copy.known = this.known.clone();
    copy.knownChanges = this.knownChanges.clone();
    copy.waiting = new Set(this.waiting);
    copy.unanswered = this.unanswered.clone();
    copy.shownButRefused = this.shownButRefused;
    copy.backgroundChange = this.backgroundChange;
    copy.hasBackgroundPayments = this.hasBackgroundPayments;
    copy.hasAnomaly = this.hasAnomaly;
    return copy;
  }

  get contents(): BalanceContents {
    return this.ledger ?? this.facts.tree;
  }

  readonly isPaid = (payment: OperationId): boolean =>
    this.facts.knownAt.get(payment) !== undefined;

  isKnownBefore(payment: OperationId, eventIndex: number): boolean {
    return (this.facts.knownAt.get(payment) ?? NOT_KNOWN) < eventIndex;
  }

  /** Returns the event index at which a paid payment became known. */
  knownAt(payment: OperationId): number {
    return this.facts.knownAt.get(payment)!;
  }

  /** Returns the payment that became known at the given position, counting from 0. */
  knownPayment(position: number): OperationId {
    return this.known.at(position)!;
  }

  /** Sums up the payments that were known before the given event. */
  totalKnownBefore(eventIndex: number): PaymentTotal {
    const { known } = this;
    const isLater = (at: number): boolean => !this.isKnownBefore(known.at(at)!, eventIndex);
    const count =
      known.length > 0 && isLater(known.length - 1)
        ? binarySearchFirst(0, known.length, isLater)
        : known.length;
    return { count, change: count > 0 ? this.knownChanges.at(count - 1)! : 0 };
  }

  onPaymentStart({ id, byHand }: OperationRecord): void {
    this.waiting.add(id);
    if (!byHand) this.hasBackgroundPayments = true;
  }

  onPaymentEnd(payment: OperationRecord): void {
    const { id, outcome, finishedIndex } = payment;
    this.waiting.delete(id);
    if (outcome === 'unknown') this.unanswered.push(id);
    else if (outcome === 'ok') this.markKnown(id, finishedIndex);
    else if (this.isKnownBefore(id, finishedIndex))
      this.shownButRefused = [...this.shownButRefused, id];
  }

  /** Records that the answer at the given event has shown a payment. */
  markKnown(id: OperationId, eventIndex: number): void {
    if (this.isKnownBefore(id, NOT_KNOWN)) return;
    const payment = this.facts.history.operation(id)!;
    this.markPaid(id);
    this.facts.knownAt.set(id, eventIndex);
    const before = this.known.length > 0 ? this.knownChanges.at(this.known.length - 1)! : 0;
    this.known.push(id);
    this.knownChanges.push(before + balanceChangeOf(payment));
    if (payment.outcome === 'failed' || payment.outcome === 'declined')
      this.shownButRefused = [...this.shownButRefused, id];
  }

  /** Records that all payments in `value` are committed. */
  markCommitted(value: Value): void {
    for (const id of this.contents.split(value, this.isPaid)?.recent ?? []) this.markPaid(id);
  }

  markPaid(id: OperationId): void {
    if (this.isPaid(id)) return;
    this.facts.knownAt.set(id, NOT_KNOWN);
    const payment = this.facts.history.operation(id)!;
    if (!payment.byHand) this.backgroundChange += balanceChangeOf(payment);
  }
}
