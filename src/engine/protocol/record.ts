/**
 * `ProtocolRecord`, the interface between a protocol and the rest of the engine. Code outside a protocol's folder
 * never checks its name or mode. A record receives a resolved service, never a scenario.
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

/** Consistency levels and related options of a mode. A protocol may ignore them. */
export interface Levels {
  readonly read: ConsistencyLevelName | number;
  readonly write: ConsistencyLevelName | number;
  readonly quorum: 'strict' | 'sloppy';
  readonly readRepair: 'off' | 'async' | 'blocking';
}

/** The protocol and levels that a mode selects. Modes are listed in modes.ts. */
export interface ModePreset extends Levels, Pick<ProtocolInfo, 'agreesBy'> {
  readonly protocol: string;
  /**
   * Whether the mode has quorum sizes: `none`, `fixed` by the mode, or `chosen` by the user. Chosen sizes apply to
   * this mode only.
   */
  readonly numbers: 'none' | 'fixed' | 'chosen';
}

/** A resolved service, from which a protocol builds its replicas. */
export interface ProtocolSetup<Settings extends object = object> extends Levels {
  /** Host ids by replica, so that settings can refer to hosts. */
  readonly hosts: readonly string[];
  /** The service's keys and their initial values. */
  readonly initial: Readonly<Record<Key, number>>;
  readonly kindOf: KindOf;
  /** The scenario's settings for this protocol. */
  readonly settings: Settings;
  /** The region of each replica's site; '' is the default region. */
  regions(): readonly string[];
  /** The replicas on hosts that clients send requests to. */
  asked(): readonly ReplicaId[];
  /** How long a client waits for a reply; Infinity if the caller is not a scenario client. */
  readonly deadlineOf: (client: ClientId) => Micros;
  /** A random number in [0, 1), fixed per run, service and purpose. 0 outside a run. */
  draw(what: string): number;
}

export interface BuiltProtocol {
  readonly protocol: Protocol<ProtocolTypes>;
  /** Each replica's configuration. */
  readonly configs: readonly object[];
  /** How long an acknowledged write may stay unsynced; 0 if it is synced first. */
  readonly syncInterval: Micros;
}

/** Whether a replica can serve reads and writes. An update needs both. */
export interface ReadWriteAbility {
  readonly read: boolean;
  readonly write: boolean;
}

/** The inspector's view of a replica, as plain data of bounded size. */
export interface ReplicaInspection {
  readonly protocol: string;
  /** Ids of the operations that this view mentions. */
  readonly operations: readonly OperationId[];
}

/** A default in which this simulator differs from the real system that it models. */
export interface UpstreamDefault {
  readonly id: string;
  /** The modes that the difference affects. */
  readonly modes: readonly string[];
  /** The real system, such as etcd or Cassandra. */
  readonly whose: string;
  /** Which modes the simulator's default favours: these modes, the others, or none. */
  readonly flatters: 'this' | 'others' | 'nobody';
  /** The settings that reproduce the real default. Null if no setting can, so it is only documented. */
  readonly sets: UpstreamFields | ((setup: ProtocolSetup) => UpstreamFields) | null;
}

/** Service settings to apply. `own` holds the protocol-specific ones. */
export interface UpstreamFields extends Partial<Pick<Levels, 'read' | 'write'>> {
  readonly own?: object;
}

/** A leader's pending calls to another service, and that service's breaker state. */
export interface AwaitedCalls {
  /** Unanswered calls, each with the time of its next retry. */
  readonly calls: readonly { readonly call: OperationId; readonly nextAt: Micros }[];
  readonly breaker: 'closed' | 'open' | 'half-open';
}

/** The part of a protocol record needed to run a service without a mode switch. */
export interface RunningRecord {
  readonly name: string;
  readonly build: (setup: ProtocolSetup) => BuiltProtocol;
  readonly inside: (state: object) => ReplicaInspection;
  /** The replicas that store this key. */
  readonly keepers: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /** The replicas that count towards a majority for this key. Used when none is up to report it. */
  readonly deciders: (setup: ProtocolSetup, key: Key) => readonly ReplicaId[];
  /** What each of `joined` could serve if it reached only the others. If absent, only a majority can serve. */
  readonly powers?: (
    setup: ProtocolSetup,
    key: Key,
    joined: readonly ReplicaId[],
  ) => readonly ReadWriteAbility[];
  /**
   * The staleness bound that this replica would state at monotonic time `steady`. Null if it would refuse as too
   * stale; undefined if replies state no bound.
   */
  readonly age?: (setup: ProtocolSetup, state: object, steady: Micros) => Micros | null | undefined;
  /** For log-based protocols: true if replicas serve reads locally, so they may be stale. */
  readonly readsAlone?: (setup: ProtocolSetup) => boolean;
  /** This replica's pending calls to `service` at monotonic time `steady`; null if it is not the caller. */
  readonly awaited?: (state: object, service: string, steady: Micros) => AwaitedCalls | null;
  /** The clock drift, in µs per second, up to which guarantees hold. Absent if none depends on clocks. */
  readonly driftBound?: (setup: ProtocolSetup) => number;
}

/** Builds the replicas of a service that switches to this protocol during a run. */
export interface Entering {
  /** For a replica already running this protocol, which keeps its state. Null keeps its configuration too. */
  readonly again: Successor | null;
  /** For a replica that comes from another protocol with these versions. */
  readonly from: (replica: ReplicaId, versions: readonly HeldVersion[]) => Successor;
}

export interface ProtocolRecord<Settings extends object = object>
  extends RunningRecord, ProtocolInfo {
  /** The modes that this protocol implements. The first is its default. */
  readonly modes: Readonly<Record<string, ModePreset>>;
  /** Schema of the protocol's scenario settings. `check` validates them against the service at `path`. */
  readonly settings: v.GenericSchema<unknown, Settings>;
  readonly check: (setup: ProtocolSetup, path: string) => ValidationFailure | null;
  readonly originals: readonly UpstreamDefault[];
  /** By name in scenario/revisions.ts: whether that engine change affects this service. */
  readonly corrected?: Readonly<
    Record<string, (setup: ProtocolSetup, duration: Micros) => boolean>
  >;
  /** The heartbeat interval between replicas. */
  readonly heartbeat: (setup: ProtocolSetup) => Micros;
  /** Fault-free time, by the replicas' clocks, after which replicas that still differ will never converge. */
  readonly settles: (setup: ProtocolSetup) => Micros;
  /** The versions that a replica hands to the next protocol at a mode switch. */
  readonly leave: (was: ReplicaView, setup: ProtocolSetup) => readonly HeldVersion[];
  readonly enter: (setup: ProtocolSetup, at: Micros) => Entering;
}

/** The ids of the replicas on `hosts`, in ascending order. `all` lists the service's hosts. */
export const replicasOn = (all: readonly string[], hosts: readonly string[]): ReplicaId[] =>
  all.flatMap((host, replica) => (hosts.includes(host) ? [replica] : []));
