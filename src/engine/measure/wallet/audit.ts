/**
 * Judges each answer about a wallet. An answer is wrong if:
 * - it misses a payment that had been confirmed, or shown in any answer, before its request began;
 * - it shows a payment that was refused; or
 * - it confirms a payment from the same balance as a payment that was confirmed earlier.
 *
 * The linearizability checker decides whether a run is linearizable, but it is a poor judge of
 * single answers. After a violation it starts afresh from the next value that it sees. If that
 * value is stale, the checker goes on to blame a read of the true balance. This audit never forgets
 * a payment, so it overrules the checker's blame.
 *
 * The audit does not list the payments that an answer misses, because after a long partition there
 * are thousands. It compares two totals instead: that of all payments known before the request
 * began, and that of the payments among them which the answer includes.
 *
 * A wallet is audited only as long as nothing but its clients' payments and deposits changes it.
 */
import { ServiceKeyMap } from '../../history/by-key.ts';
import { OperationMap } from '../../history/by-operation.ts';
import { isAnswered } from '../../history/history.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { Violation } from '../../checker/verdict.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Key, OperationId, Value } from '../../model.ts';
import type { IndexedScenario, LiveRunState } from '../world.ts';
import { PaymentFacts, WalletAccount } from './account.ts';
import { balanceChangeOf, isPayment } from './contents.ts';
import type { PaymentTotal, SplitPayments } from './contents.ts';
import { createLedgerContents } from './ledger-contents.ts';

/** What is wrong with an answer about a wallet. */
export interface WrongBalance {
  /**
   * - `missed`: the answer misses a payment that still exists.
   * - `missed-erased`: the answer misses only payments that no running replica holds.
   * - `same-balance`: the payment was made from the same balance as an earlier one.
   * - `refused`: the answer shows a payment that was refused.
   */
  readonly kind: 'missed' | 'missed-erased' | 'same-balance' | 'refused';
  /** The payment to show as evidence. It is absent for `missed-erased`. */
  readonly payment?: OperationId;
  /** The rupees that must be added to the answer to make it right. */
  readonly correction: number;
}

const NO_PAYMENTS: readonly OperationId[] = [];

export class WalletAudit {
  private readonly world: IndexedScenario;
  private watched!: LiveRunState;
  private facts = new PaymentFacts();
  /** The account of each wallet that has been used. It is null once the wallet is not audited. */
  private accounts = new ServiceKeyMap<{ readonly account: WalletAccount | null }>();
  private findings = new OperationMap<WrongBalance>();
  /** For each answer that the checker blamed without a finding, true if the audit overruled it. */
  private excused = new OperationMap<boolean>();
  /** For each version of a plain wallet, the confirmed payments that were made from it. */
  private spentBy = new OperationMap<readonly OperationId[]>();

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  attach(watched: LiveRunState): void {
    this.watched = watched;
    this.facts.attach(watched.history);
  }

  clone(): WalletAudit {
    const copy = new WalletAudit(this.world);
    copy.facts = this.facts.clone();
    copy.accounts = this.accounts.clone(({ account }) => ({
      account: account && account.clone(copy.facts),
    }));
    copy.findings = this.findings.clone();
    copy.excused = this.excused.clone();
    copy.spentBy = this.spentBy.clone();
    return copy;
  }

  /** Returns the account of a key, or null if the key is not an audited wallet. */
  accountOf(service: string, key: Key): WalletAccount | null {
    const known = this.accounts.get(service, key);
    if (known) return known.account;
    const wallet = this.world.wallets?.get(service, key);
    const ledger = wallet?.paymentsIn ? createLedgerContents(wallet.paymentsIn) : null;
    const account = wallet ? new WalletAccount(this.facts, ledger) : null;
    this.accounts.set(service, key, { account });
    return account;
  }

  findingOf(answer: OperationId): WrongBalance | undefined {
    return this.findings.get(answer);
  }

  /** Returns true if the linearizability checker blamed this answer, but the answer is right. */
  isExcused(answer: OperationId): boolean {
    return this.excused.get(answer) === true;
  }

  /**
   * Returns true if the answer is a consistency anomaly. An answer that lacks only erased payments
   * is wrong, but is not an anomaly.
   */
  isAnomaly(answer: OperationId): boolean {
    const finding = this.findings.get(answer);
    return finding !== undefined && finding.kind !== 'missed-erased';
  }

  isWrong(answer: OperationId): boolean {
    return this.findings.get(answer) !== undefined || this.excused.get(answer) === false;
  }

  /** Records the base of a version, for a protocol that does not use causality/provenance.ts. */
  onVersionCreated(value: Value, base: Value): void {
    this.facts.tree.add(value, base);
  }

  onOperationStart(record: OperationRecord): void {
    if (record.op.f === 'read') return;
    const account = this.accountOf(record.service, record.op.key);
    if (account && isPayment(record)) account.onPaymentStart(record);
    else if (account) this.stopAuditing(record);
  }

  /** Judges a finished operation, and records the payments that its answer has made known. */
  onOperationEnd(record: OperationRecord): void {
    const account = this.accountOf(record.service, record.op.key);
    if (!account) return;
    if (isAnswered(record) && !this.judge(account, record)) return this.stopAuditing(record);
    if (record.op.f !== 'read') account.onPaymentEnd(record);
  }

  /**
   * Decides whether to overrule the checker, which has blamed an operation that has just ended. The
   * blame stands if the amount itself was impossible, or if a retried payment was applied on top of
   * its own first attempt. It also stands if no answer about this wallet has been an anomaly yet, so
   * that a violated run always blames somebody.
   */
  onViolation({ blame, kind }: Violation, record: OperationRecord): void {
    const account = this.accountOf(record.service, record.op.key);
    if (!account) return;
    const isImpossible =
      !isAnswered(record) || kind === 'thin-air' || account.contents.includes(record.seen!, blame);
    if (!this.findings.get(blame)) this.excused.set(blame, !isImpossible && account.hasAnomaly);
    account.hasAnomaly = true;
  }

  private stopAuditing({ service, op }: OperationRecord): void {
    this.accounts.set(service, op.key, { account: null });
  }

  /** Returns false if the payments in the answer cannot be determined. */
  private judge(account: WalletAccount, answer: OperationRecord): boolean {
    const { id, op, outcome, seen, data = null, invokedIndex, finishedIndex } = answer;
    if (!seen) return false;
    const shown = this.splitAt(account, seen, invokedIndex);
    if (!shown) return false;
    const isConfirmed = op.f === 'update' && outcome === 'ok';
    if (isConfirmed && !account.ledger) this.facts.tree.add({ id, data }, seen);
    for (const payment of shown.recent.toReversed()) account.markKnown(payment, finishedIndex);

    const missed = this.shortfallOf(account, answer, shown);
    const rivals = isConfirmed ? this.rivalsOf(account, answer) : NO_PAYMENTS;
    const finding = this.findingFor(account, answer, missed, rivals);
    if (finding) this.findings.set(id, finding);
    if (this.isAnomaly(id)) account.hasAnomaly = true;
    return true;
  }

  private splitAt(account: WalletAccount, value: Value, eventIndex: number): SplitPayments | null {
    return account.contents.split(value, (payment) => account.isKnownBefore(payment, eventIndex));
  }

  /** Sums up the payments that were known before the request began, and that its answer misses. */
  private shortfallOf(
    account: WalletAccount,
    { invokedIndex }: OperationRecord,
    { recent, older }: SplitPayments,
  ): PaymentTotal {
    const known = account.totalKnownBefore(invokedIndex);
    let count = known.count - older.count;
    let change = known.change - older.change;
    for (const payment of recent) {
      if (!account.isKnownBefore(payment, invokedIndex)) continue;
      count--;
      change -= this.changeOf(payment);
    }
    return { count, change };
  }

  /**
   * Returns the payments from the same balance that were confirmed while `payment` was in progress.
   * A merging wallet has no single line of balances, so there the result lists the payments that
   * `payment` did not see, and that did not see `payment` either.
   */
  private rivalsOf(account: WalletAccount, payment: OperationRecord): readonly OperationId[] {
    const { id, seen, invokedIndex, finishedIndex } = payment;
    const { ledger } = account;
    if (ledger) {
      const from = account.totalKnownBefore(invokedIndex).count;
      const length = account.totalKnownBefore(finishedIndex).count - from;
      return Array.from({ length }, (_, at) => account.knownPayment(from + at)).filter((other) => {
        const rival = this.watched.history.operation(other)!;
        const isConfirmed = other !== id && rival.outcome === 'ok';
        return isConfirmed && !ledger.includes(seen!, other) && !ledger.includes(rival.seen!, id);
      });
    }
    // The initial versions of all wallets share one id, so compare the keys too.
    const earlier = this.spentBy.get(seen!.id) ?? NO_PAYMENTS;
    this.spentBy.set(seen!.id, earlier.length === 0 ? [id] : [...earlier, id]);
    if (earlier.length === 0) return earlier;
    return earlier.filter((other) => {
      const rival = this.watched.history.operation(other)!;
      const isSameWallet = rival.service === payment.service && rival.op.key === payment.op.key;
      const isSameBalance = isSameWallet && rival.seen!.data === seen!.data;
      return isSameBalance && !account.isKnownBefore(other, invokedIndex);
    });
  }

  private findingFor(
    account: WalletAccount,
    answer: OperationRecord,
    missed: PaymentTotal,
    rivals: readonly OperationId[],
  ): WrongBalance | null {
    const { shownButRefused, contents } = account;
    if (missed.count + rivals.length + shownButRefused.length === 0) return null;
    const refused = shownButRefused.filter((payment) => contents.includes(answer.seen!, payment));
    const correction = missed.change + this.totalChangeOf(rivals) - this.totalChangeOf(refused);
    const survivor = missed.count > 0 ? this.survivorMissedBy(account, answer) : undefined;
    if (survivor !== undefined) return { kind: 'missed', payment: survivor, correction };
    if (rivals.length > 0) return { kind: 'same-balance', payment: rivals[0]!, correction };
    if (refused.length > 0) return { kind: 'refused', payment: refused[0]!, correction };
    return missed.count > 0 ? { kind: 'missed-erased', correction } : null;
  }

  /**
   * Returns a payment that the answer should have included, and that has not been erased. A merging
   * wallet erases nothing. For a plain wallet, a running replica must still hold the payment.
   */
  private survivorMissedBy(
    account: WalletAccount,
    { service, op, seen, invokedIndex }: OperationRecord,
  ): OperationId | undefined {
    const isMissed = (payment: OperationId): boolean =>
      payment !== INITIAL_VERSION_ID &&
      account.isKnownBefore(payment, invokedIndex) &&
      !account.contents.includes(seen!, payment);
    if (account.ledger) {
      let position = account.totalKnownBefore(invokedIndex).count - 1;
      while (!isMissed(account.knownPayment(position))) position--;
      return account.knownPayment(position);
    }
    for (const slot of this.world.services.find(({ name }) => name === service)!.slots) {
      const { protocol, state } = this.watched.replicas[slot]!;
      const value = state && protocol.held(state, op.key);
      const held = value && value !== seen ? this.splitAt(account, value, invokedIndex) : null;
      const survivor = held ? [...held.recent, held.older.id].find(isMissed) : undefined;
      if (survivor !== undefined) return survivor;
    }
    return undefined;
  }

  private changeOf(payment: OperationId): number {
    return balanceChangeOf(this.watched.history.operation(payment)!);
  }

  private totalChangeOf(payments: readonly OperationId[]): number {
    return payments.reduce((sum, payment) => sum + this.changeOf(payment), 0);
  }
}
