/**
 * Records what happened to each message that carried a version between replicas (a "carrier"):
 * whether it arrived, was dropped, or is still in flight. This is used to explain violations, and
 * to decide whether a write may still reach a replica.
 *
 * To limit memory, only a few carriers are kept per version and receiver, and a version's records
 * are packed into integers once all its carriers have arrived on time.
 */
import { OperationMap } from '../history/by-operation.ts';
import type { LossReason, Flight, Slot } from '../kernel/ports.ts';
import { clientOf, packOperationId, ordinalOf, asSmallInteger } from '../model.ts';
import type { Micros, VersionId } from '../model.ts';

/**
 * The status of a message. `beaten` means that it arrived, but the replica kept another version.
 */
type CarrierStatus = 'flying' | 'arrived' | 'beaten' | LossReason;

/**
 * Records why a message is waiting at its destination, and since when. Either a `hold` fault holds
 * the message back, or the destination's host is paused.
 */
export interface DeliveryWait {
  readonly reason: 'held' | 'paused';
  readonly since: Micros;
}

/** A message that carries a version from one replica to another. */
export interface CarrierMessage {
  readonly messageId: number;
  readonly from: Slot;
  readonly to: Slot;
  readonly sentAt: Micros;
  /** The time at which the message was scheduled to arrive, even if it was dropped. */
  readonly scheduledArrival: Micros;
  status: CarrierStatus;
  at: Micros;
  /**
   * The index of the fibre (a network connection between two sites) on which the message was
   * dropped, or -1 if it was not dropped on one.
   */
  droppedOnLink: number;
  supersededBy: VersionId | null;
  wait: DeliveryWait | null;
}

/** The messages that carry one version between replicas. */
interface VersionCarriers {
  /**
   * A token that identifies the `PropagationTracker` that owns this record. Clones share records,
   * so any other tracker must copy the record before changing it (copy-on-write).
   */
  readonly ownerToken: object;
  readonly carriers: CarrierMessage[];
}

/**
 * A `VersionCarriers` record packed into integers, at a tenth of the size. Used only if all its messages arrived on
 * time.
 */
type Packed = readonly number[];
/**
 * A flag bit that is set if a packed message includes its id and send time. To save space, both are
 * omitted when they can be inferred: the id is one higher than that of the previous packed message,
 * and the send time is the same.
 */
const HAS_ID_AND_TIME = 1;
/**
 * A flag bit in a packed message record, set if the receiver kept another version instead of the
 * delivered version. The id of the kept version follows as two integers.
 */
const BEATEN = 2;
const FLAGS = 4;
/**
 * An upper bound on the number of replicas, used to pack a sender and a receiver into one integer.
 */
const SLOT_LIMIT = 2 ** 12;

const arrivedOnTime = ({ status, at, scheduledArrival, wait }: CarrierMessage): boolean =>
  (status === 'arrived' || status === 'beaten') && at === scheduledArrival && wait === null;

function pack(carriers: readonly CarrierMessage[]): Packed {
  const numbers: number[] = [];
  let last: CarrierMessage | undefined;
  for (const carrier of carriers) {
    const { messageId, from, to, sentAt, scheduledArrival, supersededBy } = carrier;
    const isApart = last?.messageId !== messageId - 1 || last.sentAt !== sentAt;
    const flags = (isApart ? HAS_ID_AND_TIME : 0) + (supersededBy === null ? 0 : BEATEN);
    // Keep every element a small integer, because in V8 a single float would double the array's
    // size.
    numbers.push(
      asSmallInteger((from * SLOT_LIMIT + to) * FLAGS + flags),
      asSmallInteger(scheduledArrival),
    );
    if (isApart) numbers.push(asSmallInteger(messageId), asSmallInteger(sentAt));
    if (supersededBy !== null)
      numbers.push(asSmallInteger(clientOf(supersededBy)), asSmallInteger(ordinalOf(supersededBy)));
    last = carrier;
  }
  // Copy to drop the spare capacity that `push` leaves.
  return numbers.slice();
}

function unpack(numbers: Packed): CarrierMessage[] {
  const carriers: CarrierMessage[] = [];
  let id = 0;
  let sentAt = 0;
  for (let i = 0; i < numbers.length;) {
    const head = numbers[i++]!;
    const dueAt = numbers[i++]!;
    const ends = Math.floor(head / FLAGS);
    if (head & HAS_ID_AND_TIME) {
      id = numbers[i++]!;
      sentAt = numbers[i++]!;
    } else id++;
    const carrier = carrierOf({
      id,
      from: Math.floor(ends / SLOT_LIMIT),
      to: ends % SLOT_LIMIT,
      sentAt,
      dueAt,
    });
    carrier.status = head & BEATEN ? 'beaten' : 'arrived';
    carrier.at = dueAt;
    if (head & BEATEN) carrier.supersededBy = packOperationId(numbers[i++]!, numbers[i++]!);
    carriers.push(carrier);
  }
  return carriers;
}

/**
 * The number of messages that are recorded per version and receiving replica. The first two and the
 * latest are kept.
 */
const MAX_CARRIERS_PER_RECEIVER = 3;

export class PropagationTracker {
  private carriers = new OperationMap<VersionCarriers | Packed>();
  private ownerToken = {};
  /** The time of the latest random packet loss between two replicas, keyed by "from/to". */
  private lastPacketLossAt = new Map<string, Micros>();

  carriersOf(version: VersionId): readonly CarrierMessage[] {
    const known = this.carriers.get(version) ?? [];
    return 'ownerToken' in known ? known.carriers : unpack(known);
  }

  lostBetween(a: Slot, b: Slot, from: Micros, to: Micros): boolean {
    return [`${a}/${b}`, `${b}/${a}`].some((pair) => {
      const at = this.lastPacketLossAt.get(pair);
      return at !== undefined && at >= from && at <= to;
    });
  }

  sent(flight: Flight): void {
    if (flight.from < 0 || flight.to < 0) return;
    for (let i = 0; i < flight.carries.length; i++) {
      const { carriers } = this.writable(flight.carries[i]!);
      dropRepeat(carriers, flight.to);
      carriers.push(carrierOf(flight));
    }
  }

  arrived(flight: Flight, version: VersionId, at: Micros, held: VersionId): void {
    const { carriers } = this.writable(version);
    const carrier = latestOf(carriers, flight.id);
    if (!carrier) return;
    carrier.status = held === version ? 'arrived' : 'beaten';
    carrier.at = at;
    carrier.supersededBy = held === version ? null : held;
    if (carriers.every(arrivedOnTime)) this.carriers.set(version, pack(carriers));
  }

  /** Records that a message has arrived but is held undelivered. If it was already waiting, its start time is kept. */
  recordHeldMessage(flight: Flight, reason: DeliveryWait['reason'], now: Micros): void {
    for (const version of flight.carries) {
      const carrier = this.carrier(version, flight);
      if (carrier) carrier.wait = { reason, since: carrier.wait?.since ?? now };
    }
  }

  died(flight: Flight): void {
    const { death } = flight;
    if (!death) throw new Error(`flight ${flight.id} died of nothing`);
    const { why: status, at, fibre: droppedOnLink } = death;
    if (status === 'loss') this.lastPacketLossAt.set(`${flight.from}/${flight.to}`, at);
    for (const version of flight.carries) {
      const carrier = this.carrier(version, flight);
      if (carrier) Object.assign(carrier, { status, at, droppedOnLink });
    }
  }

  clone(): PropagationTracker {
    const copy = new PropagationTracker();
    copy.carriers = this.carriers.clone();
    this.ownerToken = {};
    copy.lastPacketLossAt = new Map(this.lastPacketLossAt);
    return copy;
  }

  private carrier(version: VersionId, { id }: Flight): CarrierMessage | undefined {
    return latestOf(this.writable(version).carriers, id);
  }

  private writable(version: VersionId): VersionCarriers {
    const { ownerToken } = this;
    const known = this.carriers.get(version);
    if (known && 'ownerToken' in known && known.ownerToken === ownerToken) return known;
    const own = { ownerToken, carriers: known ? this.carriersOf(version).map(copied) : [] };
    this.carriers.set(version, own);
    return own;
  }
}

/**
 * Copies a record field by field, because in V8 a spread would change the object's shape and slow
 * down property access.
 */
function copied(carrier: CarrierMessage): CarrierMessage {
  const {
    messageId,
    from,
    to,
    sentAt,
    scheduledArrival,
    status,
    at,
    droppedOnLink,
    supersededBy,
    wait,
  } = carrier;
  return {
    messageId,
    from,
    to,
    sentAt,
    scheduledArrival,
    status,
    at,
    droppedOnLink,
    supersededBy,
    wait,
  };
}

function carrierOf({
  id,
  from,
  to,
  sentAt,
  dueAt: scheduledArrival,
}: Pick<Flight, 'id' | 'from' | 'to' | 'sentAt' | 'dueAt'>): CarrierMessage {
  return {
    messageId: id,
    from,
    to,
    sentAt,
    scheduledArrival,
    status: 'flying',
    at: sentAt,
    droppedOnLink: -1,
    supersededBy: null,
    wait: null,
  };
}

/**
 * Makes room in `carriers` for a new message to replica `to`, so that the list has at most
 * `MAX_CARRIERS_PER_RECEIVER` messages to that replica.
 */
function dropRepeat(carriers: CarrierMessage[], to: Slot): void {
  let repeats = 0;
  for (let place = 0; place < carriers.length && repeats < MAX_CARRIERS_PER_RECEIVER; place++) {
    if (carriers[place]!.to === to && ++repeats === MAX_CARRIERS_PER_RECEIVER)
      carriers.splice(place, 1);
  }
}

function latestOf(carriers: readonly CarrierMessage[], flight: number): CarrierMessage | undefined {
  for (let i = carriers.length - 1; i >= 0; i--)
    if (carriers[i]!.messageId === flight) return carriers[i];
  return undefined;
}
