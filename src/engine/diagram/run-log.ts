/** A simulation observer that logs protocol events and messages, in order, for a chosen time window. */
import { receivingStepId, sendingStepId } from '../kernel/chains.ts';
import type { Flight, RunObserver } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { NoteRecord, Simulation } from '../simulation/simulation.ts';

export interface LoggedMessage {
  readonly flight: Flight;
  /** The position of the send event in the sequence of all logged events. */
  readonly sendOrder: number;
  /**
   * The position of the message's delivery, rejection or loss in the sequence of all logged events.
   * It is Infinity while the message is in flight.
   */
  readonly endOrder: number;
  /** When the message was delivered, rejected or lost; Infinity while it is in flight. */
  readonly endedAt: Micros;
  /**
   * When the message began to wait at its receiver, because a fault held it or the host was paused.
   * It is Infinity if the message never waited.
   */
  readonly heldAtReceiverSince: Micros;
  /**
   * The id of the message that caused this message. It is null if there is no such message, or if
   * that message predates the log.
   */
  readonly causedBy: number | null;
}

export interface LoggedNote extends NoteRecord {
  /** The annotation's sequence number among all logged events. */
  readonly order: number;
}

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };

/**
 * Returns true if the message reached its receiver, even if the receiver was down or overloaded and
 * rejected it.
 */
export const hasReachedReceiver = ({ flight: { status, death } }: LoggedMessage): boolean =>
  status === 'delivered' || death?.why === 'down' || death?.why === 'overload';

/**
 * Logs a run's messages and events. Do not run a clone of a logged simulation, because the clone
 * would write to the same log.
 */
export class RunLog implements RunObserver {
  readonly isShared = true;
  private readonly messagesById = new Map<number, Mutable<LoggedMessage>>();
  /** For each replica state transition (by id), the id of the message that triggered it. */
  private readonly triggerOfStep = new Map<string, number>();
  private loggedNotes: LoggedNote[] = [];
  private nextOrder = 0;
  /**
   * The message that was last delivered to a replica, or null once the replica has processed it.
   */
  private unprocessedDelivery: Mutable<LoggedMessage> | null = null;
  /** The time when logging began. Messages delivered or lost before then are not in the log. */
  since: Micros = 0;

  /** Clears the log and seeds it with the simulation's in-flight messages. */
  begin(simulation: Simulation): void {
    this.messagesById.clear();
    this.triggerOfStep.clear();
    this.loggedNotes = [];
    this.nextOrder = 0;
    this.unprocessedDelivery = null;
    this.since = simulation.now;
    for (const flight of simulation.flights(0)) if (flight.status !== 'died') this.sent(flight);
  }

  sent(flight: Flight): void {
    const causedBy = this.triggerOfStep.get(sendingStepId(flight)) ?? null;
    this.messagesById.set(flight.id, {
      flight,
      sendOrder: this.nextOrder++,
      endOrder: Infinity,
      endedAt: Infinity,
      heldAtReceiverSince: Infinity,
      causedBy,
    });
  }

  delivered(flight: Flight): void {
    const loggedMessage = this.end(flight, flight.dueAt);
    // A replica may process a message some time after it arrives. Remember the message, so that
    // `stepped` can log the time of processing.
    this.unprocessedDelivery = flight.to >= 0 ? loggedMessage : null;
  }

  waiting(now: Micros, flight: Flight): void {
    const loggedMessage = this.messagesById.get(flight.id);
    if (loggedMessage)
      loggedMessage.heldAtReceiverSince = Math.min(loggedMessage.heldAtReceiverSince, now);
  }

  died(flight: Flight): void {
    this.end(flight, flight.death?.at ?? flight.dueAt);
  }

  /** Logs a lost transmission (`packet`) of a `message` that will be retransmitted. */
  resent(packet: Flight, message: Flight): void {
    const loggedMessage = this.messagesById.get(message.id);
    if (!loggedMessage) return;
    this.messagesById.set(packet.id, { ...loggedMessage, flight: packet });
    this.end(packet, packet.death!.at);
  }

  /**
   * Returns the id of the message that the replica is about to process, or null if its step was not
   * triggered by a message.
   */
  protected messageInHandAt(slot: number): number | null {
    const { flight } = this.unprocessedDelivery ?? {};
    return flight?.to === slot ? flight.id : null;
  }

  stepped(now: Micros, slot: number): void {
    if (this.unprocessedDelivery?.flight.to === slot) this.unprocessedDelivery.endedAt = now;
    this.unprocessedDelivery = null;
  }

  noted(time: Micros, slot: number, note: { readonly kind: string }): void {
    this.loggedNotes.push({ time, slot, note, order: this.nextOrder++ });
  }

  /**
   * The messages in the order in which they were sent. A lost transmission attempt has its own
   * entry, which is added when the loss is detected.
   */
  get loggedMessages(): Iterable<LoggedMessage> {
    return this.messagesById.values();
  }

  get notes(): readonly LoggedNote[] {
    return this.loggedNotes;
  }

  private end(flight: Flight, at: Micros): Mutable<LoggedMessage> | null {
    const loggedMessage = this.messagesById.get(flight.id);
    if (!loggedMessage) return null;
    loggedMessage.endOrder = this.nextOrder++;
    loggedMessage.endedAt = at;
    if (hasReachedReceiver(loggedMessage))
      this.triggerOfStep.set(receivingStepId(flight), flight.id);
    return loggedMessage;
  }
}
