/** A virtual waiting room: one FIFO queue that admits all clients' requests at a fixed rate and cannot fail. */
import { SECOND } from '../model.ts';
import type { ClientId, Micros } from '../model.ts';

/** An immutable linked list, so that cloning the waiting room does not copy a long queue. */
type TicketList<T> = {
  readonly ticket: T;
  readonly number: number;
  readonly next: TicketList<T>;
} | null;

/**
 * One client's queued requests, as a two-list queue. `front` has the oldest request first, and
 * `back` has the newest first. `front` is empty only if `back` is empty too.
 */
interface TicketQueue<T> {
  readonly front: TicketList<T>;
  readonly back: TicketList<T>;
}

const EMPTY = { front: null, back: null };

function lineOf<T>(front: TicketList<T>, back: TicketList<T>): TicketQueue<T> {
  if (front) return { front, back };
  let reversed: TicketList<T> = null;
  for (let at = back; at; at = at.next) reversed = { ...at, next: reversed };
  return { front: reversed, back: null };
}

/** The delay before polling the queue again when every queued request belongs to a busy client. */
const POLL: Micros = 10_000;

export class WaitingRoom<T> {
  /** The number of requests that are admitted per second, or 0 for no limit. */
  rate = 0;
  waiting = 0;
  private ticketsIssued = 0;
  private queuesByClient: TicketQueue<T>[] = [];
  private lastAdmittedAt = -Infinity;
  /** When the pending admission timer fires, or Infinity if there is no such timer. */
  private nextAdmissionAt = Infinity;

  /** True if a new request must wait in the queue, because a rate limit is set or others are already waiting. */
  get isInUse(): boolean {
    return this.rate > 0 || this.waiting > 0;
  }

  get clients(): ClientId[] {
    return this.queuesByClient.flatMap(({ front }, client) => (front ? [client] : []));
  }

  /** Every queued request (ticket), in no particular order. */
  get tickets(): T[] {
    const tickets: T[] = [];
    for (const list of this.queuesByClient.flatMap(({ front, back }) => [front, back]))
      for (let at = list; at; at = at.next) tickets.push(at.ticket);
    return tickets;
  }

  enter(client: ClientId, ticket: T): void {
    const { front, back } = this.queuesByClient[client] ?? EMPTY;
    this.queuesByClient[client] = lineOf(front, {
      ticket,
      number: this.ticketsIssued++,
      next: back,
    });
    this.waiting++;
  }

  /**
   * Admits queued requests, oldest first, as far as the rate limit allows. Clients for which
   * `isReady` is false are skipped. Returns the time at which to call this method again, or null if
   * no new timer is needed.
   */
  admit(
    now: Micros,
    isReady: (client: ClientId, ticket: T) => boolean,
    letIn: (client: ClientId, ticket: T) => void,
  ): Micros | null {
    if (now >= this.nextAdmissionAt) this.nextAdmissionAt = Infinity;
    const interval = this.rate > 0 ? Math.ceil(SECOND / this.rate) : 0;
    while (this.waiting > 0) {
      const dueAt = this.lastAdmittedAt + interval;
      if (now < dueAt) return this.alarm(dueAt);
      const client = this.oldest(isReady);
      if (client < 0) return this.alarm(now + POLL);
      const { front, back } = this.queuesByClient[client]!;
      this.queuesByClient[client] = lineOf(front!.next, back);
      this.waiting--;
      this.lastAdmittedAt = now;
      letIn(client, front!.ticket);
    }
    return null;
  }

  clone(): WaitingRoom<T> {
    return Object.assign(new WaitingRoom<T>(), this, {
      queuesByClient: this.queuesByClient.slice(),
    });
  }

  private oldest(isReady: (client: ClientId, ticket: T) => boolean): ClientId {
    let found = -1;
    let least = Infinity;
    this.queuesByClient.forEach(({ front }, client) => {
      if (front && front.number < least && isReady(client, front.ticket)) {
        found = client;
        least = front.number;
      }
    });
    return found;
  }

  private alarm(at: Micros): Micros | null {
    return at < this.nextAdmissionAt ? (this.nextAdmissionAt = at) : null;
  }
}
