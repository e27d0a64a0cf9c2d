/**
 * Checks the five safety properties in Figure 3 of the Raft paper, each time a replica handles an
 * input.
 *
 * The checks are incremental: they look only at the entries that the replica has appended,
 * committed or applied since its previous check. Those entries are compared with what all replicas
 * have done so far. For that, the checker records the leader of each term, and the first entry that
 * was seen, committed and applied at each log index.
 */
import type { CloneableObserver, ReplicaView } from '../../../../engine/kernel/ports.ts';
import type { Micros, ReplicaId } from '../../../../engine/model.ts';
import {
  cloneLog,
  createLog,
  entryAt,
  lastIndex,
  termAt,
} from '../../../../engine/protocol/raft/log.ts';
import type { RaftEntry, RaftLog } from '../../../../engine/protocol/raft/log.ts';
import type { RaftState } from '../../../../engine/protocol/raft/state.ts';

export type RaftInvariantName =
  | 'Election Safety'
  | 'Leader Append-Only'
  | 'Log Matching'
  | 'Leader Completeness'
  | 'State Machine Safety';

export interface RaftInvariantViolation {
  readonly invariant: RaftInvariantName;
  readonly replica: ReplicaId;
  readonly index: number;
  readonly term: number;
}

interface ReplicaSnapshot {
  /** The replica's log when it was last observed, for finding the entries that have changed since. */
  log: RaftLog;
  /** The term in which the replica was leader when last observed; 0 if it was not leader. */
  leaderTerm: number;
  commitIndex: number;
  lastApplied: number;
}

const UNSEEN: ReplicaSnapshot = { log: createLog(), leaderTerm: 0, commitIndex: 0, lastApplied: 0 };

function same(a: RaftEntry | undefined, b: RaftEntry | undefined): boolean {
  if (a === b) return true;
  if (!a || !b || a.term !== b.term || a.kind !== b.kind) return false;
  return a.kind !== 'command' || b.kind !== 'command' || a.request.id === b.request.id;
}

/**
 * Returns true if the log holds this entry at `index`, or if a snapshot has replaced that part of
 * the log.
 */
const holds = (log: RaftLog, index: number, entry: RaftEntry): boolean =>
  index < log.first || same(entry, entryAt(log, index));

const keyOf = (index: number, term: number): number => index * 2 ** 24 + term;

export class RaftInvariants {
  readonly broken: RaftInvariantViolation[] = [];
  /** Number of observations made, so that tests can rule out a vacuous pass. */
  steps = 0;
  private readonly leaderByTerm = new Map<number, ReplicaId>();
  /** The first entry seen at each (index, term), with the term of its predecessor. */
  private readonly firstSeenEntries = new Map<number, { entry: RaftEntry; previousTerm: number }>();
  /** For each log index, the committed entry and the term of the leader that committed it. */
  private readonly committed: { entry: RaftEntry; inTerm: number }[] = [];
  /** For each log index, the first entry that any replica applied there. */
  readonly applied: RaftEntry[] = [];
  private readonly lastSnapshots = new Map<ReplicaId, ReplicaSnapshot>();
  /** Current leaders. Their logs must contain every entry committed in an earlier term. */
  private readonly currentLeaders = new Map<ReplicaId, RaftState>();

  clone(): RaftInvariants {
    const copy = new RaftInvariants();
    copy.broken.push(...this.broken);
    copy.steps = this.steps;
    for (const [term, id] of this.leaderByTerm) copy.leaderByTerm.set(term, id);
    for (const [key, place] of this.firstSeenEntries) copy.firstSeenEntries.set(key, place);
    copy.committed.push(...this.committed);
    copy.applied.push(...this.applied);
    for (const [id, seen] of this.lastSnapshots) copy.lastSnapshots.set(id, { ...seen });
    return copy;
  }

  observe(replica: ReplicaId, state: RaftState): void {
    this.steps++;
    const before = this.lastSnapshots.get(replica) ?? UNSEEN;
    const leaderTerm = state.role.kind === 'leader' ? state.term : 0;
    this.checkLog(replica, state, before, leaderTerm);
    if (leaderTerm > 0) {
      this.currentLeaders.set(replica, state);
      if (before.leaderTerm !== leaderTerm) this.checkElected(replica, state);
    } else {
      this.currentLeaders.delete(replica);
    }
    this.checkCommitted(state, before);
    this.checkApplied(replica, state, before);
    this.lastSnapshots.set(replica, {
      log: this.hasLogChanged(state, before.log) ? cloneLog(state.log) : before.log,
      leaderTerm,
      commitIndex: state.commitIndex,
      lastApplied: state.lastApplied,
    });
  }

  /** Call when a replica loses its volatile state and will reapply its log from the start. */
  forget(replica: ReplicaId): void {
    this.lastSnapshots.delete(replica);
    this.currentLeaders.delete(replica);
  }

  /** Call on a mode switch, because Raft starts again from empty logs and the first term. */
  beginAnew(): void {
    for (const known of [
      this.leaderByTerm,
      this.firstSeenEntries,
      this.lastSnapshots,
      this.currentLeaders,
    ])
      known.clear();
    this.committed.length = 0;
    this.applied.length = 0;
  }

  private report(
    invariant: RaftInvariantName,
    replica: ReplicaId,
    index: number,
    term: number,
  ): void {
    this.broken.push({ invariant, replica, index, term });
  }

  private hasLogChanged(state: RaftState, log: RaftLog): boolean {
    const last = lastIndex(state.log);
    return log.length !== state.log.length || entryAt(log, last) !== entryAt(state.log, last);
  }

  /**
   * Returns the first index at which `log` differs from `before`. Compacted entries are committed,
   * so they are skipped.
   */
  private firstChangedIndex({ log }: RaftState, before: RaftLog): number {
    const first = Math.max(log.first, before.first);
    let index = Math.max(first, Math.min(before.length, log.length));
    while (index > first && entryAt(before, index - 1) !== entryAt(log, index - 1)) index--;
    return index;
  }

  private checkLog(
    replica: ReplicaId,
    state: RaftState,
    before: ReplicaSnapshot,
    leading: number,
  ): void {
    if (!this.hasLogChanged(state, before.log)) return;
    const first = this.firstChangedIndex(state, before.log);
    if (leading > 0 && before.leaderTerm === leading && first < before.log.length) {
      this.report('Leader Append-Only', replica, first, leading);
    }
    // Checks Log Matching by induction: entries with the same index and term must be equal, and the entries just before
    // them must have the same term.
    for (let index = first; index <= lastIndex(state.log); index++) {
      const entry = entryAt(state.log, index)!;
      // After a snapshot, the log's first entry has no predecessor to compare.
      if (index > 0 && index === state.log.first) continue;
      const previous = termAt(state.log, index - 1);
      const place = this.firstSeenEntries.get(keyOf(index, entry.term));
      if (!place)
        this.firstSeenEntries.set(keyOf(index, entry.term), { entry, previousTerm: previous });
      else if (!same(place.entry, entry) || place.previousTerm !== previous) {
        this.report('Log Matching', replica, index, entry.term);
      }
    }
  }

  private checkElected(replica: ReplicaId, state: RaftState): void {
    const other = this.leaderByTerm.get(state.term);
    if (other === undefined) this.leaderByTerm.set(state.term, replica);
    else if (other !== replica) this.report('Election Safety', replica, 0, state.term);
    this.committed.forEach(({ entry, inTerm }, index) => {
      if (inTerm < state.term && !holds(state.log, index, entry)) {
        this.report('Leader Completeness', replica, index, state.term);
      }
    });
  }

  private checkCommitted(state: RaftState, before: ReplicaSnapshot): void {
    for (let index = before.commitIndex + 1; index <= state.commitIndex; index++) {
      const entry = entryAt(state.log, index);
      if (!entry) continue;
      this.committed[index] ??= { entry, inTerm: state.term };
      for (const [leader, { term, log }] of this.currentLeaders) {
        if (term > state.term && !holds(log, index, entry)) {
          this.report('Leader Completeness', leader, index, term);
        }
      }
    }
  }

  private checkApplied(replica: ReplicaId, state: RaftState, before: ReplicaSnapshot): void {
    for (let index = before.lastApplied + 1; index <= state.lastApplied; index++) {
      const entry = entryAt(state.log, index);
      if (!entry) continue;
      const first = this.applied[index];
      if (!first) this.applied[index] = entry;
      else if (!same(first, entry)) this.report('State Machine Safety', replica, index, entry.term);
    }
  }
}

/**
 * Returns an observer that checks the Raft invariants on the scenario's first service. `replicas` is a function because
 * the replicas are created after the observer.
 */
export function observeRaft(
  invariants: RaftInvariants,
  replicas: () => readonly ReplicaView[],
): CloneableObserver {
  return {
    clone: () => observeRaft(invariants.clone(), replicas),
    stepped(_now: Micros, slot: number): void {
      const view = replicas()[slot];
      if (view?.service === 0 && view.protocol.name === 'raft' && view.state) {
        invariants.observe(view.id, view.state as RaftState);
      }
    },
    switched: () => invariants.beginAnew(),
    crashed(_now: Micros, slot: number): void {
      const view = replicas()[slot];
      if (view?.service === 0) invariants.forget(view.id);
    },
  };
}
