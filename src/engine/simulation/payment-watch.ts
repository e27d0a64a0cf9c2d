/**
 * Tracks the progress of the latest payments that the user made by hand. The UI uses this to step
 * through a payment, and a fault can be timed to hit at a given point in a payment.
 *
 * A payment passes up to four points, called stops:
 * - `first`: One replica has the payment.
 * - `second`: A second replica has it.
 * - `committed`: The payment is committed.
 * - `told`: The client gets its answer.
 *
 * Each time a replica has handled an input, the tracker looks for the payment in that replica's log
 * or store.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { CloneableObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import { clientOf } from '../model.ts';
import type {
  ClientId,
  Key,
  Micros,
  OperationId,
  Outcome,
  ProtocolInfo,
  Reply,
  Request,
} from '../model.ts';
import type { PaymentTriggerPoint } from '../scenario/types.ts';

/** The time at which something happened to a payment, and the replica at which it happened. */
interface Sighting {
  readonly at: Micros;
  readonly slot: Slot;
}

export interface TrackedPayment {
  readonly id: OperationId;
  readonly service: number;
  readonly key: Key;
  /** The replicas that have stored the payment, in the order in which they got it. */
  holders: readonly Sighting[];
  /**
   * When and where the payment was first known to be committed. `isInherited` is true if a leader
   * of a later term committed it.
   */
  committed?: Sighting & { readonly isInherited?: boolean };
  /** The index and term of the payment's log entry, when it was last seen. */
  entry?: { readonly index: number; readonly term: number };
  /**
   * Set once the payment can no longer be committed. This is detected when a replica's log lacks
   * the payment but has a committed entry from a later term. Every future leader must have that
   * entry, and so cannot have the payment.
   */
  dropped?: Sighting;
  /**
   * The payment's outcome, which is set once a replica has applied it. A committed payment can
   * still be declined.
   */
  applied?: Outcome;
  /**
   * The log index from which to search for the payment. The committed entries before this index are
   * known to be other requests.
   */
  searchFrom: number;
}

/**
 * The maximum number of payments to watch. Only each client's latest payment is watched. The limit
 * is low because each watched payment slows down every step of a replica.
 */
const MOST_WATCHED = 4;

export class PaymentTracker implements CloneableObserver {
  private payments: TrackedPayment[] = [];
  /**
   * For each client, its latest payment that has reached a replica, even if that payment is no
   * longer watched.
   */
  private latest: Readonly<Record<ClientId, OperationId>> = {};
  private replicas: readonly ReplicaView[] = [];
  private history: History | undefined;

  clone(): PaymentTracker {
    const copy = new PaymentTracker();
    copy.payments = this.payments.map((payment) => ({ ...payment }));
    copy.latest = this.latest;
    return copy;
  }

  /**
   * Gives this observer the run's replicas and history. Call it at the start of a run, and again on
   * every clone.
   */
  attach(replicas: readonly ReplicaView[], history: History): void {
    this.replicas = replicas;
    this.history = history;
  }

  /**
   * Returns the progress of a payment, or undefined if it has not reached a replica or is no longer
   * watched.
   */
  find(id: OperationId): Readonly<TrackedPayment> | undefined {
    return this.payments.find((payment) => payment.id === id);
  }

  /** Returns true if this payment, or a later payment of the same client, has reached a replica. */
  mayHaveArrived(id: OperationId): boolean {
    return id <= (this.latest[clientOf(id)] ?? 0);
  }

  /**
   * Returns the stops that the payment reached by its deadline, each with its time, in time order.
   * A payment that timed out does not have the `told` stop.
   */
  stopsOf({
    id,
    outcome,
    why,
    finishedAt,
    deadline,
  }: OperationRecord): [PaymentTriggerPoint, Micros][] {
    const { holders = [], committed } = this.find(id) ?? {};
    const times: [PaymentTriggerPoint, Micros | undefined][] = [
      ['first', holders[0]?.at],
      ['second', holders[1]?.at],
      ['committed', committed?.at],
      ['told', outcome && why !== 'timed-out' ? finishedAt : undefined],
    ];
    return times
      .filter((stop): stop is [PaymentTriggerPoint, Micros] => (stop[1] ?? Infinity) <= deadline)
      .sort((a, b) => a[1] - b[1]);
  }

  invoked(_now: Micros, slot: Slot, { id, client, op }: Request): void {
    if (op.f !== 'update' || !this.history?.isManual(id) || this.mayHaveArrived(id)) return;
    const { service, protocol, state } = this.replicas[slot]!;
    const searchFrom = protocol.facts(state!).commitIndex + 1;
    const payment = { id, service, key: op.key, holders: [], searchFrom };
    const others = this.payments.filter((other) => clientOf(other.id) !== client);
    this.payments = [...others.slice(1 - MOST_WATCHED), payment];
    this.latest = { ...this.latest, [client]: id };
  }

  stepped(now: Micros, slot: Slot): void {
    for (let i = 0; i < this.payments.length; i++) {
      const payment = this.payments[i]!;
      const replica = this.replicas[slot]!;
      if (replica.service !== payment.service || !replica.state) continue;
      const isKnown = payment.holders.some((holder) => holder.slot === slot);
      if (!isKnown || !payment.committed || !payment.applied)
        follow(payment, replica, now, isKnown);
    }
  }

  /**
   * Marks a payment as committed when a replica replies `ok`. In a protocol without a log, the
   * coordinator's reply is the only sign that enough replicas have the payment.
   */
  responded(at: Micros, slot: Slot, id: OperationId, { outcome }: Reply): void {
    const payment = outcome === 'ok' && this.payments.find((watched) => watched.id === id);
    if (payment) payment.committed ??= { at, slot };
  }

  switched(_now: Micros, service: number, protocol: ProtocolInfo | null): void {
    if (protocol) this.payments = this.payments.filter((payment) => payment.service !== service);
  }
}

function follow(payment: TrackedPayment, replica: ReplicaView, at: Micros, isKnown: boolean): void {
  const { protocol, slot } = replica;
  const state = replica.state!;
  const isStored =
    protocol.held(state, payment.key).id === payment.id ||
    protocol.created?.(state).some(({ value }) => value.id === payment.id) === true;
  const applied = isStored ? 'ok' : protocol.replyTo?.(state, payment.id)?.outcome;
  if (applied) payment.applied ??= applied;
  if ((isInLog(payment, replica, at) ?? isStored) && !isKnown)
    payment.holders = [...payment.holders, { at, slot }];
}

/**
 * Returns true if the payment is in the replica's log, or undefined if the protocol has no log. As
 * a side effect, it uses the replica's commit index to mark the payment as committed or dropped.
 */
function isInLog(payment: TrackedPayment, replica: ReplicaView, at: Micros): boolean | undefined {
  const { protocol, slot } = replica;
  const log = protocol.log?.(replica.state!);
  if (!log) return undefined;
  const { entries, first, length } = log;
  const { commitIndex, term: ownTerm } = protocol.facts(replica.state!);
  const end = payment.committed ? Math.min(length, payment.searchFrom + 1) : length;
  for (let index = Math.max(first, payment.searchFrom); index < end; index++) {
    const { request, term } = entries[index - first]!;
    if (request?.id !== payment.id) continue;
    if (payment.committed) return true;
    payment.entry = { index, term };
    if (index > commitIndex) return true;
    payment.committed = { at, slot, isInherited: ownTerm > term };
    payment.searchFrom = index;
    return true;
  }
  if (payment.committed) return false;
  payment.searchFrom = Math.max(payment.searchFrom, commitIndex + 1);
  if ((entries[commitIndex - first]?.term ?? 0) > (payment.entry?.term ?? Infinity))
    payment.dropped ??= { at, slot };
  return false;
}
