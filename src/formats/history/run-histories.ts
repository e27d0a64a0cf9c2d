/**
 * Exports one history per service for external consistency checkers. Each value is replaced by the
 * id of its version, so an update's result is `[version read, version written]`. A declined update
 * becomes a read. Keys that are not registers go into a separate history, marked `unchecked`.
 */
import {
  INITIAL_VERSION_ID,
  isRegisterKey,
  readResultOf,
  recordedEventsOf,
} from '../../engine/internal.ts';
import type {
  Micros,
  OperationRecord,
  RecordedEvent,
  ServiceSettings,
  Simulation,
} from '../../engine/internal.ts';
import { serializeHistories } from './write.ts';
import type { TimedHistory, HistoryFileFormat } from './write.ts';

interface TimedEvent {
  readonly event: RecordedEvent;
  readonly time: Micros;
}

/**
 * Serializes the run's histories. For the EDN format, operations are converted to Jepsen
 * transactions, unless `updates` is true.
 */
export function serializeRunHistories(
  seen: ObservedRun,
  format: HistoryFileFormat,
  updates = false,
): string {
  const histories = historiesOfRun(seen);
  return serializeHistories(
    format === 'edn' && !updates ? histories.map(forJepsen) : histories,
    format,
  );
}

/**
 * Converts a history to Jepsen's transaction format. A history of keys that are not registers
 * (`unchecked`) is returned unchanged.
 */
const forJepsen = (history: TimedHistory): TimedHistory =>
  history.model === 'unchecked' ? history : asTransactions(history);

/** Converts to transactions for Elle: an update becomes a read plus a write, and the initial value becomes nil. */
function asTransactions(history: TimedHistory): TimedHistory {
  const events = history.events.map((event): RecordedEvent => {
    return { ...event, f: 'txn', key: null, value: stepsOf(event) };
  });
  return { ...history, model: 'rw-register', init: {}, events };
}

function stepsOf({ type, f, key, value }: RecordedEvent): readonly unknown[] {
  const read = (seen: unknown): unknown => ['r', key, seen === INITIAL_VERSION_ID ? null : seen];
  const write = (made: unknown): unknown => ['w', key, made];
  if (f === 'read') return [read(type === 'ok' ? value : null)];
  if (f === 'write') return [write(value)];
  // An update or CAS becomes a read and then a write. The value read is known only for a CAS or a successful update.
  const [seen, made] = Array.isArray(value) ? (value as readonly unknown[]) : [null, value];
  return [read(seen), write(made)];
}

/** The part of a simulation needed to export its history, so that observers without a full `Simulation` can export. */
export type ObservedRun = Pick<Simulation, 'scenario' | 'run' | 'history'>;

/**
 * Returns the histories of the run's services, omitting empty histories. If all are empty, the
 * first is kept, so that the exported file can still be read.
 */
export function historiesOfRun(seen: ObservedRun): TimedHistory[] {
  const all = Object.entries(seen.scenario.services).flatMap(([service, settings]) =>
    historiesOf(seen, service, settings),
  );
  const used = all.filter(({ events }) => events.length > 0);
  return used.length > 0 ? used : all.slice(0, 1);
}

/**
 * Splits a service's operations into two histories: the first has the register keys, and the
 * second, marked `unchecked`, has all other keys.
 */
function historiesOf(
  seen: ObservedRun,
  service: string,
  settings: ServiceSettings,
): TimedHistory[] {
  const { scenario, run } = seen;
  const own = seen.history.filter((record) => record.service === service);
  const keys = [...new Set(own.map(({ op }) => op.key))];
  const registers = new Set(keys.filter((key) => isRegisterKey(settings, key)));
  const part = (checked: boolean): ObservedRun => {
    return { scenario, run, history: own.filter(({ op }) => registers.has(op.key) === checked) };
  };
  const rest = historyOf(part(false), service, (record) => uncheckedEvents(record, settings));
  return [
    historyOf(part(true), service, recordedEventsOf),
    { ...rest, id: `${rest.id}/unchecked`, model: 'unchecked', init: null },
  ];
}

type Events = readonly [RecordedEvent, RecordedEvent | null];

function historyOf(
  { scenario, run, history }: ObservedRun,
  service: string,
  eventsOf: (record: OperationRecord) => Events,
): TimedHistory {
  const events: TimedEvent[] = [];
  for (const record of history) {
    const [invoke, completion] = eventsOf(record);
    events[record.invokedIndex] = { event: invoke, time: record.invokedAt };
    if (completion) events[record.finishedIndex] = { event: completion, time: record.finishedAt };
  }
  // `events` is a sparse array, with holes where other services' events would be. `filter` skips
  // the holes.
  const own = events.filter(() => true);
  return {
    id: `${scenario.name}/${scenario.services[service]?.mode ?? ''}/${run.seed}/${service}`,
    model: 'update-register',
    init: INITIAL_VERSION_ID,
    events: own.map(({ event }) => event),
    times: own.map(({ time }) => time),
  };
}

/**
 * Returns the invoke and completion events of an operation on a non-register key. They hold real
 * values instead of version ids.
 */
function uncheckedEvents(record: OperationRecord, service: ServiceSettings): Events {
  const { op, process, outcome, reply } = record;
  const { key } = op;
  const f = op.f === 'read' ? 'read' : 'update';
  const asked = op.f === 'update' ? { ...op.change } : null;
  const invoke: RecordedEvent = { process, type: 'invoke', f, value: asked, key };
  if (outcome === null) return [invoke, null];
  const { data, is, seen } = reply ?? {};
  const left = data === undefined ? seen : { data, ...(is !== undefined && { is }) };
  const value = outcome === 'ok' && left ? readResultOf(service, key, left) : asked;
  const type = outcome === 'ok' ? 'ok' : outcome === 'unknown' ? 'info' : 'fail';
  return [invoke, { process, type, f, value, key }];
}
