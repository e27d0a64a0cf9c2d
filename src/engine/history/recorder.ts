/**
 * Records the history of a run. It keeps one record per operation, which is replaced when the
 * operation completes, and sends each event to listeners such as the online checkers. A single
 * counter numbers the events, so that events with equal timestamps still have a total order.
 */
import { clientOf } from '../model.ts';
import type { ClientId, Micros, OperationId, Reply } from '../model.ts';
import { OperationMap } from './by-operation.ts';
import { ChunkedList } from './chunked-list.ts';
import type { HistoryEvent, OperationRecord } from './history.ts';

export type OperationInvocation = Omit<
  OperationRecord,
  'invokedIndex' | 'outcome' | 'finishedIndex' | 'finishedAt'
>;
type Draft<T> = { -readonly [Field in keyof T]: T[Field] };
export type HistoryListener = (event: HistoryEvent, record: OperationRecord) => void;

/** Records a run's operations as the clients see them, and passes each event to the listeners. */
export class History {
  private operations = new ChunkedList<OperationRecord>();
  private positions = new OperationMap<number>();
  private manualPositions: readonly number[] = [];
  private manualClients: readonly ClientId[] = [];
  private eventCount = 0;
  private readonly listeners: HistoryListener[] = [];

  /** All operations in invocation order, as an immutable snapshot. */
  get records(): readonly OperationRecord[] {
    return this.operations.items;
  }

  /** The operations that the user or a script issued, rather than the background workload. */
  get manualOperations(): readonly OperationRecord[] {
    return this.manualPositions.map((position) => this.operations.at(position)!);
  }

  ofClient(client: ClientId): readonly OperationRecord[] {
    return this.positions.ofClient(client).map((position) => this.operations.at(position)!);
  }

  get length(): number {
    return this.operations.length;
  }

  at(position: number): OperationRecord | undefined {
    return this.operations.at(position);
  }

  positionOf(id: OperationId): number | undefined {
    return this.positions.get(id);
  }

  operation(id: OperationId): OperationRecord | undefined {
    const position = this.positions.get(id);
    return position === undefined ? undefined : this.operations.at(position);
  }

  /**
   * The number of events recorded so far. Passing it to `operationAt` later gives an operation's
   * record as it is now.
   */
  get events(): number {
    return this.eventCount;
  }

  /** Returns an operation's record as it was after the first `events` events. */
  operationAt(id: OperationId, events: number): OperationRecord | undefined {
    const record = this.operation(id);
    if (!record || record.invokedIndex >= events) return undefined;
    return record.finishedIndex < events ? record : draft(record, record.invokedIndex);
  }

  get hasManualOperations(): boolean {
    return this.manualPositions.length > 0;
  }

  /** True if the user or a script issued the operation, rather than the background workload. */
  isManual(id: OperationId): boolean {
    return this.manualClients.includes(clientOf(id)) && this.operation(id)?.byHand === true;
  }

  /** Adds a listener for every recorded event. Listeners are called in order and are not cloned. */
  listen(listener: HistoryListener): void {
    this.listeners.push(listener);
  }

  invoke(invocation: OperationInvocation): void {
    if (this.positions.get(invocation.id) !== undefined) {
      throw new Error(`operation ${invocation.id} was already invoked`);
    }
    this.positions.set(invocation.id, this.operations.length);
    if (invocation.byHand) {
      this.manualPositions = [...this.manualPositions, this.operations.length];
      this.manualClients = [...new Set([...this.manualClients, invocation.client])];
    }
    const record = draft(invocation, this.eventCount++);
    this.operations.push(record);
    this.notify(invocationEventOf, record);
  }

  /** Completes an open operation with a reply, or with `unknown` at the client's deadline. */
  complete(id: OperationId, at: number, reply: Reply): void {
    const position = this.positions.get(id);
    const open = position === undefined ? undefined : this.operations.at(position);
    if (position === undefined || open === undefined || open.outcome !== null) {
      throw new Error(`operation ${id} is not open`);
    }
    const record = draft(open, open.invokedIndex);
    record.outcome = reply.outcome;
    record.finishedIndex = this.eventCount++;
    record.finishedAt = at;
    record.reply = reply;
    record.why = reply.why;
    record.seen = reply.seen;
    record.data = reply.data;
    this.operations.set(position, record);
    this.notify(completionEventOf, record);
  }

  private notify(
    eventOf: (record: OperationRecord) => HistoryEvent,
    record: OperationRecord,
  ): void {
    if (this.listeners.length === 0) return;
    const event = eventOf(record);
    for (const listener of this.listeners) listener(event, record);
  }

  clone(): History {
    const copy = new History();
    copy.operations = this.operations.clone();
    copy.positions = this.positions.clone();
    copy.manualPositions = this.manualPositions;
    copy.manualClients = this.manualClients;
    copy.eventCount = this.eventCount;
    return copy;
  }
}

/** Creates an open record. Copies field by field, because object spread is many times slower. */
function draft(from: OperationInvocation, invokedIndex: number): Draft<OperationRecord> {
  return {
    id: from.id,
    client: from.client,
    process: from.process,
    service: from.service,
    op: from.op,
    invokedIndex,
    invokedAt: from.invokedAt,
    deadline: from.deadline,
    place: from.place,
    byHand: from.byHand,
    replica: from.replica,
    outcome: null,
    finishedIndex: -1,
    finishedAt: -1,
    reply: undefined,
    why: undefined,
    seen: undefined,
    data: undefined,
  };
}

function eventOf(
  record: OperationRecord,
  index: number,
  time: Micros,
  type: HistoryEvent['type'],
): Draft<HistoryEvent> {
  const { process, service, op, id } = record;
  return {
    index,
    time,
    process,
    service,
    type,
    f: op.f,
    key: op.key,
    operation: id,
    version: undefined,
    seen: undefined,
    why: undefined,
  };
}

export function invocationEventOf(record: OperationRecord): HistoryEvent {
  const { op } = record;
  const event = eventOf(record, record.invokedIndex, record.invokedAt, 'invoke');
  if (op.f !== 'read') event.version = record.id;
  if (op.f === 'cas') event.seen = op.expected;
  return event;
}

export function completionEventOf(record: OperationRecord): HistoryEvent {
  const { op, outcome } = record;
  const seen = record.seen?.id;
  const event = eventOf(record, record.finishedIndex, record.finishedAt, typeOf(record));
  event.why = record.why;
  if (event.type !== 'ok') return event;
  if (op.f === 'read' || outcome === 'declined') {
    // A declined update counts as a read of the version it saw.
    event.f = 'read';
    event.version = seen;
    return event;
  }
  event.version = record.id;
  if (op.f === 'cas') event.seen = op.expected;
  else if (op.f === 'update') event.seen = seen;
  return event;
}

function typeOf({ id, op, outcome, seen }: OperationRecord): HistoryEvent['type'] {
  switch (outcome) {
    case 'ok':
      return 'ok';
    case 'declined':
      // A declined update changed nothing, but its reply still shows which version it read
      // (`seen`), so record it as `ok`. Record `fail` if that version is unknown, or if the
      // operation is a compare-and-set, because the checker learns nothing from those.
      return op.f === 'cas' || seen === undefined ? 'fail' : 'ok';
    case 'failed':
      return 'fail';
    case 'unknown':
      return 'info';
    case null:
    default:
      throw new Error(`operation ${id} is still open`);
  }
}

export function historyEventsOf(records: readonly OperationRecord[]): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (const record of records) {
    events[record.invokedIndex] = invocationEventOf(record);
    if (record.outcome !== null) events[record.finishedIndex] = completionEventOf(record);
  }
  return events;
}
