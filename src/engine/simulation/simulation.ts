/** The engine's public interface: a simulation of one run. Create one with `createSimulation` (create.ts). */
import type { LeaderlessGap } from '../measure/leadership.ts';
import type { SessionStatus } from '../checker/verdict.ts';
import type { LogEvent } from '../event-log/happenings.ts';
import type { Moments } from '../event-log/moments.ts';
import type { PolicyChange } from '../event-log/policy-log.ts';
import type { WriteMark, WriteRecorder } from '../event-log/write-recorder.ts';
import type { DisplayValue } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { Rejections } from '../kernel/host-queue.ts';
import type { Flight, ReplicaView, RunObserver } from '../kernel/ports.ts';
import type { OfferedWork } from '../kernel/offered-work.ts';
import type { Measures } from '../measure/measures.ts';
import type { RequestSource } from '../measure/outcomes/judge.ts';
import type { KeySubset } from '../measure/subset.ts';
import type { Content, ClientId, Key, Micros, OperationId, ReplicaFacts, Value } from '../model.ts';
import type { ReplicaBlocks } from '../protocol/blocks.ts';
import type { ReplicaInspection, ReadWriteAbility } from '../protocol/record.ts';
import type { InterventionWarning } from './intervention-warning.ts';
import type { Flows } from './flows.ts';
import type { ReplicaReadStatus } from './read-availability.ts';
import type { Intervention, MessageName, Mode, Run, Scenario } from '../scenario/types.ts';
import type { Resolution } from '../scenario/meaning.ts';

export type * from '../measure/measures.ts';
export type { PolicyChange, ReplicaBlocks, WriteMark };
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

/** The faults that are active now, by link and host id. */
export interface Faults {
  /** Directed host pairs whose messages are dropped (`blocked`) or queued (`held`) on arrival. */
  readonly blocked: readonly (readonly [from: string, to: string])[];
  readonly held: readonly (readonly [from: string, to: string])[];
  readonly fibres: Readonly<Record<string, FibreFault>>;
  readonly hosts: Readonly<Record<string, HostFault>>;
  /** Maps each moved client to its current host. */
  readonly moved: Readonly<Record<string, string>>;
  /** Maps each client that has routed around a cut to the host that it asks now. Absent if there is none. */
  readonly rerouted?: Readonly<Record<string, string>>;
  /** The faults that target individual messages. Undefined until the first such intervention. */
  readonly messages?: MessageFaults;
}

interface MessageFaults {
  /** Messages held by an intervention, keyed by message id. */
  readonly held: Readonly<Record<number, MessageName>>;
  /** Times of interventions whose target message does not exist in this run. */
  readonly inVain: readonly Micros[];
}

/** State of a link that an intervention has degraded, or that is in a storm (a period of added delay and loss). */
export interface FibreFault {
  /** Probability that a message entering the link is lost, excluding storm losses. */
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
  readonly rejections: readonly Rejections[];
  /** For each host, the latest second in which it was asked for work. Valid until the simulation advances. */
  readonly offered: readonly (Readonly<OfferedWork> | null)[];
  /** Requests per second that the waiting room lets through; 0 means no limit. */
  readonly rate: number;
  readonly waiting: number;
  /** The clients that are still retrying a request whose first attempt went unanswered. */
  readonly retrying: readonly ClientId[];
  /** Number of workload requests skipped because their client was still retrying an earlier one. */
  readonly skipped: number;
}

export interface Simulation {
  readonly run: Run;
  /** Whom and when the interventions with a meaning have hit so far, where that is not as they are listed. */
  readonly resolution: Resolution;
  /** The run with the machines and the times that its interventions hit. It lacks those that are not resolved yet. */
  readonly played: Run;
  readonly scenario: Scenario;
  /** Time of the last event processed, or the last `runUntil` target. */
  readonly now: Micros;
  readonly events: number;
  /** Message counts so far, including client requests and replies. */
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  runUntil(t: Micros): void;
  /** Time of the next event or scripted intervention, or Infinity if there is none. */
  nextAt(): Micros;
  /** Schedules an intervention for a future time. Returns null, or the reason for rejecting it. */
  intervene(intervention: Intervention): InterventionRefusal | null;
  /**
   * Schedules a recorded intervention, even if it has no effect in this mode. Throws if it is invalid or its time has
   * passed.
   */
  replay(intervention: Intervention): void;
  /** Adds an observer of all that happens from now on. */
  watch(observer: RunObserver): void;
  clone(): Simulation;
  /** This simulation's own observer of a class: in a clone, the copy. */
  observer<T extends RunObserver>(kind: abstract new (...given: never[]) => T): T | undefined;
  traceHash(): string;
  /** The first 32 bits of the trace hash, unsigned. Stored in share links. */
  prefixHash(): number;

  readonly history: readonly OperationRecord[];
  /** Indexed access to the history, without building an array. */
  readonly operations: Pick<History, 'length' | 'at' | 'ofClient'>;
  /** Operations invoked by interventions rather than by workloads, in invocation order. */
  readonly manualOperations: readonly OperationRecord[];
  operation(id: OperationId): OperationRecord | undefined;
  /** Protocol events reported by replicas. Empty unless the simulation was created with the `notes` option. */
  readonly notes: readonly NoteRecord[];
  /** The latest time without a leader. Undefined if the event log is off, and in the small engine of the first load. */
  leaderlessGap(service: string): LeaderlessGap | undefined;
  /** Times of protocol events and of leader changes. Empty if the event log is off. */
  readonly moments: Pick<
    Moments,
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
  /** Which replica has, or once had, each write. Throws if the event log is off. */
  readonly writes: Pick<WriteRecorder, 'latestMarks' | 'covers' | 'ofService' | 'ofReplica'>;
  /** Every change that an adaptive consistency policy has made so far, oldest first. */
  readonly policyChanges: readonly PolicyChange[];
  /** The interventions so far that had no effect, or that cost a service its quorum. */
  readonly interventionWarnings: readonly InterventionWarning[];
  /** The most recent events of the bounded event log, oldest first. */
  readonly chronicle: readonly LogEvent[];
  /**
   * The run's metrics, limited to the keys in `part` if given. Message counts, samples and convergence always cover all
   * keys.
   */
  measures(part?: KeySubset): Measures;
  session(client: ClientId): SessionStatus;

  /** The replicas of all services, by run-wide index (`Slot`). */
  readonly replicas: readonly ReplicaView[];
  facts(slot: number): ReplicaFacts | undefined;
  held(slot: number, key: Key): Value | undefined;
  /** What a key holds before its first write. */
  initialContent(service: string, key: Key): Content;
  /** Display form of a key's content, or null if the key holds a plain rupee balance. */
  show(service: string, key: Key, content: Content): DisplayValue | null;
  /** For a mergeable key: true if merging `other` into `content` would change the visible value. */
  lacks(service: string, key: Key, content: Content, other: Content): boolean;
  /**
   * How each replica would answer a read of `key` now, including any staleness bound, or null if it would refuse.
   * Indexed like `replicas`.
   */
  readStatuses(service: string, key: Key): readonly (ReplicaReadStatus | null)[];
  /** The newest value that this replica stores as a hint for another replica. */
  hinted(slot: number, key: Key): Value | undefined;
  /**
   * True if built with the full engine rather than the Raft-only one. Only the full engine can switch a service's mode.
   */
  readonly whole: boolean;
  mode(service: string): Mode;
  /** The hosts that store `key`. */
  replicaHosts(service: string, key: Key): readonly string[];
  /** The sets of hosts that vote on `key`, as seen by the hosts in `among`. Each set must reach a majority. */
  deciders(service: string, key: Key, among: readonly string[]): readonly (readonly string[])[];
  /** Whether each host in `joined` could read and write if that group were cut off from the rest. Null for Raft. */
  abilities(
    service: string,
    key: Key,
    joined: readonly string[],
  ): readonly ReadWriteAbility[] | null;
  /** When the replica's timer was set and when it fires, in simulated time. Undefined unless it is running. */
  timer(
    slot: number,
    name: string,
  ): { readonly setAt: Micros; readonly deadline: Micros } | undefined;
  /** The replica's internal state for display, or undefined while it is down. */
  inside(slot: number): ReplicaInspection | undefined;
  /** The blocks of a service's running replicas, by host. Empty unless it runs a blockchain protocol. */
  blocks(service: string): ReadonlyMap<string, ReplicaBlocks>;
  /** Messages in flight, plus those lost within the last `recentDeaths` (at most 2 s). */
  flights(recentDeaths: Micros): readonly Flight[];
  /** Number of inputs queued or in progress at each host; 0 for hosts with no service time. */
  readonly queues: readonly number[];
  readonly congestion: Congestion;
  /** What `countOutcomes` reads. Valid until the simulation advances. */
  readonly requests: RequestSource;
  /** The operation id of this request's first attempt; undefined if the request was never retried. */
  firstTry(id: OperationId): OperationId | undefined;
  /** By link: the position of its cut, in thousandths of its length, or -1 if it is intact. */
  readonly cuts: readonly number[];
  /** Active faults other than link cuts and crashes. */
  readonly faults: Faults;
  /** Calls between services, or null if no service calls another. */
  readonly flows: Flows | null;
}
