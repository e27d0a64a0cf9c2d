import type {
  DisplayValue,
  EventLogLine,
  Faults,
  FoundViolation,
  ReplicaInspection,
  JudgedRequest,
  Key,
  LastRequest,
  ReplicaReadStatus,
  LostWrite,
  Measures,
  Micros,
  Mode,
  OperationId,
  OperationRecord,
  Run,
  SessionStatus,
  Simulation,
  Verdict,
  ReplicationLag,
  InterventionWarning,
  FlowsSnapshot,
  PolicyChange,
  BlockTree,
  InterventionResolution,
} from '../internal.ts';
import type { StoredValueKind } from './focus.ts';
import type { DashboardFigures } from './metrics.ts';
import type { FaultEffects } from './situation.ts';
import type { StockSales } from './sold.ts';
import type { PaymentProgress, UnansweredPayment } from './payment.ts';

/** A saved alternative run, created when the user intervenes at an earlier time, undoes or changes the mode. */
export interface Branch {
  /** The branch's id. Ids start at 1 and increase in order of creation. */
  readonly id: number;
  /**
   * The number that the branch shows in the list. Storing it keeps the number stable when earlier
   * branches are removed. If the field is absent, branches are numbered by age.
   */
  readonly number?: number;
  /**
   * The user's name for the branch. If the name is null, the UI labels the branch by how it differs
   * from the displayed run.
   */
  readonly name: string | null;
  readonly run: Run;
  /** The playhead when the user left this branch. `shownUntil` is the furthest time played in it. */
  readonly leftAt: Micros;
  readonly shownUntil: Micros;
}

/**
 * One side of a partition: a set of hosts that can reach each other. If a run has only one side,
 * there is no partition.
 */
export interface PartitionSide {
  /** The side's name, such as 'south', if the scenario defines one; otherwise the names of its sites. */
  readonly name: string;
  readonly hosts: readonly string[];
  /** The side's colour: `--group-1` to `--group-5`. */
  readonly sideColour: 1 | 2 | 3 | 4 | 5;
  readonly replicaCount: number;
  readonly totalReplicas: number;
  /** The voters' host ids, as this side knows them: one list, or two during joint consensus. */
  readonly voterSets: readonly (readonly string[])[];
}

/** A side of a partition that has just been repaired, and the writes that it lost. */
interface RepairedSide extends PartitionSide {
  /**
   * How many of the writes that this side acknowledged were later lost. Only the time window of the
   * metrics is counted.
   */
  readonly lostWriteCount: number;
  /** A few of this side's lost writes, with the user's own writes first. */
  readonly exampleWrites: readonly OperationRecord[];
}

/**
 * The state of a phone (a client that the user controls), including facts that only the simulator
 * knows.
 */
export interface PhoneState {
  readonly client: string;
  readonly name: string;
  readonly key: Key;
  /**
   * The last balance that was reported to the client, at the simulated time `repliedAt`. It is null
   * if the client knows no value.
   */
  readonly balance: number | null;
  /**
   * The last value reported to the client, if it is not a plain number, such as a list or a text.
   * For a number, this field is null.
   */
  readonly displayValue: DisplayValue | null;
  readonly repliedAt: Micros | null;
  /**
   * The time up to which the client's last value was known to be current. The field is absent if
   * replies do not report their age.
   */
  readonly asOf?: Micros;
  /** The client's last operation on its key. `outcome` is null while it is in progress. */
  readonly lastOperation: OperationRecord | null;
  /**
   * The engine's verdict on `lastOperation`, once that operation has finished. Only the simulator
   * knows this, not the client.
   */
  readonly judged?: Pick<JudgedRequest, 'outcome'>;
  /** True if the client is still waiting for a reply about a key other than `key`. */
  readonly awaitsOtherKey?: true;
  /** How long the client's last known balance has been stale, in µs, or null. Only the simulator knows this. */
  readonly staleFor: Micros | null;
  readonly session: SessionStatus;
}

/** The engine's measurements, except those stored directly on `RunSummary`. */
export type Meters = Omit<
  Measures,
  | 'verdict'
  | 'violations'
  | 'lostWrites'
  | 'agree'
  | 'convergedAt'
  | 'stuckSince'
  | 'formal'
  | 'freshness'
  | 'underRule'
  | 'epoch'
  | 'periods'
  | 'seconds'
> & {
  /** For each host, the number of inputs queued or being processed. */
  readonly queueLengths: readonly number[];
};

/** Everything that the UI shows about a run, except the map's animation frames. */
export interface RunSummary extends FaultEffects, HostDetails, DashboardFigures {
  /**
   * True if the worker has not loaded the code that measures a run. The summary then describes the
   * replicas and the phones, and has no metrics or verdicts. This happens only in the opening,
   * from its start until that code has arrived.
   */
  readonly isUnmeasured?: true;
  readonly prefixHash: number;
  /** A safeguard that has acted since the latest fault, and the host on which it acted. */
  readonly safeguard?: {
    readonly id: 'preVote' | 'checkQuorum' | 'higherTerm' | 'raisedTimestamps';
    readonly host: string;
  };
  readonly traceHash: string;
  readonly operations: readonly OperationRecord[];
  readonly verdict: Verdict;
  readonly violations: readonly FoundViolation[];
  readonly lostWrites: readonly LostWrite[];
  readonly agree: boolean;
  readonly convergedAt: Micros | null;
  readonly stuckSince: Micros | null;
  /**
   * The availability over the whole run, under each of three formal definitions: total, sticky and
   * majority availability.
   */
  readonly formalAvailability: Measures['formal'];
  /** The reads of the last ten seconds, and how many of them were fresh. */
  readonly freshness: Measures['freshness'];
  /**
   * The linearizability result for the current epoch. An epoch begins when the run starts, the mode switches, or the
   * replicas converge after a heal.
   */
  readonly epoch: Measures['epoch'];
  /**
   * The amounts sold and available, for a stock counter (a CRDT). For other data types, the value
   * is null.
   */
  readonly stockSales: StockSales | null;
  /** Maps the id of each cut fibre to where it was cut, in thousandths of the fibre's length. */
  readonly cutPositions: Readonly<Record<string, number>>;
  /**
   * The start of the current period with at least one fibre cut, or null if no fibre is cut now.
   */
  readonly cutSince: Micros | null;
  /**
   * Each replica's displayed value, for non-numeric data types. For numbers this field is null,
   * because the UI reads those from the map's frame.
   */
  readonly displayValues: readonly (DisplayValue | null)[] | null;
  /**
   * What a read would return at each replica. An entry holds the age of the data in µs, rounded
   * down to whole seconds. It is null if the replica would refuse the read. The field is present
   * only if the map shows read results.
   */
  readonly readStatuses?: readonly (ReplicaReadStatus | null)[];
  /**
   * Each host's role and replication lag. This is set only if the service has non-voting replicas
   * or had a forced failover.
   */
  readonly replication?: Readonly<Record<string, ReplicationRole>>;
  /** The hosts that hold a replica of the displayed key. */
  readonly replicaHosts: readonly string[];
  readonly groups: readonly PartitionSide[];
  /**
   * The cut fibres and the sides of the latest partition. This is set only for a short time after
   * the partition is repaired.
   */
  readonly recentRepair?: {
    readonly cut: readonly string[];
    readonly sides: readonly RepairedSide[];
  };
  /**
   * The latest changes made by adaptive policies. This is set only if the displayed service has a
   * policy, even if the policy is disabled.
   */
  readonly policyChanges?: readonly PolicyChange[];
  /**
   * The number of interventions that had no effect or went wrong, and one warning to show. A
   * warning about a lost quorum takes priority. Otherwise the latest warning is used.
   */
  readonly interventionWarnings?: { readonly count: number; readonly warning: InterventionWarning };
  /**
   * The number of requests that were skipped because their client was busy, and the client and time
   * of the first such request.
   */
  readonly skippedRequests?: {
    readonly count: number;
    readonly client: string;
    readonly at: Micros;
  };
  readonly congestion?: Omit<Simulation['congestion'], 'rejections' | 'offered'> & {
    /** Hosts whose full queues rejected requests. `isRecent` is true if one was rejected in the last second. */
    readonly queueRejections: readonly {
      readonly host: string;
      readonly count: number;
      readonly isRecent: boolean;
    }[];
  };
  /** The current mode if it was switched mid-run, otherwise null. */
  readonly switchedMode: Mode | null;
  readonly phones: readonly PhoneState[];
  /**
   * The request that each client completed last, by the client's index. The field is absent until
   * the worker first replies.
   */
  readonly lastRequests?: readonly (LastRequest | null)[];
  /** Active faults other than cuts and crashes. */
  readonly faults: Faults;
  /**
   * The state of the flows, which are requests handled in stages that call other services. This is
   * set only if the displayed service runs or takes part in flows.
   */
  readonly flows?: FlowsSnapshot;
  readonly blockTree?: BlockTree;
  readonly leader: string | null;
  /**
   * The hosts and times at which the interventions actually took effect. The field is absent as
   * long as every intervention took effect exactly as recorded.
   */
  readonly resolution?: InterventionResolution;
  /**
   * The host that a fault targets, if the current replica layout has no such host. Only faults in
   * the metrics' time window are considered.
   */
  readonly absentTarget?: string;
  /** The user's latest request, if it is a payment from the wallet on display. */
  readonly payment?: PaymentProgress;
  /**
   * What really happened to the user's latest payment, if that payment got no reply. The field is
   * absent once the user has made another request.
   */
  readonly unansweredPayment?: UnansweredPayment;
  readonly meters: Meters;
}

/**
 * A replica's role. `primaryCount` exceeds 1 in a split brain. `lag` is null if the follower has no live primary to
 * follow.
 */
export type ReplicationRole =
  | { readonly role: 'down' }
  | { readonly role: 'primary'; readonly primaryCount: number }
  | { readonly role: 'follower'; readonly lag: ReplicationLag | null };

/**
 * The event log up to the playhead, oldest line first. The worker sends it only while its panel is
 * open.
 */
export interface EventLog {
  /** The serial number of the oldest retained line. Earlier lines were discarded. */
  readonly firstSerial: number;
  readonly lines: readonly EventLogLine[];
}

export interface InspectedReplica {
  readonly service: string;
  readonly host: string;
  readonly up: boolean;
  /** The number of journal records that have been synced to disk. */
  readonly syncedRecords: number;
  /**
   * The replica's in-memory state. It is null while the replica is down, when only its journal
   * remains.
   */
  readonly inspection: ReplicaInspection | null;
}

/** The state of all replicas at one time. The worker sends it only while the inspector is open. */
export interface ServiceInspection {
  readonly time: Micros;
  readonly replicas: readonly InspectedReplica[];
  /** The operations that the log entries, versions and hints refer to. */
  readonly operations: ReadonlyMap<OperationId, OperationRecord>;
}

/** The map label of a host that coordinates transactions or runs a service other than the displayed one. */
export interface ServiceSign {
  readonly serviceId: string;
  readonly key: Key;
  /** The kind of value shown. With `unfinished`, the value is the number of transactions in progress. */
  readonly valueKind: StoredValueKind | 'unfinished';
  /** The value to show, or null while the host is down. */
  readonly value: number | null;
}

/** Extra details that the map shows for each host. */
export interface HostDetails {
  readonly serviceSigns?: Readonly<Record<string, ServiceSign>>;
  /** Each host's contribution to a counter-like value: the sum of the acknowledged writes sent to that host. */
  readonly contributions?: Readonly<Record<string, number>>;
  /**
   * The sum of the acknowledged writes that each host's counter lacks. Hosts that are less than 1 s
   * behind are omitted.
   */
  readonly missingAmountByHost?: Readonly<Record<string, number>>;
  /** For each host, the keys whose value on that host is negative. */
  readonly belowZero?: Readonly<Record<string, readonly Key[]>>;
}
