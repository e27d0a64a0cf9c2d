/** Who suspects whom, from what the replicas themselves report, and whether they were right. */
import type { Flight, Observer, ReplicaView, Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { Connectivity, Epoch } from './connectivity.ts';

export interface Suspicion {
  readonly by: Slot;
  /** Null if a leader has stepped down because it hears no majority. */
  readonly of: Slot | null;
  readonly since: Micros;
  until: Micros | null;
  /** When the fault behind it began; null if there was none, so the suspicion is false. */
  readonly faultSince: Micros | null;
  /** A suspicion about leadership ends when its replica hears any leader. */
  readonly ofLeadership: boolean;
}

interface Note {
  readonly kind: string;
  readonly replica?: number;
  readonly leader?: number;
  readonly why?: string;
}

export class Suspicions implements Observer {
  readonly all: Suspicion[] = [];
  private readonly open: Suspicion[][];
  private readonly connectivity: Connectivity;
  private readonly replicas: () => readonly ReplicaView[];
  /** By replica: the leader that it has dropped because of a message, until it hears a leader again. */
  private readonly dropped = new Map<Slot, Slot>();
  private latest: Flight | null = null;

  constructor(connectivity: Connectivity, replicas: () => readonly ReplicaView[]) {
    this.connectivity = connectivity;
    this.replicas = replicas;
    this.open = connectivity.world.slots.map(() => []);
  }

  clone(): never {
    throw new Error('suspicions are recorded for one run, and for no branch of it');
  }

  noted(now: Micros, by: Slot, { kind, replica, leader, why }: Note): void {
    if (kind === 'suspected') this.begin(now, by, this.peer(by, replica!), false);
    else if (kind === 'alive-again') this.end(now, by, ({ of }) => of === this.peer(by, replica!));
    else if (kind === 'stepped-down' && why === 'lost-majority') this.begin(now, by, null, true);
    else if (kind === 'became-leader') this.end(now, by);
    else if (kind === 'lost-leader' || kind.endsWith('-candidate')) {
      if (leader !== undefined) this.dropped.set(by, this.peer(by, leader));
      // A higher term or a handover also ends a leadership. Only a timeout is a suspicion.
      const isTimeout = this.latest?.to !== by || this.latest.dueAt !== now;
      if (isTimeout && this.dropped.has(by)) this.begin(now, by, this.dropped.get(by)!, true);
    }
  }

  delivered(flight: Flight): void {
    const { from, to, dueAt } = (this.latest = flight);
    if (to < 0 || from < 0 || !(this.open[to]![0]?.ofLeadership || this.dropped.has(to))) return;
    const { state, protocol, service } = this.replicas()[from]!;
    const isOfLeader = state && protocol.facts(state).role === 'leader';
    if (isOfLeader && service === this.replicas()[to]!.service) this.end(dueAt, to);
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

  private begin(since: Micros, by: Slot, of: Slot | null, ofLeadership: boolean): void {
    const { connectivity } = this;
    const peers = connectivity.world.services[connectivity.world.slots[by]!.service]!.slots;
    // A leader that has lost its majority is rightly given up, even by those who can reach it.
    const isDeposed = (epoch: Epoch, leader: Slot): boolean =>
      !epoch.leaders.includes(leader) &&
      peers.some((peer) => !connectivity.reaches(epoch, leader, peer));
    const faultSince = connectivity.since(
      (epoch) =>
        (of !== null && !connectivity.reaches(epoch, by, of)) ||
        (ofLeadership && isDeposed(epoch, of ?? by)),
    );
    const suspicion = { by, of, since, until: null, faultSince, ofLeadership };
    this.dropped.delete(by);
    this.all.push(suspicion);
    this.open[by]!.push(suspicion);
  }

  private end(now: Micros, by: Slot, ends: (one: Suspicion) => boolean = () => true): void {
    this.dropped.delete(by);
    for (const one of this.open[by]!) if (ends(one)) one.until = Math.max(now, one.since);
    this.open[by] = this.open[by]!.filter(({ until }) => until === null);
  }
}
