/**
 * Records the times of protocol events and leadership changes, so that the user can step through a run. Only the times
 * are kept, because a long run has millions of events.
 */
import { ChunkedList } from '../history/chunked-list.ts';
import type { CloneableObserver, Slot } from '../kernel/ports.ts';
import type { Micros, ReplicaId } from '../model.ts';

interface Vote {
  readonly term: number;
  readonly to: ReplicaId;
}

export class ProtocolEventTimes implements CloneableObserver {
  /** The distinct times at which any replica reported a protocol event, in ascending order. */
  times = new ChunkedList<Micros>();
  /** The times at which a replica became leader or stepped down, in ascending order. */
  led: readonly Micros[] = [];
  /** When a leader was last elected, not counting the run's first election. */
  reelectedAt: Micros | null = null;
  /** True if the latest leader took over without a vote. */
  wasPromoted = false;
  /** When a Paxos proposer last lost a round to a rival. */
  contendedAt: Micros | null = null;
  /**
   * For a user-written Raft, the time at which each of Raft's five safety properties was first
   * violated. The times are in ascending order.
   */
  unsafe: readonly Micros[] = [];
  /** When each replica last asked for pre-votes, indexed by replica slot. */
  preVotedAt: Readonly<Record<Slot, Micros>> = {};
  /** The last leader that stepped down because it could not reach a majority. */
  lostMajority: { readonly at: Micros; readonly slot: Slot } | null = null;
  /** The last leader that stepped down because it saw a higher term. */
  deposed: ProtocolEventTimes['lostMajority'] = null;
  /**
   * The latest case of a replica voting for two candidates in one term. A replica can vote twice
   * only if it has forgotten its first vote. Its state therefore never shows both votes, so they
   * are recorded here.
   */
  doubleVote: { readonly slot: Slot; readonly first: Vote; readonly second: Vote } | null = null;
  private votes: Readonly<Record<Slot, Vote>> = {};
  private lastAt: Micros = -1;

  noted(now: Micros, slot: Slot, note: { readonly kind: string; readonly why?: unknown }): void {
    const { kind } = note;
    if (this.lastAt !== now) this.times.push((this.lastAt = now));
    if (kind === 'became-pre-candidate') this.preVotedAt = { ...this.preVotedAt, [slot]: now };
    if (kind === 'stepped-down' && note.why === 'lost-majority')
      this.lostMajority = { at: now, slot };
    if (kind === 'stepped-down' && note.why === 'higher-term') this.deposed = { at: now, slot };
    if (kind === 'granted-vote') this.voted(slot, note as typeof note & Vote);
    if (kind === 'paxos-lost') this.contendedAt = now;
    if (kind === 'became-leader') this.wasPromoted = 'promoted' in note;
    if (kind === 'became-leader' && this.led.length > 0) this.reelectedAt = now;
    if (kind === 'became-leader' || kind === 'stepped-down') this.led = [...this.led, now];
  }

  private voted(slot: Slot, second: Vote): void {
    const first = this.votes[slot];
    if (first?.term === second.term && first.to !== second.to)
      this.doubleVote = { slot, first, second };
    this.votes = { ...this.votes, [slot]: second };
  }

  clone(copy = new ProtocolEventTimes()): ProtocolEventTimes {
    copy.unsafe = this.unsafe;
    copy.times = this.times.clone();
    copy.lastAt = this.lastAt;
    copy.led = this.led;
    copy.reelectedAt = this.reelectedAt;
    copy.wasPromoted = this.wasPromoted;
    copy.contendedAt = this.contendedAt;
    copy.preVotedAt = this.preVotedAt;
    copy.lostMajority = this.lostMajority;
    copy.deposed = this.deposed;
    copy.doubleVote = this.doubleVote;
    copy.votes = this.votes;
    return copy;
  }
}
