/**
 * Collects the effects of one step, which is a replica's handling of one input. Timers and log
 * appends apply at once. Messages, replies and notes (the protocol's reports of what it did) are
 * released only after the step returns. Observers therefore never see a replica in the middle of a
 * step.
 */
import type {
  MessageClass,
  Micros,
  OperationId,
  StepEffects,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
} from '../model.ts';
import type { CallBuilder } from './calls.ts';
import { createReplyTransit, createProtocolTransit } from './envelopes.ts';
import type { Replica } from './replica.ts';
import { TransitMessage } from './transit.ts';
import type { CausalContext } from './transit.ts';

/** An event that a protocol reports to explain what it did, such as starting an election. */
export type ProtocolNote = ProtocolTypes['Note'];

/** The services that `EffectCollector` needs from a replica's host: timers and the disk. */
export interface HostPort {
  setTimer(
    replica: Replica,
    name: string,
    min: Micros,
    max: Micros,
    reason: CausalContext,
    mean?: Micros,
  ): void;
  cancelTimer(replica: Replica, name: string): void;
  syncsAtOnce(replica: Replica): boolean;
}

/**
 * Each message that a replica sends in a step gets an ordinal, normally counting from 0. In a step
 * triggered by a finished disk sync, the ordinals start at this value instead, so that the two sets
 * do not collide.
 */
const AFTER_SYNC = 2 ** 16;

/** Collects the messages, replies and notes that a protocol produces while it handles one input. */
export class EffectCollector implements StepEffects<ProtocolTypes> {
  /**
   * The messages and notes of the current step. The array is reused between steps, so only its
   * first `bufferedCount` items are valid.
   */
  readonly buffer: (TransitMessage | ProtocolNote)[] = [];
  bufferedCount = 0;
  private readonly host: HostPort;
  /**
   * Builds the messages for calls between services. It is undefined if this build of the engine
   * does not support such calls.
   */
  private readonly calls: CallBuilder | undefined;
  /** Whether any observer wants notes. It is a function, since an observer can be added later. */
  private readonly recordsNotes: () => boolean;
  private replica: Replica | null = null;
  private reason: CausalContext = { cause: 0, depth: 0, index: 0 };
  private firstOrdinal = 0;
  /**
   * A bit mask of the replicas that were sent a message during the current step. Replica i uses bit
   * i % 16.
   */
  private recipientMask = 0;

  constructor(host: HostPort, recordsNotes: () => boolean, calls: CallBuilder | undefined) {
    this.host = host;
    this.calls = calls;
    this.recordsNotes = recordsNotes;
  }

  /**
   * Starts collecting the effects of one input to `replica`. `afterSync` is true if that input is a finished disk sync.
   */
  begin(replica: Replica, reason: CausalContext, afterSync: boolean): void {
    this.bufferedCount = 0;
    this.recipientMask = 0;
    this.replica = replica;
    this.reason = reason;
    this.firstOrdinal = afterSync ? AFTER_SYNC : 0;
  }

  send(to: ReplicaId, message: ProtocolTypes['Message']): void {
    const replica = this.currentReplica();
    const messageClass = replica.protocol.messageClass(message);
    const slot = replica.slotOf(to);
    const ordinal = this.markRecipient(slot)
      ? this.nextOrdinal(slot, messageClass)
      : this.firstOrdinal;
    this.buffer[this.bufferedCount++] = createProtocolTransit(
      to,
      replica,
      message,
      messageClass,
      this.reason,
      ordinal,
    );
  }

  setTimer(timer: string, min: Micros, max: Micros, mean?: Micros): void {
    this.host.setTimer(this.currentReplica(), timer, min, max, this.reason, mean);
  }

  cancelTimer(timer: string): void {
    this.host.cancelTimer(this.currentReplica(), timer);
  }

  respond(id: OperationId, reply: Reply): void {
    const replica = this.currentReplica();
    const requester = replica.open.get(id);
    if (requester === undefined) return;
    replica.open.delete(id);
    if (requester >= 0) this.markRecipient(requester);
    this.buffer[this.bufferedCount++] = createReplyTransit(
      requester,
      replica,
      id,
      reply,
      this.reason,
    );
  }

  persist(record: ProtocolTypes['Record'], wait = true): void {
    this.currentReplica().append(record, wait);
  }

  persistMeanwhile(record: ProtocolTypes['Record']): boolean {
    const replica = this.currentReplica();
    replica.append(record, false);
    if (this.host.syncsAtOnce(replica)) return true;
    replica.announce(record, this.reason);
    return false;
  }

  note(note: ProtocolNote): void {
    if (this.recordsNotes()) this.buffer[this.bufferedCount++] = note;
  }

  call(service: string, request: Request, attempt: number, era: number): void {
    if (!this.calls) throw new Error('services call each other with the whole engine only');
    const transit = this.calls(this.currentReplica(), service, request, attempt, era);
    this.markRecipient(transit.to);
    this.buffer[this.bufferedCount++] = transit;
  }

  /**
   * Records that the current step sends a message to the replica `slot`. Returns true if the step
   * may already have sent one to the same replica. The caller must then count the earlier messages
   * in order to number the new one.
   *
   * Several replicas can share a bit of `recipientMask`, so false positives are possible. They only
   * cost a needless count.
   */
  private markRecipient(slot: number): boolean {
    const before = this.recipientMask;
    this.recipientMask |= 1 << (slot & 15);
    return this.recipientMask === before;
  }

  /**
   * Returns the ordinal of the next message to replica `to` in `messageClass`, by counting the
   * earlier such messages of the current step.
   */
  private nextOrdinal(to: number, messageClass: MessageClass): number {
    let count = this.firstOrdinal;
    for (let i = 0; i < this.bufferedCount; i++) {
      const effect = this.buffer[i]!;
      if (
        effect instanceof TransitMessage &&
        effect.to === to &&
        effect.messageClass === messageClass
      ) {
        count++;
      }
    }
    return count;
  }

  private currentReplica(): Replica {
    if (!this.replica) throw new Error('an effect outside a step');
    return this.replica;
  }
}
