/** The five safety properties in figure 3 of the Raft paper, for a protocol that declares its state. */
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

/** What the properties speak of. */
export type RaftSubject = 'leader' | 'entry' | 'commit';

export interface RaftView {
  readonly role: string;
  readonly term: number;
  readonly log: readonly DeclaredEntry[];
  readonly commitIndex: number;
}

/** A replica, as it was after one of its steps. */
export interface Witness extends RaftView {
  readonly replica: ReplicaId;
  readonly at: Micros;
}

export interface RaftViolation {
  readonly property: RaftProperty;
  readonly at: Micros;
  /** The log index at fault, from 1. It is 0 for Election Safety. */
  readonly index: number;
  /** The two states that cannot both occur. For Leader Completeness, the first has committed and the second leads. */
  readonly witnesses: readonly [Witness, Witness];
}

const isSameEntry = (a?: DeclaredEntry, b?: DeclaredEntry): boolean =>
  a?.term === b?.term && a?.request === b?.request;

/** The number of entries with which both logs begin. */
export function commonLength(a: readonly DeclaredEntry[], b: readonly DeclaredEntry[]): number {
  let length = 0;
  while (length < a.length && isSameEntry(a[length], b[length])) length++;
  return length;
}

export class RaftSafety {
  /** The first violation of each property, in the order found. */
  violations: readonly RaftViolation[] = [];
  /** True once an entry was committed that no majority ever held, or was dropped at a restart or without a conflict. */
  hasLostReplication = false;
  /** By replica. A replica that is down keeps its last state, and its next one replaces it. */
  latest: (Witness | undefined)[] = [];
  /** Each leader at its election. */
  leaderOfTerm = new Map<number, Witness>();
  /** The first log to hold an entry of each index and term. */
  private firstHolder = new Map<string, Witness>();
  /** By log position: of the replicas that have committed it, the one that did so in the lowest term. */
  private committedBy: Witness[] = [];

  /** By index and term: the replicas that have ever held the entry. */
  private holders = new Map<string, readonly ReplicaId[]>();
  private readonly replicaCount: number;

  constructor(replicaCount: number) {
    this.replicaCount = replicaCount;
  }

  clone(): RaftSafety {
    const copy = new RaftSafety(this.replicaCount);
    copy.hasLostReplication = this.hasLostReplication;
    copy.holders = new Map(this.holders);
    copy.violations = this.violations;
    copy.latest = this.latest.slice();
    copy.leaderOfTerm = new Map(this.leaderOfTerm);
    copy.firstHolder = new Map(this.firstHolder);
    copy.committedBy = this.committedBy.slice();
    return copy;
  }

  /** Those that have occurred in this run. */
  *subjects(): Generator<RaftSubject> {
    if (this.leaderOfTerm.size > 0) yield 'leader';
    if (this.firstHolder.size > 0) yield 'entry';
    if (this.committedBy.length > 0) yield 'commit';
  }

  observe(replica: ReplicaId, at: Micros, view: RaftView, isRestart = false): void {
    const { role, term, log, commitIndex } = view;
    const now = { replica, at, role, term, log, commitIndex };
    const before = this.latest[replica];
    const unchanged = before ? commonLength(before.log, log) : 0;
    this.latest[replica] = now;
    const dropped = before?.log[unchanged];
    if (dropped && (isRestart || isSameEntry(dropped, this.leaderLog(term)[unchanged])))
      this.hasLostReplication = true;
    if (role === 'leader') this.checkLeader(now, before, unchanged);
    this.checkNewEntries(now, unchanged);
    this.checkCommitted(now, Math.min(before?.commitIndex ?? 0, unchanged));
  }

  /** As far as it is known: a leader's log in a later term says nothing about this one. */
  private leaderLog(term: number): RaftView['log'] {
    const elected = this.leaderOfTerm.get(term);
    const latest = elected && this.latest[elected.replica];
    return (latest?.term === term ? latest : elected)?.log ?? [];
  }

  private report(property: RaftProperty, index: number, first: Witness, second: Witness): void {
    if (this.violations.some((violation) => violation.property === property)) return;
    const at = Math.max(first.at, second.at);
    this.violations = [...this.violations, { property, at, index, witnesses: [first, second] }];
  }

  private checkLeader(now: Witness, before: Witness | undefined, unchanged: number): void {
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

  private checkComplete(leader: Witness, position: number): void {
    const committer = this.committedBy[position]!;
    // A delayed vote may rightly elect a leader of an earlier term, which never learns of the entry.
    if (leader.term <= committer.term) return;
    if (!isSameEntry(leader.log[position], committer.log[position]))
      this.report('leader-completeness', position + 1, committer, leader);
  }

  private checkNewEntries(now: Witness, from: number): void {
    for (let position = from; position < now.log.length; position++) {
      const key = `${position} ${now.log[position]!.term}`;
      const holders = this.holders.get(key) ?? [];
      if (!holders.includes(now.replica)) this.holders.set(key, [...holders, now.replica]);
      const first = this.firstHolder.get(key);
      if (!first) this.firstHolder.set(key, now);
      else if (commonLength(first.log, now.log) <= position)
        this.report('log-matching', position + 1, first, now);
    }
  }

  /** A commit index may fall, as it does in the paper after a restart. What was committed stays so. */
  private checkCommitted(now: Witness, from: number): void {
    for (let position = from; position < now.commitIndex; position++) {
      const first = this.committedBy[position];
      if (first && !isSameEntry(first.log[position], now.log[position]))
        return this.report('state-machine-safety', position + 1, first, now);
      if (first && first.term <= now.term) continue;
      this.committedBy[position] = now;
      const holders = this.holders.get(`${position} ${now.log[position]!.term}`)!;
      if (!isMajority(holders.length, this.replicaCount)) this.hasLostReplication = true;
      // A leader's log only grows by entries of its own term, so its log at the election decides.
      for (const leader of this.leaderOfTerm.values()) this.checkComplete(leader, position);
    }
  }
}
