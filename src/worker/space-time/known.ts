/** Shows the message log and simulation as they were at a given time. Operations that finished later appear pending. */
import { operationsIn } from '../../engine/internal.ts';
import type {
  Flight,
  Micros,
  OperationId,
  OperationRecord,
  Scenario,
  Simulation,
} from '../../engine/internal.ts';
import type { LoggedNote, LoggedMessage, RunLog } from '../../formats/history/run-log.ts';
import { isAbout, focusOf } from '../shared/focus.ts';

export interface RecordedRun {
  readonly until: Micros;
  /** Ordered by send time. */
  readonly messages: readonly LoggedMessage[];
  readonly messageById: (id: number) => LoggedMessage | undefined;
  readonly notes: readonly LoggedNote[];
  readonly operation: (id: OperationId) => OperationRecord | undefined;
  /** Returns the operations that these clients had invoked by `until`, in order. */
  readonly operationsOfClients: (clients: readonly number[]) => readonly OperationRecord[];
}

export function logViewAt(log: RunLog, simulation: Simulation, until: Micros): RecordedRun {
  const messages: LoggedMessage[] = [];
  for (const loggedMessage of log.loggedMessages) {
    if (loggedMessage.flight.sentAt > until) continue;
    messages.push(loggedMessage.endedAt > until ? onItsWay(loggedMessage, until) : loggedMessage);
  }
  // Sort by send time, because retransmitted messages are out of order in the log.
  messages.sort((a, b) => a.flight.sentAt - b.flight.sentAt);
  // Built lazily: only needed when a diagram item is selected.
  let byId: Map<number, LoggedMessage> | null = null;
  return {
    until,
    messages,
    messageById: (id) => {
      byId ??= new Map(messages.map((loggedMessage) => [loggedMessage.flight.id, loggedMessage]));
      return byId.get(id);
    },
    notes: log.notes.filter(({ time }) => time <= until),
    operation: (id) => {
      const record = simulation.operation(id);
      return record && record.invokedAt <= until ? openUntil(record, until) : undefined;
    },
    operationsOfClients: (clients) =>
      simulation.history
        .filter(({ client, invokedAt }) => clients.includes(client) && invokedAt <= until)
        .map((record) => openUntil(record, until)),
  };
}

export function narrowed(
  known: RecordedRun,
  { scenario, replicas }: Pick<Simulation, 'scenario' | 'replicas'>,
  shown: Scenario['shown'],
): RecordedRun {
  if (!shown) return known;
  const concerns = isAbout(focusOf({ ...scenario, shown }));
  const service = Object.keys(scenario.services).indexOf(shown.service);
  const isOther = (id: OperationId): boolean => {
    const operation = id === 0 ? undefined : known.operation(id);
    return operation !== undefined && !concerns(operation);
  };
  return {
    ...known,
    messages: known.messages.filter(
      ({ flight }) => flight.service === service && !isOther(flight.serves),
    ),
    notes: known.notes.filter(
      ({ slot, note }) => replicas[slot]?.service === service && !operationsIn(note).some(isOther),
    ),
    operationsOfClients: (clients) => known.operationsOfClients(clients).filter(concerns),
  };
}

function onItsWay(loggedMessage: LoggedMessage, until: Micros): LoggedMessage {
  // Copy field by field: a `Flight` has getters, which spreading would miss.
  const { flight: now } = loggedMessage;
  const known: Flight = {
    id: now.id,
    service: now.service,
    from: now.from,
    to: now.to,
    messageClass: now.messageClass,
    kind: now.kind,
    serves: now.serves,
    carries: now.carries,
    cause: now.cause,
    depth: now.depth,
    sentAt: now.sentAt,
    route: now.route,
    dueAt: now.dueAt,
    payload: now.payload,
    status: loggedMessage.heldAtReceiverSince <= until ? 'waiting' : 'flying',
    death: null,
  };
  return { ...loggedMessage, flight: known, endOrder: Infinity, endedAt: Infinity };
}

function openUntil(record: OperationRecord, until: Micros): OperationRecord {
  if (record.outcome === null || record.finishedAt <= until) return record;
  const { why: _why, seen: _seen, data: _data, reply: _reply, ...open } = record;
  return { ...open, outcome: null, finishedAt: -1, finishedIndex: -1 };
}
