/**
 * Represents the client history within a search state. It records only what a consistency checker
 * can observe: each request's result, and which requests had ended when it began. Histories are
 * interned, so equal histories are the same object and have the same id.
 */

/**
 * An event at a client: a request `began` or `ended`. A `note` records something that affects how
 * the client handles its next reply, for example that the reply will be lost.
 */
export interface ClientEvent {
  readonly client: number;
  readonly kind: 'began' | 'ended' | 'note';
  readonly text: string;
  /** The value that a successful request wrote or, if it wrote none, the value that it read. */
  readonly value?: number | null;
}

interface ClientHistory {
  readonly began: number;
  readonly ended: number;
  readonly text: string;
  readonly notes: string;
}

/** A state's record of the client history so far. States with different ids are never merged. */
export interface TrackedClientHistory {
  readonly id: number;
  readonly clients: readonly Pick<ClientHistory, 'began' | 'ended'>[];
}

/** Decides which differences between client histories make two states distinct. */
export interface HistoryTracker {
  readonly empty: TrackedClientHistory;
  /** Returns null if the search should prune a state in which these events have happened. */
  after(history: TrackedClientHistory, events: readonly ClientEvent[]): TrackedClientHistory | null;
}

interface WholeHistory extends TrackedClientHistory {
  readonly clients: readonly ClientHistory[];
  readonly successors: Map<readonly ClientEvent[], WholeHistory>;
}

function withEvent(
  clients: readonly ClientHistory[],
  event: ClientEvent,
): readonly ClientHistory[] {
  const { began, ended, text, notes } = clients[event.client]!;
  const next = {
    began: {
      began: began + 1,
      ended,
      text: `${text}(${clients.map((client) => client.ended).join()}`,
      notes,
    },
    ended: { began, ended: ended + 1, text: `${text} ${event.text})`, notes: '' },
    note: { began, ended, text, notes: `${notes} ${event.text}` },
  };
  return clients.with(event.client, next[event.kind]);
}

/**
 * A tracker that tells apart any two client histories that a consistency checker could tell apart.
 */
export class FullHistoryTracker implements HistoryTracker {
  readonly empty: WholeHistory;
  private readonly known = new Map<string, WholeHistory>();

  constructor(clients: number) {
    this.empty = this.of(
      Array.from({ length: clients }, () => ({ began: 0, ended: 0, text: '', notes: '' })),
    );
  }

  after(history: WholeHistory, events: readonly ClientEvent[]): WholeHistory {
    if (events.length === 0) return history;
    let next = history.successors.get(events);
    if (!next)
      history.successors.set(events, (next = this.of(events.reduce(withEvent, history.clients))));
    return next;
  }

  private of(clients: readonly ClientHistory[]): WholeHistory {
    const key = JSON.stringify(clients);
    if (!this.known.has(key))
      this.known.set(key, { id: this.known.size, clients, successors: new Map() });
    return this.known.get(key)!;
  }
}
