/**
 * The kernel's interfaces to clients (the workload) and to observers (metrics, invariants), and the
 * types that these interfaces use. Protocols, clients and observers import this file, and the
 * kernel imports no protocol.
 */
import type {
  ProtocolInfo,
  ClientId,
  ReplicaInput,
  MessageClass,
  Micros,
  Operation,
  OperationId,
  Protocol,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
  VersionId,
} from '../model.ts';
import type { HostPair, PairFault } from './pairs.ts';

/**
 * The index of a replica among all replicas of the run, which are ordered by service and then by
 * replica id.
 */
export type Slot = number;

/**
 * A message's sender or receiver. A replica is given by its `Slot`, which is at least 0. Client c
 * is encoded as the negative number -(c + 1).
 */
export type Endpoint = number;
export const clientEndpoint = (client: ClientId): Endpoint => -(client + 1);

/**
 * One hop of a message's route. `fibre` is the index of the connection between two sites that the
 * hop crosses, or -1 for the hop between a client and its site.
 */
export interface RouteLeg {
  readonly fibre: number;
  /** True when travelling from the fibre's end `a` to its end `b`. */
  readonly forward: boolean;
  readonly enter: Micros;
  readonly exit: Micros;
}

/**
 * Why a message was lost. `overload` means that the receiving host's queue was full. `resent` means
 * that only one transmission was lost, and the message is sent again.
 */
export type LossReason = 'cut' | 'loss' | 'resent' | 'down' | 'overload' | 'block' | 'switch';

/**
 * What the user can do to a single message. `double` duplicates it, and `release` ends a `hold`.
 */
export type InterceptAction = 'drop' | 'double' | 'hold' | 'release';

/**
 * A message, from when it is sent until it is delivered or lost. Only the kernel's network code may
 * change `route`, `dueAt` and `status`.
 */
export interface Flight {
  readonly id: number;
  readonly service: number;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly messageClass: MessageClass;
  /** The protocol's message kind, or 'request' / 'reply' for client traffic. */
  readonly kind: string;
  /** The client operation that this message serves; 0 for background traffic. */
  readonly serves: OperationId;
  readonly carries: readonly VersionId[];
  /** Identifies the client request or timer that started the chain of messages to which this message belongs. */
  readonly cause: number;
  readonly depth: number;
  readonly sentAt: Micros;
  readonly route: readonly RouteLeg[];
  dueAt: Micros;
  /** `waiting` means that the message has arrived but is held by a fault, or the receiving host is paused. */
  status: 'flying' | 'waiting' | 'delivered' | 'died';
  /**
   * When, why and where the message was lost, or null if it was not. `fibre` is the index of the
   * connection on which it was lost, or -1 if it was lost at an endpoint. `where` is the position
   * along that fibre, from 0 to 1000.
   */
  death: {
    readonly at: Micros;
    readonly why: LossReason;
    readonly fibre: number;
    readonly where: number;
  } | null;
  readonly payload: unknown;
}

/**
 * The state of the network and the hosts after a change. Clients use it to choose which replica to
 * send their requests to.
 */
export interface RoutingChange {
  /**
   * What changed. `network` means that a fibre (a connection between two sites) was cut or healed,
   * or that a client moved. `hosts` means that a host crashed or restarted.
   */
  readonly cause: 'network' | 'hosts';
  /**
   * For each fibre (connection between two sites), how far along it the cut is, in thousandths of its
   * length. It is -1 if the fibre is intact.
   */
  readonly cuts: readonly number[];
  readonly isUp: (slot: Slot) => boolean;
}

/** The interface through which the kernel drives the simulated clients. */
export interface ClientPort {
  /** The operations so far. Used to look up a value's version id when the user replies in place of a replica. */
  readonly history?: {
    readonly records: readonly ({
      readonly id: OperationId;
      readonly service: string;
      readonly op: Operation;
    } & { readonly [Field in 'seen' | 'data']?: Reply[Field] | undefined })[];
  };
  clone(): ClientPort;
  start(now: Micros, out: ClientActions): void;
  alarm(now: Micros, client: ClientId, token: number, out: ClientActions): void;
  /**
   * Called when a reply reaches a client. The operation may already have ended, for example by
   * timing out.
   */
  reply(now: Micros, client: ClientId, id: OperationId, reply: Reply, out: ClientActions): void;
  /**
   * Called when the request of operation `id` is duplicated on the network. From then on, a refusal
   * does not prove that the operation failed, because the other copy may succeed.
   */
  sentAgain(id: OperationId): void;
  /**
   * Returns true if no client is waiting for this operation, because the operation has ended or
   * never began.
   */
  isOver(id: OperationId): boolean;
  act(now: Micros, client: ClientId, act: unknown, out: ClientActions): void;
  openOperation?(client: ClientId): OperationId | null;
  /**
   * Makes the client stop waiting for its open request. If `resends` is true, the client sends the
   * request again. Otherwise it ends the operation with an unknown outcome.
   */
  stopWaiting?(now: Micros, client: ClientId, resends: boolean, out: ClientActions): void;
  /**
   * Sets how many client requests per second the waiting room (an admission queue in front of the
   * service) lets through. A rate of 0 means no limit.
   */
  setAdmissionRate(now: Micros, rate: number, out: ClientActions): void;
  /** Applies a `move` intervention: the client moves to site `to.place` and sends its requests to `to.replica`. */
  move(
    client: ClientId,
    to: { readonly slot: Slot; readonly replica: ReplicaId; readonly place: number },
  ): void;
  reroute?(change: RoutingChange): void;
  /**
   * Called when a service switches protocol. `isSwitched` returns true for the replicas of that
   * service. Requests that are pending at those replicas will get no reply.
   */
  switched(now: Micros, isSwitched: (slot: Slot) => boolean): void;
}

/** The actions that the kernel offers to the simulated clients. */
export interface ClientActions {
  request(client: ClientId, slot: Slot, request: Request, attempt: number): void;
  setAlarm(client: ClientId, at: Micros, token: number): void;
  /** Returns a uniform random number in [0, 1). Within a run, the same arguments give the same number. */
  draw(purpose: string, client: ClientId, ordinal: number): number;
}

/** An observer that can be cloned, so that each clone of the simulation gets its own copy. */
export interface CloneableObserver extends RunObserver {
  clone(): CloneableObserver;
}

/**
 * A set of optional callbacks that the kernel calls as events happen. When the simulation is
 * cloned, an observer is treated in one of three ways:
 * - If it has a `clone` method, the new simulation gets a copy.
 * - If it sets `isShared`, both simulations use the same observer.
 * - Otherwise it stays with the original simulation only.
 */
export interface RunObserver {
  clone?(): CloneableObserver;
  readonly isShared?: true;
  sent?(flight: Flight): void;
  delivered?(flight: Flight): void;
  died?(flight: Flight): void;
  /**
   * Called when `packet`, one transmission of `message`, is lost. The message will be retransmitted
   * at `message.sentAt`.
   */
  resent?(packet: Flight, message: Flight): void;
  /** Called just before a replica processes a request. */
  invoked?(now: Micros, slot: Slot, request: Request): void;
  overloaded?(now: Micros, slot: Slot, request: Request): void;
  stepped?(now: Micros, slot: Slot, input: ReplicaInput<ProtocolTypes>): void;
  responded?(now: Micros, slot: Slot, id: OperationId, reply: Reply): void;
  noted?(now: Micros, slot: Slot, note: { readonly kind: string }): void;
  /** Called when a replica crashes. `lost` holds the journal records that it had not yet synced to disk. */
  crashed?(now: Micros, slot: Slot, lost: readonly unknown[]): void;
  restarted?(now: Micros, slot: Slot): void;
  cutChanged?(now: Micros, fibre: number, cut: boolean): void;
  waiting?(now: Micros, flight: Flight, why: 'held' | 'paused'): void;
  /** Called when an intervention, such as a drop or a hold, acts on a message. For a drop, `died` is called next. */
  touched?(now: Micros, action: InterceptAction, flight: Flight): void;
  /**
   * Called when a fault between two hosts begins (`on` is true) or ends. Messages that the fault held back are
   * delivered after this call.
   */
  pairChanged?(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void;
  /**
   * Called when a running replica is paused. `resumed` is called when the replica resumes, before
   * it processes its queued inputs.
   */
  paused?(now: Micros, slot: Slot): void;
  resumed?(now: Micros, slot: Slot): void;
  /**
   * Called after a service has switched its consistency mode. `protocol` is the new protocol, or
   * null if the protocol did not change.
   */
  switched?(now: Micros, service: number, protocol: ProtocolInfo | null, mode: string): void;
  /** Called just before a service switches protocol. */
  switching?(service: number): void;
  /** Called just before an intervention is applied. */
  intervening?(intervention: { readonly kind: string; readonly host?: number }): void;
}

/** A read-only view of a replica, for observers and metrics. */
export interface ReplicaView {
  readonly slot: Slot;
  readonly service: number;
  readonly id: ReplicaId;
  readonly host: number;
  readonly up: boolean;
  /** The number of times that the replica has started, including its first start. */
  readonly boots: number;
  /**
   * True while the replica is paused. A paused replica keeps its state and still counts as `up`,
   * but takes no input and fires no timers.
   */
  readonly paused: boolean;
  /** Offset of the replica's clock from true time, in microseconds. */
  readonly clockOffset: Micros;
  readonly protocol: Protocol<ProtocolTypes>;
  /** True if the service has switched protocol but this replica has not applied the switch yet. */
  readonly outdated: boolean;
  /** The protocol's in-memory state, or undefined while the replica is down. */
  readonly state: object | undefined;
  readonly journal: readonly { readonly kind: string }[];
  /** The number of records in `journal` that are durable on disk. */
  readonly synced: number;
}
