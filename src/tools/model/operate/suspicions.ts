/** Tracks which replicas suspect which others of having failed, and whether they are right. */
import type { Flight, RunObserver, ReplicaView, Slot } from '../../../engine/kernel/ports.ts';
import { branchRankOf } from '../../../engine/measure/branches.ts';
import type { ReplicaInput, Micros, ProtocolTypes } from '../../../engine/model.ts';
import type { ConnectivityObserver } from './connectivity.ts';

export interface Suspicion {
  readonly observer: Slot;
  /** The suspected replica. Null if this entry instead records a leader stepping down for lack of a majority. */
  readonly suspect: Slot | null;
  readonly since: Micros;
  until: Micros | null;
  /** When the fault that caused the suspicion began; null for a false suspicion. */
  readonly faultSince: Micros | null;
}

interface Note {
  readonly kind: string;
  readonly replica?: number;
  readonly why?: string;
}

interface Message {
  readonly kind: string;
  readonly term?: number;
  readonly epoch?: number;
}

/** The kinds of message that only a Raft leader sends. They reset a follower's election timer. */
const FROM_LEADER = new Set(['append-entries', 'install-snapshot']);

export class SuspicionObserver implements RunObserver {
  readonly all: Suspicion[] = [];
  private readonly activeByObserver: Suspicion[][];
  private readonly connectivity: ConnectivityObserver;
  private readonly replicas: () => readonly ReplicaView[];
  /** The leader that each replica last followed. The entry is removed once the replica suspects that leader. */
  private readonly lastLeaderOf = new Map<Slot, Slot>();
  /** `lastHeardAt[receiver][sender]` is the send time of the latest message that showed the sender to be alive. */
  private readonly lastHeardAt: Micros[][];

  constructor(connectivity: ConnectivityObserver, replicas: () => readonly ReplicaView[]) {
    this.connectivity = connectivity;
    this.replicas = replicas;
    this.activeByObserver = connectivity.world.slots.map(() => []);
    this.lastHeardAt = connectivity.world.slots.map(() => []);
  }

  noted(now: Micros, by: Slot, { kind, replica, why }: Note): void {
    if (kind === 'suspected') this.begin(now, by, this.peer(by, replica!));
    else if (kind === 'alive-again')
      this.end(now, by, ({ suspect }) => suspect === this.peer(by, replica!));
    else if (kind === 'stepped-down' && why === 'lost-majority') this.begin(now, by, null);
    else if (kind === 'became-leader') this.end(now, by);
    // Forget the replica's old leader. A forced takeover triggers an election timeout, which would
    // otherwise be recorded as a suspicion of that leader.
    else if (kind === 'took-over') this.lastLeaderOf.delete(by);
  }

  stepped(now: Micros, by: Slot, input: ReplicaInput<ProtocolTypes>): void {
    if (input.kind === 'timeout' && input.timer === 'election' && this.lastLeaderOf.has(by))
      this.begin(now, by, this.lastLeaderOf.get(by)!);
    if (input.kind !== 'deliver') return;
    const { kind, term, epoch = 0 } = input.message as Message;
    if (!FROM_LEADER.has(kind)) return;
    const replica = this.replicas()[by]!;
    if (term !== replica.protocol.facts(replica.state!).term || epoch !== branchRankOf(replica))
      return;
    this.end(now, by);
    this.lastLeaderOf.set(by, this.peer(by, input.from));
  }

  delivered({ from, to, kind, sentAt }: Flight): void {
    if (to < 0 || from < 0) return;
    // Decide whether the message is a sign that its sender is alive. Under Raft only replication
    // traffic counts, because a vote does not show an active leader.
    const isSign =
      FROM_LEADER.has(kind) ||
      kind === 'append-entries-reply' ||
      this.replicas()[to]!.protocol.agreesBy !== 'log';
    if (isSign) this.lastHeardAt[to]![from] = Math.max(sentAt, this.lastHeardAt[to]![from] ?? 0);
  }

  crashed(now: Micros, slot: Slot): void {
    this.end(now, slot);
  }

  switched(now: Micros, service: number, protocol: object | null): void {
    if (protocol)
      for (const slot of this.connectivity.world.services[service]!.slots) this.end(now, slot);
  }

  private peer(slot: Slot, replica: number): Slot {
    const { services, slots } = this.connectivity.world;
    return services[slots[slot]!.service]!.slots[replica]!;
  }

  /**
   * Returns the start time of the fault that made replica `by` suspect replica `of`, even if that
   * fault has ended. Returns null if the suspicion is unfounded.
   */
  private faultStartOf(by: Slot, of: Slot): Micros | null {
    const { connectivity } = this;
    const silentSince = this.lastHeardAt[by]![of] ?? 0;
    const own = connectivity.startOfLatestPeriod(
      (epoch) => !connectivity.reaches(epoch, by, of),
      silentSince,
    );
    if (own !== null || !this.lastLeaderOf.has(by)) return own;
    // No fault separated the follower from the leader that it suspects. But a fault elsewhere may
    // have made that leader step down, and so fall silent. If so, return the start of that fault.
    const stepDown = this.all.findLast(
      (suspicion) =>
        suspicion.observer === of && suspicion.suspect === null && suspicion.since >= silentSince,
    );
    return stepDown?.faultSince ?? null;
  }

  /**
   * Returns the time at which faults cut the leader `by` off from a majority of voters, or null if
   * they have not.
   */
  private majorityLostAt(by: Slot): Micros | null {
    const { protocol, state, id: self } = this.replicas()[by]!;
    const times = protocol.deciders(state!, '').groups.flatMap((voters) => {
      const faults = voters
        .flatMap((id) => (id === self ? [] : (this.faultStartOf(by, this.peer(by, id)) ?? [])))
        .sort((a, b) => a - b);
      return faults[Math.ceil(voters.length / 2) - 1] ?? [];
    });
    return times.length > 0 ? Math.min(...times) : null;
  }

  private begin(since: Micros, observer: Slot, suspect: Slot | null): void {
    const faultSince =
      suspect === null ? this.majorityLostAt(observer) : this.faultStartOf(observer, suspect);
    const suspicion = { observer, suspect, since, until: null, faultSince };
    this.lastLeaderOf.delete(observer);
    this.all.push(suspicion);
    this.activeByObserver[observer]!.push(suspicion);
  }

  private end(now: Micros, by: Slot, ends: (suspicion: Suspicion) => boolean = () => true): void {
    this.lastLeaderOf.delete(by);
    for (const suspicion of this.activeByObserver[by]!)
      if (ends(suspicion)) suspicion.until = Math.max(now, suspicion.since);
    this.activeByObserver[by] = this.activeByObserver[by]!.filter(({ until }) => until === null);
  }
}
