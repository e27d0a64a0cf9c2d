/** Follows the latest payments that were made by hand from replica to replica, and notes when each reaches its stops. */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { Observer, ReplicaView, Slot } from '../kernel/ports.ts';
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
import type { PaymentStop } from '../scenario/types.ts';

/** Something that one replica did or learned. */
interface Sighting {
  readonly at: Micros;
  readonly slot: Slot;
}

export interface WatchedPayment {
  readonly id: OperationId;
  readonly service: number;
  readonly key: Key;
  /** The replicas that have had it, in that order. */
  holders: readonly Sighting[];
  /** `isInherited` if a leader of a later term committed it. */
  committed?: Sighting & { readonly isInherited?: boolean };
  /** Its latest place in a log. */
  entry?: { readonly index: number; readonly term: number };
  /** A later term's entry was committed without it, after which no leader can have it. */
  dropped?: Sighting;
  /** Set once a replica has applied it. A committed payment can still be declined. */
  applied?: Outcome;
  /** The log's committed entries before this index are other requests. */
  searchFrom: number;
}

/** Only each client's latest is watched, and only a few clients', since each costs time at every step of a replica. */
const MOST_WATCHED = 4;

export class PaymentWatch implements Observer {
  private payments: WatchedPayment[] = [];
  /** By client: the latest payment that has reached a replica, even if it is no longer watched. */
  private latest: Readonly<Record<ClientId, OperationId>> = {};
  private replicas: readonly ReplicaView[] = [];
  private history: History | undefined;

  clone(): PaymentWatch {
    const copy = new PaymentWatch();
    copy.payments = this.payments.map((payment) => ({ ...payment }));
    copy.latest = this.latest;
    return copy;
  }

  /** Call at the start and on every clone. */
  attach(replicas: readonly ReplicaView[], history: History): void {
    this.replicas = replicas;
    this.history = history;
  }

  /** Undefined until the payment has reached a replica. */
  find(id: OperationId): Readonly<WatchedPayment> | undefined {
    return this.payments.find((payment) => payment.id === id);
  }

  /** False if neither it nor a later payment of its client has reached a replica. */
  mayHaveArrived(id: OperationId): boolean {
    return id <= (this.latest[clientOf(id)] ?? 0);
  }

  /** When the payment reached each of its stops, up to its deadline. One that timed out was never told. */
  stopsOf({ id, outcome, why, finishedAt, deadline }: OperationRecord): [PaymentStop, Micros][] {
    const { holders = [], committed } = this.find(id) ?? {};
    const times: [PaymentStop, Micros | undefined][] = [
      ['first', holders[0]?.at],
      ['second', holders[1]?.at],
      ['committed', committed?.at],
      ['told', outcome && why !== 'timed-out' ? finishedAt : undefined],
    ];
    return times
      .filter((stop): stop is [PaymentStop, Micros] => (stop[1] ?? Infinity) <= deadline)
      .sort((a, b) => a[1] - b[1]);
  }

  invoked(_now: Micros, slot: Slot, { id, client, op }: Request): void {
    if (op.f !== 'update' || !this.history?.isManual(id) || this.mayHaveArrived(id)) return;
    const { service, protocol, state } = this.replicas[slot]!;
    const searchFrom = protocol.facts(state!).commitIndex + 1;
    const payment = { id, service, key: op.key, holders: [], searchFrom };
    const others = this.payments.filter((one) => clientOf(one.id) !== client);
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

  /** Without a log, only the coordinator's reply shows that enough replicas have it. */
  responded(at: Micros, slot: Slot, id: OperationId, { outcome }: Reply): void {
    const payment = outcome === 'ok' && this.payments.find((one) => one.id === id);
    if (payment) payment.committed ??= { at, slot };
  }

  switched(_now: Micros, service: number, protocol: ProtocolInfo | null): void {
    if (protocol) this.payments = this.payments.filter((payment) => payment.service !== service);
  }
}

function follow(payment: WatchedPayment, replica: ReplicaView, at: Micros, isKnown: boolean): void {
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

/** Undefined without a log. Also notes what the replica's commit index says of the payment. */
function isInLog(payment: WatchedPayment, replica: ReplicaView, at: Micros): boolean | undefined {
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
