import type {
  Branches,
  ClientId,
  Input,
  Micros,
  OperationId,
  Out,
  ReplicaId,
  Reply,
  Request,
  StateMachine,
} from '../../model.ts';
import { cloneLog, lastIndex, termAt } from './log.ts';
import type { RaftEntry, Log } from './log.ts';
import type {
  Configuration,
  RaftMessage,
  CallNote,
  RaftNote,
  RaftRecord,
  RaftTimer,
  Round,
  Snapshot,
  RaftSession,
  MembershipRequest,
} from './messages.ts';
import type { RaftConfig } from './settings.ts';

/** The leader's view of one replica's log. For followers, 0 <= match < next. */
export interface ReplicationProgress {
  /** Highest index known to be replicated (matchIndex). */
  match: number;
  /** Next index to send (nextIndex). Runs ahead of acknowledgements while pipelining. */
  next: number;
  /** True after a rejection: the leader sends one message at a time until it finds where the logs match. */
  probing: boolean;
  /** The newest heartbeat round that this follower has acknowledged. */
  acked: Round;
  /** For a learner sent the log at intervals: the last index it may get now, and the next send time. */
  pace?: { readonly upTo: number; readonly nextAt: Micros } | undefined;
}

/** A leadership transfer in progress (transfer.ts). */
export interface Transfer extends MembershipRequest {
  readonly to: ReplicaId;
  /** The heartbeat round that the target must acknowledge first. */
  readonly round: Round;
  /** The transfer waits for the target's reply, then for the voter change, then for pending requests. */
  readonly phase: 'checking' | 'voters' | 'draining';
  /** Deadline of the current phase, after which the transfer is aborted. */
  readonly until: Micros;
}

export interface PendingRead {
  readonly request: Request;
  /** The follower that forwarded the read, or the leader itself. */
  readonly origin: ReplicaId;
  /** -1 until the leader has committed an entry of its own term. */
  readonly readIndex: number;
  readonly round: Round;
}

/** The leader's volatile state (Figure 2), plus its pending client requests. */
export interface LeaderState {
  readonly kind: 'leader';
  /** Indexed by replica. The leader's own entry tracks what its disk has synced. */
  readonly progress: ReplicationProgress[];
  round: Round;
  /** The newest heartbeat round acknowledged by a majority. */
  confirmed: Round;
  reads: PendingRead[];
  /** The last log entry as a one-element list, shared by the journal and all up-to-date followers. */
  newest: readonly RaftEntry[];
  /** When the current wait for an fsync began; null if the whole log is on disk. */
  syncingSince: Micros | null;
  /** Appended but uncommitted operations, each with the replica to reply to. */
  readonly writes: Map<OperationId, ReplicaId>;
  transfer: Transfer | null;
}

export type RaftRole =
  | { readonly kind: 'follower' }
  | { readonly kind: 'pre-candidate'; readonly votes: Set<ReplicaId> }
  | { readonly kind: 'candidate'; readonly votes: Set<ReplicaId> }
  | LeaderState;

export interface HeldRequest {
  readonly request: Request;
  readonly until: Micros;
}

export interface ForwardedRequest {
  readonly request: Request;
  readonly to: ReplicaId;
  /** For a follower read: the index to apply before serving it (dissertation 6.4). */
  readonly readIndex?: number;
  /** Set during a leadership transfer: keep waiting for the old leader's reply to this forwarded request. */
  readonly outlastsLeader?: true;
}

export interface RaftState {
  readonly self: ReplicaId;
  /** All replicas that receive entries. Non-voters follow the log as learners. */
  readonly members: readonly ReplicaId[];
  /** The latest configuration in the log, committed or not (dissertation 4.1). */
  configuration: Configuration;
  /** The configuration at the last snapshot, restored if later ones are truncated. */
  settled: Configuration;
  /** The operator's latest membership request. Not persisted. */
  wanted: MembershipRequest | null;
  /** Identifies the takeover from which this log descends; 0 if there was none (takeover.ts). */
  epoch: number;
  /** True while a delayed forced takeover waits to make this replica leader. */
  opening: boolean;
  /** When each replica that missed the latest forced takeover (`epoch`) was last sent a snapshot. */
  invitedAt: Readonly<Record<ReplicaId, Micros>>;
  /** The operations in the last snapshot. */
  compacted: Snapshot['operations'];
  /** True if the journal was empty at boot. */
  readonly fresh: boolean;
  // Persistent state (Figure 2).
  term: number;
  votedFor: ReplicaId | null;
  readonly log: Log;
  // Volatile state (Figure 2).
  commitIndex: number;
  lastApplied: number;
  role: RaftRole;
  leader: ReplicaId | null;
  /** When this replica last heard from the leader of its term. */
  heardAt: Micros;
  // The state machine's state, after applying the log up to `lastApplied`.
  machine: object;
  readonly sessions: Map<ClientId, RaftSession>;
  // Requests from this replica's own clients that are waiting for a leader.
  readonly held: Map<OperationId, HeldRequest>;
  readonly forwarded: Map<OperationId, ForwardedRequest>;
  /** The latest reachability probe, and the replicas that have replied. */
  asking: { readonly round: number; readonly at: Micros; readonly answers: Set<ReplicaId> };
}

export interface RaftTypes {
  State: RaftState;
  Config: RaftConfig;
  Record: RaftRecord;
  Timer: RaftTimer;
  Message: RaftMessage;
  Note: RaftNote | CallNote;
}

/** Hooks for Raft features that few runs need (extension.ts), so that the page can lazy-load them. */
export interface Extension {
  /** Returns the effect sink (`out`) for Raft to use while it handles `input`, possibly wrapped. */
  out(state: RaftState, input: Input<RaftTypes>, out: Out<RaftTypes>): Out<RaftTypes>;
  /** Returns true if it has processed the input, so that Raft must not. */
  handles(state: RaftState, input: Input<RaftTypes>, context: RaftContext): boolean;
  readonly branches: Branches<RaftTypes>;
  begin(state: RaftState, context: RaftContext): void;
  end(state: RaftState, context: RaftContext): void;
  /** Handles the message kinds that only the extension sends. */
  deliver(state: RaftState, context: RaftContext, from: ReplicaId, message: RaftMessage): void;
  /** Called when the log changed from index `from` on, which may change the configuration. */
  stored(state: RaftState, from: number): void;
  /** Called when a follower needs entries that the leader has compacted. */
  sendSnapshot(state: RaftState, lead: LeaderState, context: RaftContext, to: ReplicaId): void;
}

/** What every Raft handler gets besides the state. `now` is the monotonic clock. */
export interface RaftContext {
  readonly config: RaftConfig;
  readonly extension: Extension | null;
  readonly machine: StateMachine;
  readonly now: Micros;
  readonly out: Out<RaftTypes>;
}

export const FOLLOWER: RaftRole = { kind: 'follower' };

export const majority = ({ length }: readonly unknown[]): number => Math.floor(length / 2) + 1;

/**
 * Counts the reached voters against a majority of the whole configuration (§5.2). During joint consensus, reports
 * the group with the larger shortfall.
 */
export function gathered(
  { configuration }: RaftState,
  reached: (id: ReplicaId) => boolean,
): NonNullable<Reply['gathered']> {
  return configuration.groups
    .map((group) => ({
      have: group.filter(reached).length,
      of: group.length,
      need: majority(group),
    }))
    .reduce((least, each) => (each.need - each.have > least.need - least.have ? each : least));
}

export function elected(state: RaftState, votes: ReadonlySet<ReplicaId>): boolean {
  const { have, need } = gathered(state, (id) => votes.has(id));
  return have >= need;
}

/** True if a log ending at (lastLogIndex, lastLogTerm) is at least as up to date as this one (§5.4.1). */
export function isUpToDate(state: RaftState, lastLogIndex: number, lastLogTerm: number): boolean {
  const last = lastIndex(state.log);
  const lastTerm = termAt(state.log, last);
  return lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= last);
}

/** The sequence number that supersedes every membership request of which this replica knows. */
export const nextOrder = ({ configuration, wanted }: RaftState): number =>
  Math.max(configuration.order, wanted?.order ?? 0) + 1;

/** The vote to persist; always null with the injected bug `vote-not-persisted`. */
export const writtenVote = ({ votedFor }: RaftState, { bug }: RaftConfig): ReplicaId | null =>
  bug === 'vote-not-persisted' ? null : votedFor;

/** Persists currentTerm and votedFor. Later messages wait for the disk (§5.1). */
export function persistVote(state: RaftState, { config, out }: RaftContext): void {
  out.persist({ kind: 'vote', term: state.term, votedFor: writtenVote(state, config) });
}

function cloneRole(role: RaftRole): RaftRole {
  if (role.kind === 'follower') return role;
  if (role.kind !== 'leader') return { kind: role.kind, votes: new Set(role.votes) };
  return {
    ...role,
    progress: role.progress.map((progress) => ({ ...progress })),
    reads: role.reads.slice(),
    writes: new Map(role.writes),
  };
}

export function cloneState(state: RaftState, machine: StateMachine): RaftState {
  return {
    ...state,
    log: cloneLog(state.log),
    role: cloneRole(state.role),
    machine: machine.clone(state.machine),
    sessions: new Map(state.sessions),
    held: new Map(state.held),
    forwarded: new Map(state.forwarded),
    asking: { ...state.asking, answers: new Set(state.asking.answers) },
  };
}
