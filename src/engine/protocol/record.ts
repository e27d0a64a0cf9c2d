/**
 * Defines `ProtocolRecord`, the interface between a protocol and the engine. No other code branches on a protocol's
 * name, and a protocol sees only its own service's settings.
 */
import type * as v from 'valibot';
import type { KindOf } from '../datatypes/record.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import type { ConsistencyLevelName } from '../validation/level.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Successor } from '../kernel/spec.ts';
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

export interface Levels {
  readonly read: ConsistencyLevelName | number;
  readonly write: ConsistencyLevelName | number;
  readonly quorum: 'strict' | 'sloppy';
  readonly readRepair: 'off' | 'async' | 'blocking';
}

/** The protocol and consistency levels that a mode selects. Modes are listed in modes.ts. */
export interface ModePreset extends Levels, Pick<ProtocolInfo, 'agreesBy'> {
  readonly protocol: string;
  /**
   * Where the mode's quorum sizes come from: it has none (`none`), they are preset (`fixed`), or the user sets them
   * (`chosen`). Sizes that the user sets do not carry over to other modes.
   */
  readonly numbers: 'none' | 'fixed' | 'chosen';
  /** Set if the user wrote the protocol, so that nothing is known about its quorums or what it will answer. */
  readonly isUserCode?: true;
  /** Defaults for the protocol's own settings, such as `{ reads: 'local' }` for Raft. */
  readonly settings?: object;
}

/** The service configuration that a protocol needs to build its replicas. */
export interface ProtocolSetup<Settings extends object = object> extends Levels {
  /** The host id of each replica, so that settings can refer to hosts. */
  readonly hosts: readonly string[];
  readonly initial: Readonly<Record<Key, number>>;
  readonly kindOf: KindOf;
  readonly settings: Settings;
  /** The region of each replica's site; '' is the default region. */
  regions(): readonly string[];
  /** The replicas whose hosts receive client requests. */
  asked(): readonly ReplicaId[];
  /** How long a client waits for a reply; Infinity if the caller is not a scenario client. */
  readonly deadlineOf: (client: ClientId) => Micros;
  /** A random number in [0, 1), always the same for a given run, service and `what`. Returns 0 outside a run. */
  draw(what: string): number;
}

export interface BuiltProtocol {
  readonly protocol: Protocol<ProtocolTypes>;
  readonly configs: readonly object[];
  /** How long an acknowledged write may stay unsynced; 0 if it is synced first. */
  readonly syncInterval: Micros;
}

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

export interface UpstreamDefault {
  readonly id: string;
  /** The modes in which the simulator's default differs from the real system's. */
  readonly modes: readonly string[];
  /** The real system whose default setting this is, such as etcd or Cassandra. */
  readonly whose: string;
  /**
   * Which modes gain an advantage from this difference between the simulator and the real system: those listed in
   * `modes` (`this`), all other modes (`others`), or none.
   */
  readonly flatters: 'this' | 'others' | 'nobody';
  /** The settings that reproduce the real system's default. Null if none can; the default is then only documented. */
  readonly sets: UpstreamFields | ((setup: ProtocolSetup) => UpstreamFields) | null;
}

/** Settings that reproduce the real system's defaults. `own` holds those that are specific to the protocol. */
export interface UpstreamFields extends Partial<Pick<Levels, 'read' | 'write'>> {
  readonly own?: object;
}

/** A leader's pending calls to another service, and the state of its circuit breaker for that service. */
export interface AwaitedCalls {
  /** Unanswered calls, each with the time of its next retry. */
  readonly calls: readonly { readonly call: OperationId; readonly nextAt: Micros }[];
  readonly breaker: 'closed' | 'open' | 'half-open';
}

/** The part of a `ProtocolRecord` needed to run a service that never switches mode. */
export interface RunningRecord {
  readonly name: string;
  readonly build: (setup: ProtocolSetup) => BuiltProtocol;
  readonly inside: (state: object) => ReplicaInspection;
  readonly blocks?: (state: object) => ReplicaBlocks;
  /** The replicas that store this key. */
  readonly owners: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /** This key's voters in the initial configuration. Used when no replica is up to report the current voters. */
  readonly deciders: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /**
   * For each replica in `joined`, whether it can read and write `key` if only those replicas are reachable. If absent,
   * reads and writes need a majority.
   */
  readonly abilities?: (
    setup: ProtocolSetup,
    key: Key,
    joined: readonly ReplicaId[],
  ) => readonly ReadWriteAbility[];
  /** Upper bound on this replica's staleness. Null if it is too stale to serve; undefined if not tracked. */
  readonly age?: (setup: ProtocolSetup, state: object, steady: Micros) => Micros | null | undefined;
  /** For log-based protocols: true if replicas serve reads locally, which can return stale data. */
  readonly readsAlone?: (setup: ProtocolSetup) => boolean;
  /** This replica's pending calls to `service`. Only a leader makes calls, so this is null for the others. */
  readonly awaited?: (state: object, service: string, steady: Micros) => AwaitedCalls | null;
  /** The maximum clock drift, in µs per second, that the guarantees tolerate. Absent if clocks do not matter. */
  readonly driftBound?: (setup: ProtocolSetup) => number;
}

/** Builds the replicas of a service that switches to this protocol during a run. */
interface Entering {
  /** The new setup for a replica that already runs this protocol and so keeps its state. Null if nothing changes. */
  readonly again: Successor | null;
  /** Builds the setup for a replica that switches from another protocol. `versions` is the replica's data. */
  readonly from: (replica: ReplicaId, versions: readonly HeldVersion[]) => Successor;
}

interface ProtocolTraffic {
  readonly perHeartbeat: number;
  readonly perRequest: number;
}

export interface ProtocolRecord<Settings extends object = object>
  extends RunningRecord, ProtocolInfo {
  /** The modes that this protocol implements. The first is its default. */
  readonly modes: Readonly<Record<string, ModePreset>>;
  /** `settings` is the schema of the protocol's settings. `check` validates them for the service at `path`. */
  readonly settings: v.GenericSchema<unknown, Settings>;
  readonly check: (setup: ProtocolSetup, path: string) => ValidationFailure | null;
  readonly originals: readonly UpstreamDefault[];
  readonly heartbeat: (setup: ProtocolSetup) => Micros;
  /**
   * Upper bounds on the number of messages per heartbeat and per request, used to reject overly busy scenarios. The
   * defaults are one message per peer for a heartbeat, and one round trip per replica for a request.
   */
  readonly traffic?: (setup: ProtocolSetup) => ProtocolTraffic;
  /** Maximum time that the replicas need to converge without faults, measured on their own clocks. */
  readonly settles: (setup: ProtocolSetup) => Micros;
  /** Returns `config` with new read and write consistency levels. Absent if the protocol has none. */
  readonly withLevels?: (config: object, levels: Partial<Pick<Levels, 'read' | 'write'>>) => object;
  /** True if the protocol has a set of voters that can change during a run. */
  readonly hasVoters?: true;
  /** The versions that a replica hands to the next protocol at a mode switch. */
  readonly leave: (was: ReplicaView, setup: ProtocolSetup) => readonly HeldVersion[];
  /** Sets up the replicas when a run switches to this protocol. If absent, such a switch is not supported. */
  readonly enter?: (setup: ProtocolSetup, at: Micros) => Entering;
}

/** The ids of the replicas on `hosts`, in ascending order. `all` lists the service's hosts. */
export const replicasOn = (all: readonly string[], hosts: readonly string[]): ReplicaId[] =>
  all.flatMap((host, replica) => (hosts.includes(host) ? [replica] : []));

export const hostIdsOf = ({ hosts }: ProtocolSetup, replicas: readonly ReplicaId[]): string[] =>
  replicas.map((id) => hosts[id]!);
