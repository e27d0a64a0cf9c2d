/**
 * Checks the five safety properties in figure 3 of the Raft paper, for a protocol that reports its
 * Raft state (role, term, log and commit index).
 *
 * The checker is given a replica's state after each of its steps, and examines only what has
 * changed. It remembers the leader of each term, the first log that held each entry, and who
 * committed each log position. A violation is reported as two observed states that cannot both
 * occur in a correct Raft.
 */
import type { Micros, ReplicaId } from '../model.ts';
import { isMajority } from '../quorum.ts';

type DeclaredEntry = Readonly<Record<'term' | 'request', number>>;

export const RAFT_PROPERTIES = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
] as const;
export type RaftProperty = (typeof RAFT_PROPERTIES)[number];

/** The things that the properties are about: an elected leader, a log entry or a commit. */
export type RaftPropertySubject = 'leader' | 'entry' | 'commit';

/** The part of a replica's Raft state that the safety checker reads. */
export interface RaftSafetyState {
  readonly role: string;
  readonly term: number;
  readonly log: readonly DeclaredEntry[];
  readonly commitIndex: number;
}

/** The state of a replica after one of its steps. */
export interface RaftStateSnapshot extends RaftSafetyState {
  readonly replica: ReplicaId;
  readonly at: Micros;
}

export interface RaftViolation {
  readonly property: RaftProperty;
  readonly at: Micros;
  /** The 1-based log index at which the property is violated. It is 0 for Election Safety. */
  readonly index: number;
  /**
   * Two states that cannot both occur in a correct Raft. For Leader Completeness, the first is the
   * replica that committed the entry, and the second is the leader that lacks it.
   */
  readonly witnesses: readonly [RaftStateSnapshot, RaftStateSnapshot];
}

const isSameEntry = (a?: DeclaredEntry, b?: DeclaredEntry): boolean =>
  a?.term === b?.term && a?.request === b?.request;

/** Returns the number of entries at the start of the two logs that are the same in both. */
export function sharedPrefixLength(
  a: readonly DeclaredEntry[],
  b: readonly DeclaredEntry[],
): number {
  let length = 0;
  while (length < a.length && isSameEntry(a[length], b[length])) length++;
  return length;
}

export class RaftSafetyChecker {
  /** The first violation of each property, in the order in which they were found. */
  violations: readonly RaftViolation[] = [];
  /**
   * True once replication has failed in one of these ways:
   * - An entry was committed although no majority ever held it.
   * - A replica lost an entry at a restart.
   * - A replica dropped an entry that did not conflict with the leader's log.
   */
  hasLostReplication = false;
  /**
   * The latest observed state of each replica. A replica that is down keeps its last state until it
   * reports a new state.
   */
  latest: (RaftStateSnapshot | undefined)[] = [];
  /** For each term, the state of its leader at the time of the election. */
  leaderOfTerm = new Map<number, RaftStateSnapshot>();
  /** For each log position and term, the first observed state whose log held such an entry. */
  private firstHolder = new Map<string, RaftStateSnapshot>();
  /**
   * For each log position, the state of the replica that committed it. If several replicas did, the
   * state with the lowest term is kept.
   */
  private committedBy: RaftStateSnapshot[] = [];

  /** For each log position and term, the replicas that have ever held that entry. */
  private holders = new Map<string, readonly ReplicaId[]>();
  private readonly replicaCount: number;

  constructor(replicaCount: number) {
    this.replicaCount = replicaCount;
  }

  clone(): RaftSafetyChecker {
    const copy = new RaftSafetyChecker(this.replicaCount);
    copy.hasLostReplication = this.hasLostReplication;
    copy.holders = new Map(this.holders);
    copy.violations = this.violations;
    copy.latest = this.latest.slice();
    copy.leaderOfTerm = new Map(this.leaderOfTerm);
    copy.firstHolder = new Map(this.firstHolder);
    copy.committedBy = this.committedBy.slice();
    return copy;
  }

  /**
   * Lists which of these have occurred in the run so far: an elected leader, a log entry and a
   * commit.
   */
  *subjects(): Generator<RaftPropertySubject> {
    if (this.leaderOfTerm.size > 0) yield 'leader';
    if (this.firstHolder.size > 0) yield 'entry';
    if (this.committedBy.length > 0) yield 'commit';
  }

  observe(replica: ReplicaId, at: Micros, view: RaftSafetyState, isRestart = false): void {
    const { role, term, log, commitIndex } = view;
    const now = { replica, at, role, term, log, commitIndex };
    const before = this.latest[replica];
    const unchanged = before ? sharedPrefixLength(before.log, log) : 0;
    this.latest[replica] = now;
    const dropped = before?.log[unchanged];
    if (dropped && (isRestart || isSameEntry(dropped, this.leaderLog(term)[unchanged])))
      this.hasLostReplication = true;
    if (role === 'leader') this.checkLeader(now, before, unchanged);
    this.checkNewEntries(now, unchanged);
    this.checkCommitted(now, Math.min(before?.commitIndex ?? 0, unchanged));
  }

  /**
   * Returns the latest known log of the leader of `term`. Only states from that term are used,
   * because the same replica's log in a later term may have changed.
   */
  private leaderLog(term: number): RaftSafetyState['log'] {
    const elected = this.leaderOfTerm.get(term);
    const latest = elected && this.latest[elected.replica];
    return (latest?.term === term ? latest : elected)?.log ?? [];
  }

  private report(
    property: RaftProperty,
    index: number,
    first: RaftStateSnapshot,
    second: RaftStateSnapshot,
  ): void {
    if (this.violations.some((violation) => violation.property === property)) return;
    const at = Math.max(first.at, second.at);
    this.violations = [...this.violations, { property, at, index, witnesses: [first, second] }];
  }

  private checkLeader(
    now: RaftStateSnapshot,
    before: RaftStateSnapshot | undefined,
    unchanged: number,
  ): void {
    if (before?.role === 'leader' && before.term === now.term) {
      if (unchanged < before.log.length)
        this.report('leader-append-only', unchanged + 1, before, now);
      return;
    }
    const first = this.leaderOfTerm.get(now.term);
    if (!first) this.leaderOfTerm.set(now.term, now);
    else if (first.replica !== now.replica) this.report('election-safety', 0, first, now);
    for (const position of this.committedBy.keys()) this.checkComplete(now, position);
  }

  private checkComplete(leader: RaftStateSnapshot, position: number): void {
    const committer = this.committedBy[position]!;
    // A committed entry must be in the log of every leader of a later term, so check only those
    // leaders. A delayed vote may still elect a leader of an earlier term, and that leader may
    // legitimately lack the entry.
    if (leader.term <= committer.term) return;
    if (!isSameEntry(leader.log[position], committer.log[position]))
      this.report('leader-completeness', position + 1, committer, leader);
  }

  private checkNewEntries(now: RaftStateSnapshot, from: number): void {
    for (let position = from; position < now.log.length; position++) {
      const key = `${position} ${now.log[position]!.term}`;
      const holders = this.holders.get(key) ?? [];
      if (!holders.includes(now.replica)) this.holders.set(key, [...holders, now.replica]);
      const first = this.firstHolder.get(key);
      if (!first) this.firstHolder.set(key, now);
      else if (sharedPrefixLength(first.log, now.log) <= position)
        this.report('log-matching', position + 1, first, now);
    }
  }

  /**
   * Checks the log positions that a replica has newly committed, starting at `from`. An entry that
   * was once committed must never change. The commit index itself may decrease, because the Raft
   * paper resets it at a restart.
   */
  private checkCommitted(now: RaftStateSnapshot, from: number): void {
    for (let position = from; position < now.commitIndex; position++) {
      const first = this.committedBy[position];
      if (first && !isSameEntry(first.log[position], now.log[position]))
        return this.report('state-machine-safety', position + 1, first, now);
      if (first && first.term <= now.term) continue;
      this.committedBy[position] = now;
      const holders = this.holders.get(`${position} ${now.log[position]!.term}`)!;
      if (!isMajority(holders.length, this.replicaCount)) this.hasLostReplication = true;
      // Check Leader Completeness: the leaders of later terms must have this entry. It is enough to
      // look at each leader's log as it was at the election, because afterwards a leader appends
      // only entries of its own term.
      for (const leader of this.leaderOfTerm.values()) this.checkComplete(leader, position);
    }
  }
}
