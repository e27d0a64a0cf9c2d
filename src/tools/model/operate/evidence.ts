/** Records what happened to the messages of each request and service, to explain unanswered requests. */
import type { Flight, RunObserver, Slot } from '../../../engine/kernel/ports.ts';
import { parentOperationId } from '../../../engine/model.ts';
import type { Micros, OperationId, Request } from '../../../engine/model.ts';
import { lastIndexAtOrBefore } from './connectivity.ts';
import type { ConnectivityObserver } from './connectivity.ts';

/**
 * What went wrong with a message.
 * - `lost`: a lossy connection or the user dropped it.
 * - `rerouted`: it was sent over a cut connection before routing had noticed the cut.
 * - `misdirected`: its receiver was down or cut off.
 * - `full`: the receiver's queue was full.
 * - `contended`: another Paxos proposer came first.
 */
export type MessageFault = 'lost' | 'rerouted' | 'misdirected' | 'full' | 'contended';

export interface RequestEvidence {
  /** The last time at which a message for this request was in flight, or a replica answered the request. */
  lastActivityAt: Micros;
  readonly messageFaults: Set<MessageFault>;
  /**
   * The calls that this request made to other services, each as the calling replica and the called
   * replica.
   */
  readonly calls: (readonly [from: Slot, to: Slot])[];
}

/** Records what happened to the messages of each request, as evidence of why it went unanswered. */
export class EvidenceObserver implements RunObserver {
  private readonly connectivity: ConnectivityObserver;
  private readonly requests = new Map<OperationId, RequestEvidence>();
  /**
   * For each service and kind of `MessageFault`, the times at which it occurred, in ascending
   * order. This includes messages that belong to no request, such as heartbeats.
   */
  private readonly messageFaultTimes = new Map<string, Micros[]>();

  constructor(connectivity: ConnectivityObserver) {
    this.connectivity = connectivity;
  }

  forRequest(id: OperationId): RequestEvidence {
    const parent = parentOperationId(id);
    let known = this.requests.get(parent);
    if (!known)
      this.requests.set(
        parent,
        (known = { lastActivityAt: 0, messageFaults: new Set(), calls: [] }),
      );
    return known;
  }

  /** Returns true if any message of the service had this problem between `from` and `to`. */
  hadMessageFault(service: number, messageFault: MessageFault, from: Micros, to: Micros): boolean {
    const times = this.messageFaultTimes.get(`${service} ${messageFault}`) ?? [];
    return (times[lastIndexAtOrBefore(times, to, (time) => time)] ?? -Infinity) >= from;
  }

  sent({ serves, dueAt, kind, from, to }: Flight): void {
    if (serves <= 0) return;
    const own = this.forRequest(serves);
    own.lastActivityAt = Math.max(own.lastActivityAt, dueAt);
    const isNewCall =
      kind === 'request' && from >= 0 && !own.calls.some(([a, b]) => a === from && b === to);
    if (isNewCall) own.calls.push([from, to]);
  }

  responded(now: Micros, _slot: Slot, id: OperationId): void {
    const own = this.forRequest(id);
    own.lastActivityAt = Math.max(own.lastActivityAt, now);
  }

  died(flight: Flight): void {
    const { from, to, death } = flight;
    const { why, at } = death!;
    const isConnected =
      from < 0 || to < 0 || this.connectivity.reaches(this.connectivity.current, from, to);
    if (why === 'loss' || why === 'resent') this.record(at, flight, 'lost');
    else if (why === 'overload') this.record(at, flight, 'full');
    else this.record(at, flight, why === 'cut' && isConnected ? 'rerouted' : 'misdirected');
  }

  resent(packet: Flight): void {
    this.record(packet.death?.at ?? packet.sentAt, packet, 'lost');
  }

  touched(now: Micros, action: string, flight: Flight): void {
    if (action === 'drop' || action === 'hold') this.record(now, flight, 'lost');
  }

  overloaded(_now: Micros, _slot: Slot, { id }: Request): void {
    this.forRequest(id).messageFaults.add('full');
  }

  noted(_now: Micros, _slot: Slot, note: { kind: string; operation?: OperationId }): void {
    if (note.kind === 'paxos-lost') this.forRequest(note.operation!).messageFaults.add('contended');
  }

  private record(at: Micros, { serves, service }: Flight, messageFault: MessageFault): void {
    if (serves > 0) this.forRequest(serves).messageFaults.add(messageFault);
    const times = this.messageFaultTimes.get(`${service} ${messageFault}`) ?? [];
    if (at > (times.at(-1) ?? -1)) times.push(at);
    this.messageFaultTimes.set(`${service} ${messageFault}`, times);
  }
}
