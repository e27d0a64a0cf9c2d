/**
 * Defines `ProtocolRecord`, the object through which the engine configures, builds and inspects a
 * protocol's replicas. It keeps the protocols separate from the rest of the engine. Code outside a
 * protocol's folders never branches on the protocol's name, and a protocol sees only the settings
 * of its own service.
 */
import type * as v from 'valibot';
import type { DataKindLookup } from '../datatypes/record.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import type { ConsistencyLevelName } from '../validation/level.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { ReplicaAfterSwitch } from '../kernel/spec.ts';
import type {
  ProtocolInfo,
  ClientId,
  HeldVersion,
  Key,
  Micros,
  OperationId,
  Protocol,
  ProtocolTypes,
  ReplicaId,
} from '../model.ts';
import type { ReplicaBlocks } from './blocks.ts';

export interface ConsistencySettings {
  readonly read: ConsistencyLevelName | number;
  readonly write: ConsistencyLevelName | number;
  readonly quorum: 'strict' | 'sloppy';
  readonly readRepair: 'off' | 'async' | 'blocking';
}

/** The protocol and consistency levels that a mode selects. Modes are listed in modes.ts. */
export interface ModePreset extends ConsistencySettings, Pick<ProtocolInfo, 'agreesBy'> {
  readonly protocol: string;
  /**
   * Where the mode's read and write quorum sizes come from:
   * - `none`: the mode has no quorum sizes.
   * - `fixed`: they are preset.
   * - `chosen`: the user sets them. If the service switches to a mode with preset sizes, the user's
   *   sizes are dropped.
   */
  readonly numbers: 'none' | 'fixed' | 'chosen';
  /**
   * Set if the user wrote the protocol. The engine then knows nothing about the protocol's quorums,
   * or about which requests it will answer.
   */
  readonly isUserCode?: true;
  /** Defaults for the protocol's own settings, such as `{ reads: 'local' }` for Raft. */
  readonly settings?: object;
}

/** The service configuration that a protocol needs to build its replicas. */
export interface ProtocolSetup<Settings extends object = object> extends ConsistencySettings {
  /** The host id of each replica, so that settings can refer to hosts. */
  readonly hosts: readonly string[];
  readonly initial: Readonly<Record<Key, number>>;
  readonly kindOf: DataKindLookup;
  readonly settings: Settings;
  /** Returns the region of each replica's site. The default region is ''. */
  regions(): readonly string[];
  /** Returns the replicas whose hosts receive client requests. */
  asked(): readonly ReplicaId[];
  /**
   * Returns how long a client waits for a reply. The result is Infinity if the caller is another
   * service and not one of the scenario's clients.
   */
  readonly deadlineOf: (client: ClientId) => Micros;
  /**
   * Returns a random number in [0, 1), which is always the same for a given run, service and label
   * `what`. Outside a run, it returns 0.
   */
  draw(what: string): number;
}

export interface BuiltProtocol {
  readonly protocol: Protocol<ProtocolTypes>;
  readonly configs: readonly object[];
  /**
   * How long an acknowledged write may stay unsynced. It is 0 if writes are synced before they are
   * acknowledged.
   */
  readonly syncInterval: Micros;
}

/**
 * Whether a replica can serve reads and writes of a key, given which other replicas it can reach.
 * For example, a replica that is cut off on its own may still read at level ONE, but cannot write
 * at level QUORUM. That gives `{ read: true, write: false }`.
 */
export interface ReadWriteAbility {
  readonly read: boolean;
  readonly write: boolean;
}

/** A replica's state for display in the UI, as plain data of bounded size. */
export interface ReplicaInspection {
  readonly protocol: string;
  /** Ids of the client operations that appear in this view of the replica's state. */
  readonly operations: readonly OperationId[];
}

/**
 * A setting whose default in the simulator differs from its default in the real system, such as
 * etcd or Cassandra.
 */
export interface UpstreamDefault {
  readonly id: string;
  /** The modes in which the simulator's default differs from the real system's. */
  readonly modes: readonly string[];
  /** The real system whose default setting this is, such as etcd or Cassandra. */
  readonly whose: string;
  /**
   * Which consistency modes the simulator's default flatters, that is, makes look better than the
   * real system's default would. `this` means the modes listed in `modes`, `others` means all other
   * modes, and `nobody` means none.
   */
  readonly flatters: 'this' | 'others' | 'nobody';
  /**
   * The settings that reproduce the real system's default. It is null if no setting can, in which
   * case the difference is only documented.
   */
  readonly sets: UpstreamSettings | ((setup: ProtocolSetup) => UpstreamSettings) | null;
}

/**
 * The settings that reproduce a real system's default. `own` holds the settings that are specific
 * to the protocol.
 */
export interface UpstreamSettings extends Partial<Pick<ConsistencySettings, 'read' | 'write'>> {
  readonly own?: object;
}

/** A leader's pending calls to another service, and the state of its circuit breaker for that service. */
export interface PendingServiceCalls {
  /** Unanswered calls, each with the time of its next retry. */
  readonly calls: readonly { readonly call: OperationId; readonly nextAt: Micros }[];
  readonly breaker: 'closed' | 'open' | 'half-open';
}

/** The part of a `ProtocolRecord` needed to run a service that never switches mode. */
export interface BasicProtocolRecord {
  readonly name: string;
  readonly build: (setup: ProtocolSetup) => BuiltProtocol;
  /** Returns a replica's internal state in a form for display. */
  readonly inside: (state: object) => ReplicaInspection;
  readonly blocks?: (state: object) => ReplicaBlocks;
  /** Returns the replicas that store this key. */
  readonly owners: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /**
   * Returns the replicas that count towards a majority for this key in the initial configuration.
   * It is used when no replica is up to report the current ones.
   */
  readonly deciders: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /**
   * Predicts what a group of replicas can do when it is cut off from the rest. Returns, for each
   * replica in the group `joined`, whether it can read and write `key`. If this function is absent,
   * reads and writes need a majority.
   */
  readonly abilities?: (
    setup: ProtocolSetup,
    key: Key,
    joined: readonly ReplicaId[],
  ) => readonly ReadWriteAbility[];
  /**
   * Returns an upper bound on a replica's staleness. Returns null if the replica is too stale to
   * serve reads, or undefined if staleness is not tracked.
   */
  readonly age?: (setup: ProtocolSetup, state: object, steady: Micros) => Micros | null | undefined;
  /**
   * Returns true if replicas serve reads from their local state, which can be stale. Only log-based
   * protocols need this function.
   */
  readonly readsAlone?: (setup: ProtocolSetup) => boolean;
  /**
   * Returns a replica's pending calls to `service`. Only a leader makes calls, so the result is
   * null for any other replica.
   */
  readonly awaited?: (state: object, service: string, steady: Micros) => PendingServiceCalls | null;
  /**
   * Returns the maximum clock drift, in µs per second, that the protocol's guarantees tolerate. It
   * is absent if clocks do not matter.
   */
  readonly driftBound?: (setup: ProtocolSetup) => number;
}

/** Builds the replicas of a service that switches to this protocol during a run. */
interface Entering {
  /**
   * The result of the switch for a replica that already runs this protocol, as in a switch between
   * two modes of Dynamo. Such a replica keeps its state. Null if the switch changes nothing for the
   * replica.
   */
  readonly again: ReplicaAfterSwitch | null;
  /**
   * Returns the result of the switch for a replica that comes from another protocol. `versions` is
   * the replica's data.
   */
  readonly from: (replica: ReplicaId, versions: readonly HeldVersion[]) => ReplicaAfterSwitch;
}

interface ProtocolTraffic {
  readonly perHeartbeat: number;
  readonly perRequest: number;
}

/**
 * Everything that the engine needs to know about one protocol: its modes and settings, and how to
 * build, inspect and switch its replicas.
 */
export interface ProtocolRecord<Settings extends object = object>
  extends BasicProtocolRecord, ProtocolInfo {
  /** The modes that this protocol implements. The first is its default. */
  readonly modes: Readonly<Record<string, ModePreset>>;
  /** `settings` is the schema of the protocol's settings. `check` validates them for the service at `path`. */
  readonly settings: v.GenericSchema<unknown, Settings>;
  readonly check: (setup: ProtocolSetup, path: string) => ValidationFailure | null;
  readonly originals: readonly UpstreamDefault[];
  readonly heartbeat: (setup: ProtocolSetup) => Micros;
  /**
   * Returns upper bounds on the number of messages per heartbeat and per request. Validation uses
   * them to reject scenarios with too much traffic. By default, a heartbeat costs one message per
   * peer, and a request costs one round trip per replica.
   */
  readonly traffic?: (setup: ProtocolSetup) => ProtocolTraffic;
  /**
   * Returns the maximum time that the replicas need to settle (converge) when there are no faults,
   * measured on their own clocks.
   */
  readonly settles: (setup: ProtocolSetup) => Micros;
  /**
   * Returns a copy of `config` with new read and write consistency levels. This function is absent
   * if the protocol has no such levels.
   */
  readonly withLevels?: (
    config: object,
    levels: Partial<Pick<ConsistencySettings, 'read' | 'write'>>,
  ) => object;
  /** True if the protocol has a set of voters that can change during a run. */
  readonly hasVoters?: true;
  /** Returns the versions that a replica passes to the next protocol at a mode switch. */
  readonly leave: (was: ReplicaView, setup: ProtocolSetup) => readonly HeldVersion[];
  /** Sets up the replicas when a run switches to this protocol. If absent, such a switch is not supported. */
  readonly enter?: (setup: ProtocolSetup, at: Micros) => Entering;
}

/**
 * Returns the ids of the replicas on `hosts`, in ascending order. `all` lists all of the service's
 * hosts.
 */
export const replicaIdsOnHosts = (all: readonly string[], hosts: readonly string[]): ReplicaId[] =>
  all.flatMap((host, replica) => (hosts.includes(host) ? [replica] : []));

export const hostIdsOf = ({ hosts }: ProtocolSetup, replicas: readonly ReplicaId[]): string[] =>
  replicas.map((id) => hosts[id]!);
