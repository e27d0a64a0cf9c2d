/** The kernel's input: a scenario with every name resolved to an index. */
import type {
  ProtocolInfo,
  ClientId,
  MessageClass,
  Micros,
  OperationId,
  Protocol,
  ProtocolTypes,
  ReplicaId,
} from '../model.ts';
import type { DelayDistribution } from './delay.ts';
import type { RecordedRandomDraw, KeyedRandom } from './random.ts';
import type { CallBuilderFactory } from './calls.ts';
import type { InterceptionFactory } from './interception.ts';
import type { HostPair } from './pairs.ts';
import type { ClientPort, RunObserver, ReplicaView, Slot, InterceptAction } from './ports.ts';
import type { TcpStreamsFactory } from './streams.ts';
import type { TraceHasher } from './trace.ts';
import type { TransitMessage } from './transit.ts';

export interface ReplicaSpec {
  /** Index of the replica's host. A host runs at most one replica of each service. */
  readonly host: number;
  readonly config: object;
  /**
   * How long the replica may delay syncing its journal to disk, as with a commit log that is synced
   * periodically. A sync starts this long after the first unsynced record is appended. If it is 0,
   * the journal is synced at once.
   */
  readonly syncInterval?: Micros;
  /**
   * The time that the replica takes to process one input. If it is absent or 0, inputs are
   * processed instantly.
   */
  readonly serviceMicros?: Micros;
}

export interface ServiceSpec {
  readonly id: string;
  readonly protocol: Protocol<ProtocolTypes>;
  readonly replicas: readonly ReplicaSpec[];
}

export interface HostSpec {
  readonly site: number;
  /** How long the disk takes to sync one batch of writes (a group commit). If null, syncs are instant. */
  readonly disk: DelayDistribution | null;
  readonly clockOffset: Micros;
  /**
   * The microseconds that the host's clock gains per true second. It is negative for a slow clock,
   * and defaults to 0.
   */
  readonly clockDrift?: number;
  /** Input queue capacity (default 32). Applies only if the host's replicas take time to process inputs. */
  readonly queue?: number;
  readonly queueCounts?: 'inputs' | 'requests';
}

/**
 * The access link, which is the network hop between a client and the site at which the client is
 * located.
 */
export interface ClientAccessHopSpec {
  readonly site: number;
  readonly delay: DelayDistribution;
}

/** The protocol, configuration and journal that a replica has after its service switches mode. */
export interface ReplicaAfterSwitch {
  readonly protocol: Protocol<ProtocolTypes>;
  readonly config: object;
  readonly syncInterval: Micros;
  /** The replica's journal after a mode switch, built from its old state. Null if the protocol stays the same. */
  readonly journal: readonly { readonly kind: string }[] | null;
}

/**
 * A function that applies a mode switch to one running replica. It returns the replica's new
 * protocol and configuration, or null if they do not change.
 */
export type ModeTransition = (replica: ReplicaView) => ReplicaAfterSwitch | null;

/**
 * A scripted or user intervention, with the names of hosts and fibres (connections between sites)
 * resolved to indices.
 */
export type ResolvedIntervention =
  | {
      readonly kind: 'cut';
      readonly at: Micros;
      readonly fibres: readonly number[];
      /**
       * Where each fibre is cut, in thousandths of its length from its end `a`. Defaults to 500.
       */
      readonly where?: readonly number[];
    }
  | { readonly kind: 'heal'; readonly at: Micros; readonly fibres: readonly number[] }
  | {
      readonly kind: 'crash';
      readonly at: Micros;
      readonly host: number;
      readonly losesMessages?: true;
    }
  | { readonly kind: 'restart'; readonly at: Micros; readonly host: number }
  | {
      readonly kind: 'block' | 'unblock' | 'hold' | 'release';
      readonly at: Micros;
      readonly pairs: readonly HostPair[];
    }
  | { readonly kind: 'pause' | 'resume'; readonly at: Micros; readonly host: number }
  | {
      readonly kind: 'skew';
      readonly at: Micros;
      readonly host: number;
      readonly offset: Micros;
    }
  | {
      readonly kind: 'set';
      readonly at: Micros;
      readonly what: 'loss' | 'extra' | 'disk' | 'rate';
      /**
       * The index of the fibre (for `loss` and `extra`) or host (for `disk`) that the setting
       * applies to. Always 0 for `rate`.
       */
      readonly index: number;
      readonly value: number;
    }
  | {
      readonly kind: 'storm';
      readonly at: Micros;
      readonly fibres: readonly number[];
      readonly duration: Micros;
    }
  | {
      readonly kind: 'move';
      readonly at: Micros;
      readonly client: ClientId;
      readonly slot: Slot;
      readonly replica: ReplicaId;
      readonly place: number;
    }
  | {
      readonly kind: 'members';
      readonly at: Micros;
      readonly service: number;
      readonly members: readonly ReplicaId[];
    }
  | {
      readonly kind: 'takeover' | 'transfer';
      readonly at: Micros;
      readonly service: number;
      /** The new leader. `members`, if given, are the voters after the change. */
      readonly to: ReplicaId;
      readonly members: readonly ReplicaId[] | null;
      readonly delay: Micros;
    }
  | {
      readonly kind: 'switch';
      readonly at: Micros;
      readonly service: number;
      /** The new mode's name, which is recorded in the run's trace. */
      readonly mode: string;
      readonly protocol: ProtocolInfo;
      readonly succeed: ModeTransition;
    }
  | {
      readonly kind: 'invoke';
      readonly at: Micros;
      readonly client: ClientId;
      readonly request: unknown;
    }
  | ResolvedMessageIntervention
  | ResolvedAnswerIntervention
  | ResolvedTimerIntervention;

/**
 * An intervention that does by hand what a timer would do: fire a replica's timer, or make a client
 * give up or resend.
 */
export type ResolvedTimerIntervention =
  | { readonly kind: 'timeout'; readonly at: Micros; readonly host: number; readonly timer: string }
  | { readonly kind: 'give-up' | 'resend'; readonly at: Micros; readonly client: ClientId };

/** An intervention in which the user answers a client's next request in place of the replica. */
export interface ResolvedAnswerIntervention {
  readonly kind: 'answer';
  readonly at: Micros;
  readonly client: ClientId;
  /** The value, chosen by the user, that the client's next read returns. If null, the client's next request fails. */
  readonly replyValue: number | null;
}

/**
 * An intervention that drops, duplicates, holds or releases one message. Its other fields identify
 * that message.
 */
export interface ResolvedMessageIntervention {
  readonly kind: 'message';
  readonly at: Micros;
  readonly action: InterceptAction;
  readonly messageClass: MessageClass;
  /** Sending and receiving host; null for a message between a client and a replica. */
  readonly hosts: HostPair | null;
  /** True if the target is a client request or reply that is being forwarded between two hosts. */
  readonly relayed: boolean;
  /** The client operation that the message belongs to; 0 for none. */
  readonly serves: OperationId;
  /**
   * Selects the target if several messages in flight match. It is an index into the matching
   * messages, in send order.
   */
  readonly nth: number;
  /**
   * Set if this is the automatic release at the end of a timed hold. In that case `nth` is the id
   * of the held message.
   */
  readonly isOwn?: true;
  /** How long to hold the message; Infinity means until released. */
  readonly duration: Micros;
}

/** The current message loss and extra latency of a fibre (a connection between two sites). */
export interface FibreCondition {
  /**
   * The probability that a message entering the fibre is lost. It does not include the extra loss
   * during a storm (see `stormUntil`).
   */
  readonly loss: number;
  /** Extra latency each time a message crosses the fibre. */
  readonly extra: Micros;
  /** End time of the current storm (a period of added delay and loss on the fibre), or null. */
  readonly stormUntil: Micros | null;
}

/**
 * The network model: sites joined by connections called fibres.
 *
 * The methods that change the network take `flying`, a sparse array of the messages in flight. They
 * update each affected message's route, arrival time (`dueAt`) and predicted loss (`doom`). The
 * kernel then acts on those changes.
 */
export interface Network {
  readonly detectionDelay: Micros;
  /** Where each fibre is cut, in thousandths of its length from end `a`; -1 if it is intact. */
  readonly cuts: readonly number[];
  send(now: Micros, transit: TransitMessage, draws: KeyedRandom): void;
  duplicates(transit: TransitMessage, draws: KeyedRandom): boolean;
  /** Cuts a fibre, dropping the messages on it. Returns false if it was already cut. */
  cut(
    now: Micros,
    fibre: number,
    where: number,
    flying: readonly (TransitMessage | undefined)[],
    draws: KeyedRandom,
  ): boolean;
  /** Heals a cut fibre. Returns false if it was not cut. */
  heal(
    now: Micros,
    fibre: number,
    flying: readonly (TransitMessage | undefined)[],
    draws: KeyedRandom,
  ): boolean;
  /** Updates the routing tables. Called `detectionDelay` after each cut or heal. */
  updateTables(
    now: Micros,
    flying: readonly (TransitMessage | undefined)[],
    draws: KeyedRandom,
  ): void;
  /** Sets a fibre's loss probability (`loss`) or extra latency in microseconds (`extra`). */
  set(
    now: Micros,
    fibre: number,
    what: 'loss' | 'extra',
    value: number,
    flying: readonly (TransitMessage | undefined)[],
    draws: KeyedRandom,
  ): void;
  storm(
    now: Micros,
    fibre: number,
    until: Micros,
    flying: readonly (TransitMessage | undefined)[],
    draws: KeyedRandom,
  ): void;
  condition(now: Micros, fibre: number): FibreCondition;
  clone(): Network;
}

export interface KernelSpec {
  readonly seed: number;
  readonly services: readonly ServiceSpec[];
  readonly hosts: readonly HostSpec[];
  readonly network: Network;
  /**
   * Creates the layer that retransmits randomly lost messages, as TCP does. If it is absent, a lost
   * message stays lost.
   */
  readonly streams?: TcpStreamsFactory;
  /**
   * Creates the handler of interventions on single messages. It is required if the run has such
   * interventions.
   */
  readonly interception?: InterceptionFactory;
  /** Builds the messages for calls between services. Required if services call each other. */
  readonly calls?: CallBuilderFactory;
  readonly clients: ClientPort;
  readonly accessLinks: readonly ClientAccessHopSpec[];
  readonly observers: readonly RunObserver[];
  /**
   * The interventions that are known in advance, each with `at` > 0. Interventions with the same
   * time are applied in list order.
   */
  readonly interventions: readonly ResolvedIntervention[];
  readonly onRandomDraw?: (drawn: RecordedRandomDraw) => void;
  readonly trace?: TraceHasher;
  /**
   * The scenario that this spec was built from. `MessageInterceptor` reads its `manualFrom`, the time
   * from which the user steps the run by hand. The kernel's assertions use the scenario to decide
   * whether to skip their checks.
   */
  readonly scenario?: { readonly manualFrom?: Micros };
}
