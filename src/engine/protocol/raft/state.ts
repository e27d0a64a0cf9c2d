import type {
  LogBranchInspector,
  ClientId,
  ReplicaInput,
  Micros,
  OperationId,
  StepEffects,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import type { StateMachine } from '../state-machine/types.ts';
import { cloneLog, lastIndex, termAt } from './log.ts';
import type { RaftEntry, RaftLog } from './log.ts';
import type {
  VoterConfiguration,
  RaftMessage,
  CallNote,
  RaftNote,
  RaftJournalRecord,
  RaftTimer,
  HeartbeatRound,
  RaftSnapshot,
  RaftSession,
  MembershipRequest,
} from './messages.ts';
import type { RaftConfig } from './settings.ts';
import { majorityThreshold } from '../../quorum.ts';

/** The leader's view of one replica's log. For followers, 0 <= match < next. */
export interface ReplicationProgress {
  /** Highest index known to be replicated (matchIndex). */
  match: number;
  /** Next index to send (nextIndex). Runs ahead of acknowledgements while pipelining. */
  next: number;
  /** True after a rejection: the leader sends one message at a time until it finds where the logs match. */
  probing: boolean;
  /** The newest heartbeat round that this follower has acknowledged. */
  acked: HeartbeatRound;
  /**
   * Set if this replica is a learner that gets the log at a slower pace, in periodic batches. The
   * current batch ends at index `upTo`, and the next is due at `nextAt`.
   */
  pace?: { readonly upTo: number; readonly nextAt: Micros } | undefined;
}

export interface LeadershipTransfer extends MembershipRequest {
  readonly to: ReplicaId;
  /** The target of the leadership transfer must acknowledge this heartbeat round before the transfer goes ahead. */
  readonly round: HeartbeatRound;
  /**
   * What the leadership transfer is waiting for:
   * - `checking`: the future leader and any new voters must catch up.
   * - `voters`: the set of voters must change.
   * - `draining`: the pending requests must finish.
   */
  readonly phase: 'checking' | 'voters' | 'draining';
  /** Deadline of the current phase, after which the transfer is aborted. */
  readonly until: Micros;
}

export interface PendingRead {
  readonly request: Request;
  /** The follower that forwarded the read, or the leader itself. */
  readonly origin: ReplicaId;
  /**
   * The commit index that must be applied before the read is served. It is -1 until the leader has committed an entry
   * of its own term.
   */
  readonly readIndex: number;
  readonly round: HeartbeatRound;
}

/** The leader's volatile state (Figure 2), plus its pending client requests. */
export interface LeaderState {
  readonly kind: 'leader';
  /**
   * Each replica's replication progress, indexed by replica id. The leader's own entry tracks how
   * much of its log is synced to disk.
   */
  readonly progress: ReplicationProgress[];
  round: HeartbeatRound;
  /** The newest heartbeat round acknowledged by a majority. */
  confirmed: HeartbeatRound;
  reads: PendingRead[];
  /** The last log entry, as a one-element array that disk writes and messages share to avoid allocations. */
  newest: readonly RaftEntry[];
  /** When the current wait for an fsync began; null if the whole log is on disk. */
  syncingSince: Micros | null;
  /** Appended but uncommitted operations, each with the replica to reply to. */
  readonly writes: Map<OperationId, ReplicaId>;
  transfer: LeadershipTransfer | null;
}

export type RaftRole =
  | { readonly kind: 'follower' }
  | { readonly kind: 'pre-candidate'; readonly votes: Set<ReplicaId> }
  | { readonly kind: 'candidate'; readonly votes: Set<ReplicaId> }
  | LeaderState;

interface HeldRequest {
  readonly request: Request;
  readonly until: Micros;
}

interface ForwardedRequest {
  readonly request: Request;
  readonly to: ReplicaId;
  /** For a follower read: the log index that must be applied before the read is served (dissertation 6.4). */
  readonly readIndex?: number;
  /**
   * Set during a leadership transfer. A forwarded request normally ends when the leader changes,
   * but this one stays pending, because the old leader will still reply.
   */
  readonly outlastsLeader?: true;
}

export interface RaftState {
  readonly self: ReplicaId;
  /** All replicas that receive entries. Non-voters follow the log as learners. */
  readonly members: readonly ReplicaId[];
  /** The latest configuration in the log, committed or not (dissertation 4.1). */
  configuration: VoterConfiguration;
  /**
   * The configuration as of the last snapshot. The replica falls back to it if all later
   * configuration entries are truncated from the log.
   */
  settled: VoterConfiguration;
  /** The operator's latest membership request. Not persisted. */
  wanted: MembershipRequest | null;
  /** Identifies the latest forced takeover in this log's history; 0 if there was none (takeover.ts). */
  epoch: number;
  /**
   * True after this replica has forced a takeover, while it waits out the takeover's `delay` before
   * becoming leader.
   */
  opening: boolean;
  /**
   * For each replica that missed the latest forced takeover, when it was last invited to rejoin by
   * being sent a snapshot.
   */
  invitedAt: Readonly<Record<ReplicaId, Micros>>;
  /** The operation ids of the log entries that the last snapshot replaced. */
  compacted: RaftSnapshot['operations'];
  rejected: RaftSnapshot['rejected'];
  /** True if the journal was empty at boot. */
  readonly fresh: boolean;
  // Persistent state (Figure 2).
  term: number;
  votedFor: ReplicaId | null;
  readonly log: RaftLog;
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
  /** This replica's latest probe of which peers it can reach, and the peers that have replied. */
  asking: { readonly round: number; readonly at: Micros; readonly answers: Set<ReplicaId> };
}

export interface RaftTypes {
  State: RaftState;
  Config: RaftConfig;
  Record: RaftJournalRecord;
  Timer: RaftTimer;
  Message: RaftMessage;
  Note: RaftNote | CallNote;
}

/** Hooks for rarely needed Raft features (extension.ts), which are lazy-loaded. */
export interface RaftExtension {
  /** Lets the extension wrap the effect sink (`out`) that Raft uses while handling `input`. */
  wrapEffects(
    state: RaftState,
    input: ReplicaInput<RaftTypes>,
    out: StepEffects<RaftTypes>,
  ): StepEffects<RaftTypes>;
  /** Returns true if the extension has handled the input, so core Raft must skip it. */
  interceptInput(state: RaftState, input: ReplicaInput<RaftTypes>, context: RaftContext): boolean;
  readonly branches: LogBranchInspector<RaftTypes>;
  beforeStep(state: RaftState, context: RaftContext): void;
  afterStep(state: RaftState, context: RaftContext): void;
  /** Handles the message kinds that only the extension sends. */
  deliver(state: RaftState, context: RaftContext, from: ReplicaId, message: RaftMessage): void;
  /** Called after the log changes at or after index `from`, since the cluster configuration may have changed. */
  onLogChanged(state: RaftState, from: number): void;
  /**
   * Called after the request at index `lastApplied` has been applied, or skipped as a duplicate.
   */
  onApplied(state: RaftState, context: RaftContext, request: Request, reply: Reply): void;
  /** Called when a follower needs entries that the leader has compacted. */
  sendSnapshot(state: RaftState, lead: LeaderState, context: RaftContext, to: ReplicaId): void;
}

/** Everything besides its state that a Raft replica needs while it handles one input. */
export interface RaftContext {
  readonly config: RaftConfig;
  readonly extension: RaftExtension | null;
  readonly machine: StateMachine;
  readonly now: Micros;
  readonly out: StepEffects<RaftTypes>;
}

export const FOLLOWER_ROLE: RaftRole = { kind: 'follower' };

export const majoritySizeOf = ({ length }: readonly unknown[]): number => majorityThreshold(length);

/**
 * Counts the voters for which `reached` returns true. The result also has the total number of
 * voters and the size of a majority (§5.2). During joint consensus there are two groups of voters,
 * and the result describes the group that is further from its majority.
 */
export function tallyVoters(
  { configuration }: RaftState,
  reached: (id: ReplicaId) => boolean,
): NonNullable<Reply['gathered']> {
  return configuration.groups
    .map((group) => ({
      have: group.filter(reached).length,
      of: group.length,
      need: majoritySizeOf(group),
    }))
    .reduce((least, count) => (count.need - count.have > least.need - least.have ? count : least));
}

export function hasMajorityOfVotes(state: RaftState, votes: ReadonlySet<ReplicaId>): boolean {
  const { have, need } = tallyVoters(state, (id) => votes.has(id));
  return have >= need;
}

/**
 * Returns true if a log that ends at (lastLogIndex, lastLogTerm) is at least as up to date as this
 * replica's log (§5.4.1).
 */
export function isCandidateLogUpToDate(
  state: RaftState,
  lastLogIndex: number,
  lastLogTerm: number,
): boolean {
  const last = lastIndex(state.log);
  const lastTerm = termAt(state.log, last);
  return lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= last);
}

/**
 * Returns the sequence number for a new membership change request. The number is higher than that
 * of any request this replica knows of.
 */
export const nextMembershipRequestNumber = ({ configuration, wanted }: RaftState): number =>
  Math.max(configuration.order, wanted?.order ?? 0) + 1;

/**
 * Returns the vote to write to disk. This is the replica's vote, unless the injected bug
 * `vote-not-persisted` is on.
 */
export const voteToPersist = ({ votedFor }: RaftState, { bug }: RaftConfig): ReplicaId | null =>
  bug === 'vote-not-persisted' ? null : votedFor;

/** Persists currentTerm and votedFor. Messages sent after this are held until the write is on disk (§5.1). */
export function persistVote(state: RaftState, { config, out }: RaftContext): void {
  out.persist({ kind: 'vote', term: state.term, votedFor: voteToPersist(state, config) });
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

export function cloneRaftState(state: RaftState, machine: StateMachine): RaftState {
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
