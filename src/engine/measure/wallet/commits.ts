/**
 * Finds the payments that take effect before any client hears of them. A payment is committed when
 * a leader commits its log entry, when Paxos chooses it, or when a replica sends its confirmation.
 * In a protocol without a log, it is also committed once every owner of the wallet holds it.
 *
 * These moments are recorded as they happen, because the replicas can forget them. For example, a
 * leader may commit a payment and crash before it tells anybody.
 */
import { OperationMap } from '../../history/by-operation.ts';
import type { ReplicaView, Slot } from '../../kernel/ports.ts';
import type { Key, OperationId, Value } from '../../model.ts';
import type { VersionNote } from '../missed-writes.ts';
import type { IndexedScenario, LiveRunState } from '../world.ts';
import type { WalletAccount } from './account.ts';
import type { WalletAudit } from './audit.ts';

export class PaymentCommits {
  private readonly world: IndexedScenario;
  private audit!: WalletAudit;
  private watched!: LiveRunState;
  /** For each service, the log index up to which the committed entries have been examined. */
  private examinedUpTo: number[] = [];
  /** The payments whose log entries were committed without effect, for example as too large. */
  private rejected = new OperationMap<true>();

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  attach(audit: WalletAudit, watched: LiveRunState): void {
    this.audit = audit;
    this.watched = watched;
  }

  clone(): PaymentCommits {
    const copy = new PaymentCommits(this.world);
    copy.examinedUpTo = this.examinedUpTo.slice();
    copy.rejected = this.rejected.clone();
    return copy;
  }

  isRejected(payment: OperationId): boolean {
    return this.rejected.get(payment) === true;
  }

  /** Handles an annotation by which Raft or Paxos reports a decision. */
  onNote(slot: Slot, note: VersionNote): void {
    if (note.kind === 'committed') this.onLogCommitted(slot, note.index as number);
    else if (note.kind === 'paxos-chosen') this.onDecided(note.version as OperationId);
  }

  /** Handles a leader's commit of its log up to `index`. The leader has applied those entries. */
  private onLogCommitted(slot: Slot, index: number): void {
    const { protocol, state, service } = this.watched.replicas[slot]!;
    const log = state && protocol.log?.(state);
    if (!log) return;
    const from = Math.max(log.first, Math.min(index, (this.examinedUpTo[service] ?? 0) + 1));
    this.examinedUpTo[service] = index;
    for (let at = from; at <= index; at++) {
      const id = log.entries[at - log.first]?.request?.id;
      const payment = id === undefined || id < 0 ? undefined : this.watched.history.operation(id);
      const account = payment && this.audit.accountOf(payment.service, payment.op.key);
      if (!account || payment.op.f === 'read' || account.isPaid(payment.id)) continue;
      const value = protocol.held(state, payment.op.key);
      if (account.contents.includes(value, payment.id)) account.markCommitted(value);
      // Just after a switch to Raft, a replica with hints still reports its value from before.
      else if (protocol.hintsFor(state).length === 0) this.rejected.set(payment.id, true);
    }
  }

  /** Handles a change of protocol, after which the log starts again. */
  onProtocolSwitch(service: number): void {
    this.examinedUpTo[service] = 0;
  }

  /**
   * Handles a replica's confirmation of a request. If the client has stopped waiting, the
   * confirmation proves nothing: the payment may have been overwritten meanwhile, unseen by anybody.
   */
  onConfirmed(id: OperationId, base: Value | undefined): void {
    if (this.watched.history.operation(id)?.outcome === null) this.onDecided(id, base);
  }

  /** Handles a payment that is confirmed, or that Paxos has chosen. */
  private onDecided(id: OperationId, base?: Value): void {
    const payment = this.watched.history.operation(id);
    if (payment?.op.f !== 'update') return;
    const account = this.audit.accountOf(payment.service, payment.op.key);
    if (!account || account.isPaid(id)) return;
    if (base) account.markCommitted(base);
    account.markPaid(id);
  }

  /** Handles a step of a replica that keeps versions, and not a log. */
  onVersionsStep(slot: Slot): void {
    const replica = this.watched.replicas[slot]!;
    const { protocol, state } = replica;
    if (!state || protocol.agreesBy !== 'versions') return;
    for (const { value, seen } of protocol.created?.(state) ?? [])
      if (seen) this.audit.onVersionCreated(value, seen);
    const { name } = this.world.services[replica.service]!;
    for (const key of protocol.changed?.(state) ?? []) {
      const account = this.audit.accountOf(name, key);
      if (account) this.commitIfEverywhere(account, replica, key);
    }
  }

  private commitIfEverywhere(account: WalletAccount, replica: ReplicaView, key: Key): void {
    const value = replica.protocol.held(replica.state!, key);
    if (!account.ledger && account.isPaid(value.id)) return;
    const isEverywhere = this.world.services[replica.service]!.slots.every((slot) => {
      const { protocol, state } = this.watched.replicas[slot]!;
      if (!state) return false;
      const { id, data, mark } = protocol.held(state, key);
      const isSame = id === value.id && data === value.data && mark === value.mark;
      return isSame || !protocol.responsible(state, key);
    });
    if (isEverywhere && replica.protocol.responsible(replica.state!, key))
      account.markCommitted(value);
  }
}
