/** The engine's public interface: a simulation of one run. Create one with `createSimulation` (create.ts). */
import type { LeaderlessGap } from '../measure/leadership.ts';
import type { SessionStatus } from '../checker/verdict.ts';
import type { EventLogLine } from '../event-log/happenings.ts';
import type { ProtocolEventTimes } from '../event-log/moments.ts';
import type { PolicyChange } from '../event-log/policy-log.ts';
import type { FaultMark, WriteRecorder } from '../event-log/write-recorder.ts';
import type { DisplayValue } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { QueueRejections } from '../kernel/host-queue.ts';
import type { Flight, ReplicaView, RunObserver } from '../kernel/ports.ts';
import type { OfferedWork } from '../kernel/offered-work.ts';
import type { Measures } from '../measure/measures.ts';
import type { RequestSource } from '../measure/outcomes/judge.ts';
import type { KeySubset } from '../measure/subset.ts';
import type {
  Content,
  ClientId,
  Key,
  Micros,
  OperationId,
  ReplicaStatusFacts,
  Value,
} from '../model.ts';
import type { ReplicaBlocks } from '../protocol/blocks.ts';
import type { ReplicaInspection, ReadWriteAbility } from '../protocol/record.ts';
import type { InterventionWarning } from './intervention-warning.ts';
import type { ServiceCallQueries } from './flows.ts';
import type { ReplicaReadStatus } from './read-availability.ts';
import type { Intervention, MessageSelector, Mode, Run, Scenario } from '../scenario/types.ts';
import type { InterventionResolution } from '../scenario/meaning.ts';

export type * from '../measure/measures.ts';
export type { PolicyChange, ReplicaBlocks, FaultMark };
export type { ReplicaReadStatus } from './read-availability.ts';

/** Why an intervention was rejected instead of recorded. */
export type InterventionRefusal =
  | { kind: 'changes-nothing' }
  | { kind: 'in-the-past' }
  | { kind: 'unknown-entity'; what: string };

/** A timestamped protocol or kernel event that can be described to the user. */
export interface NoteRecord {
  readonly time: Micros;
  /** The replica's run-wide index, or -1 if the event concerns no replica. */
  readonly slot: number;
  readonly note: { readonly kind: string; readonly [parameter: string]: unknown };
}

/** The faults that are active now. Hosts and fibres (network connections) are identified by id. */
export interface Faults {
  /** Directed host pairs whose messages are dropped (`blocked`) or queued (`held`) on arrival. */
  readonly blocked: readonly (readonly [from: string, to: string])[];
  readonly held: readonly (readonly [from: string, to: string])[];
  readonly fibres: Readonly<Record<string, FibreFault>>;
  readonly hosts: Readonly<Record<string, HostFault>>;
  /** Maps each moved client to its current host. */
  readonly moved: Readonly<Record<string, string>>;
  /**
   * The clients that have switched hosts to avoid a cut fibre, each mapped to the host that it now
   * uses. The field is absent if no client has switched.
   */
  readonly rerouted?: Readonly<Record<string, string>>;
  /**
   * The faults that target individual messages. It is undefined until the run has such an
   * intervention.
   */
  readonly messages?: MessageFaults;
}

interface MessageFaults {
  /** Messages held by an intervention, keyed by message id. */
  readonly held: Readonly<Record<number, MessageSelector>>;
  /** Times of interventions whose target message does not exist in this run. */
  readonly inVain: readonly Micros[];
}

/**
 * The state of a fibre (network connection) that an intervention has degraded, or that is in a
 * storm (a period of added delay and loss).
 */
export interface FibreFault {
  /** Probability that a message entering the fibre is lost, excluding storm losses. */
  readonly loss: number;
  /** Extra one-way latency. */
  readonly extra: Micros;
  readonly stormUntil: Micros | null;
}

export interface HostFault {
  readonly paused: boolean;
  /** Number of messages queued until the host resumes. */
  readonly waiting: number;
  /** Offset of the host's clock from true time, in microseconds. */
  readonly clockOffset: Micros;
  /** Extra latency of each disk sync, in microseconds. */
  readonly diskExtra: Micros;
}

/** The state of request queueing: which requests are waiting, refused or being retried. */
interface Congestion {
  /** For each host, the requests that its full queue has refused. */
  readonly rejections: readonly QueueRejections[];
  /**
   * For each host, the work that arrived in the most recent second in which any arrived. Each entry
   * is the head of a linked list of earlier seconds. The data is valid only until the simulation
   * advances.
   */
  readonly offered: readonly (Readonly<OfferedWork> | null)[];
  /**
   * The requests per second that the waiting room (an admission queue in front of the service) lets
   * through. A rate of 0 means no limit.
   */
  readonly rate: number;
  readonly waiting: number;
  /** The clients that are still retrying a request whose first attempt went unanswered. */
  readonly retrying: readonly ClientId[];
  /**
   * The number of workload requests that were skipped because their client was still retrying an
   * earlier request.
   */
  readonly skipped: number;
}

export interface CloneOptions {
  /**
   * If false, the clone has no metrics, checkers, event log or record of writes, and must not be
   * asked for them. It simulates the same events, and is much faster to copy and to run.
   */
  readonly measured?: boolean;
}

export interface Simulation {
  readonly run: Run;
  /**
   * The interventions so far that did not play out as recorded. Each was applied to another host,
   * was applied at another time, or found no target. This can happen when an intervention names its
   * target by role, such as "the leader".
   */
  readonly resolution: InterventionResolution;
  /**
   * The run as it was actually played, in which each intervention has the host and time that were
   * really used. Interventions whose target has not been chosen yet are left out.
   */
  readonly played: Run;
  readonly scenario: Scenario;
  /** Time of the last event processed, or the last `runUntil` target. */
  readonly now: Micros;
  readonly events: number;
  /** Message counts so far, including client requests and replies. */
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  runUntil(t: Micros): void;
  /** Returns the time of the next event or scripted intervention, or Infinity if there is none. */
  nextAt(): Micros;
  /** Schedules an intervention for a future time. Returns null, or the reason for rejecting it. */
  intervene(intervention: Intervention): InterventionRefusal | null;
  /**
   * Schedules a recorded intervention, even if it has no effect in this mode. Throws if it is invalid or its time has
   * passed.
   */
  replay(intervention: Intervention): void;
  /** Adds an observer, which is notified of everything that happens from now on. */
  watch(observer: RunObserver): void;
  /** Returns an independent copy, which continues exactly as this simulation would. */
  clone(options?: CloneOptions): Simulation;
  /**
   * Returns this simulation's observer of the given class. On a clone, this is the clone's own copy
   * of the observer.
   */
  observer<T extends RunObserver>(kind: abstract new (...given: never[]) => T): T | undefined;
  traceHash(): string;
  /** Returns the first 32 bits of the trace hash, unsigned. Share links store this number. */
  prefixHash(): number;

  readonly history: readonly OperationRecord[];
  /** Indexed access to the history, without building an array. */
  readonly operations: Pick<History, 'length' | 'at' | 'ofClient'>;
  /** Operations invoked by interventions rather than by workloads, in invocation order. */
  readonly manualOperations: readonly OperationRecord[];
  operation(id: OperationId): OperationRecord | undefined;
  /** Protocol events reported by replicas. Empty unless the simulation was created with the `notes` option. */
  readonly notes: readonly NoteRecord[];
  /**
   * Returns the latest period in which the service had no leader. Returns undefined if the event
   * log is off, or in the small Raft-only engine that the app starts with.
   */
  leaderlessGap(service: string): LeaderlessGap | undefined;
  /** The times of protocol events and of leader changes. It is empty if the event log is off. */
  readonly moments: Pick<
    ProtocolEventTimes,
    | 'times'
    | 'led'
    | 'unsafe'
    | 'reelectedAt'
    | 'wasPromoted'
    | 'contendedAt'
    | 'preVotedAt'
    | 'lostMajority'
    | 'deposed'
    | 'doubleVote'
  >;
  /**
   * A record of which replicas have, or once had, each write. Reading this property throws if the
   * event log is off.
   */
  readonly writes: Pick<WriteRecorder, 'latestMarks' | 'covers' | 'ofService' | 'ofReplica'>;
  /** Every change that an adaptive consistency policy has made so far, oldest first. */
  readonly policyChanges: readonly PolicyChange[];
  /** The interventions so far that had no effect, or that cost a service its quorum. */
  readonly interventionWarnings: readonly InterventionWarning[];
  /** The most recent events of the bounded event log, oldest first. */
  readonly chronicle: readonly EventLogLine[];
  /**
   * Returns the run's metrics, limited to the keys in `part` if it is given. Message counts,
   * samples and convergence always cover all keys.
   */
  measures(part?: KeySubset): Measures;
  session(client: ClientId): SessionStatus;

  /** The replicas of all services, by run-wide index (`Slot`). */
  readonly replicas: readonly ReplicaView[];
  facts(slot: number): ReplicaStatusFacts | undefined;
  held(slot: number, key: Key): Value | undefined;
  /** Returns what a key holds before its first write. */
  initialContent(service: string, key: Key): Content;
  /**
   * Returns a key's content in a form for display, or null if the key holds a plain rupee balance.
   */
  show(service: string, key: Key, content: Content): DisplayValue | null;
  /**
   * Returns true if the key is a CRDT and merging `other` into `content` would change the visible
   * value.
   */
  lacks(service: string, key: Key, content: Content, other: Content): boolean;
  /**
   * Predicts how each replica would answer a read of `key` now. The result is indexed like
   * `replicas`. An entry is null if the replica would refuse. Otherwise it holds the staleness
   * bound that the reply would report, if any.
   */
  readStatuses(service: string, key: Key): readonly (ReplicaReadStatus | null)[];
  /** Returns the newest value of `key` that this replica stores as a hint for another replica. */
  hinted(slot: number, key: Key): Value | undefined;
  mode(service: string): Mode;
  /** Returns the hosts that store `key`. */
  replicaHosts(service: string, key: Key): readonly string[];
  /**
   * Returns the groups of hosts that vote on `key`, as seen by the hosts in `among`. A decision
   * needs a majority of each group.
   */
  deciders(service: string, key: Key, among: readonly string[]): readonly (readonly string[])[];
  /**
   * Predicts what the hosts in `joined` could do if they were cut off from the rest. Returns
   * whether each of them could read and write, or null for Raft.
   */
  abilities(
    service: string,
    key: Key,
    joined: readonly string[],
  ): readonly ReadWriteAbility[] | null;
  /**
   * Returns when a replica's timer was set and when it fires, in simulated time. Returns undefined
   * if the timer is not running.
   */
  timer(
    slot: number,
    name: string,
  ): { readonly setAt: Micros; readonly deadline: Micros } | undefined;
  /** Returns the replica's internal state for display, or undefined while it is down. */
  inside(slot: number): ReplicaInspection | undefined;
  /**
   * Returns the blocks of a service's running replicas, by host. The map is empty unless the
   * service runs a blockchain protocol.
   */
  blocks(service: string): ReadonlyMap<string, ReplicaBlocks>;
  /**
   * Returns the messages in flight, plus those lost within the last `recentDeaths` microseconds (at
   * most 2 s).
   */
  flights(recentDeaths: Micros): readonly Flight[];
  /** The messages that are in flight, wait for their sender's disk, or wait in their receiver's queue. */
  readonly unprocessedMessages: readonly Flight[];
  /** Number of inputs queued or in progress at each host; 0 for hosts with no service time. */
  readonly queues: readonly number[];
  readonly congestion: Congestion;
  /**
   * The data about requests that `countOutcomes` takes as its input. It is valid only until the
   * simulation advances.
   */
  readonly requests: RequestSource;
  /**
   * Returns the operation id of this request's first attempt, or undefined if the request was never
   * retried.
   */
  firstTry(id: OperationId): OperationId | undefined;
  /**
   * For each fibre, the position of its cut in thousandths of its length, or -1 if the fibre is
   * intact.
   */
  readonly cuts: readonly number[];
  /** Active faults other than cut fibres and crashes. */
  readonly faults: Faults;
  /** Calls between services, or null if no service calls another. */
  readonly flows: ServiceCallQueries | null;
}
