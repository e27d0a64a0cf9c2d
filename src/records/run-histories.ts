/**
 * What the clients of a run saw, one history per service, model `update-register`: a write carries its
 * version's id; an update's invoke the id it would make, its ok `[seen, made]`; info may take effect
 * from any state, at any later time, or never. A declined update stands as what it asserts: a read of
 * what it saw. CRDTs and payments are no registers, and the live check passes over them: they get a history
 * of their own, model `unchecked`.
 */
import { INITIAL, isRegisterAt, readAs } from '../engine/index.ts';
import type {
  Micros,
  OperationRecord,
  RecordedEvent,
  ServiceSettings,
  Simulation,
} from '../engine/index.ts';
import { writeHistories } from './write.ts';
import type { TimedHistory, WrittenFormat } from './write.ts';

interface TimedEvent {
  readonly event: RecordedEvent;
  readonly time: Micros;
}

/** As a file. EDN is for Jepsen, in its own words, unless it is to have our `updates`. */
export function runText(seen: Seen, format: WrittenFormat, updates = false): string {
  const histories = runHistories(seen);
  return writeHistories(
    format === 'edn' && !updates ? histories.map(forJepsen) : histories,
    format,
  );
}

/** It has no words for what is no register. */
const forJepsen = (history: TimedHistory): TimedHistory =>
  history.model === 'unchecked' ? history : asTransactions(history);

/**
 * The same as transactions, which Jepsen's Elle judges as they are: an update reads and writes. Nil is what
 * nobody had written.
 */
function asTransactions(history: TimedHistory): TimedHistory {
  const events = history.events.map((event): RecordedEvent => {
    return { ...event, f: 'txn', key: null, value: stepsOf(event) };
  });
  return { ...history, model: 'rw-register', init: {}, events };
}

function stepsOf({ type, f, key, value }: RecordedEvent): readonly unknown[] {
  const read = (seen: unknown): unknown => ['r', key, seen === INITIAL ? null : seen];
  const write = (made: unknown): unknown => ['w', key, made];
  if (f === 'read') return [read(type === 'ok' ? value : null)];
  if (f === 'write') return [write(value)];
  // Whoever made an update, or a cas, saw something first; only an ok, or a cas, says what.
  const [seen, made] = Array.isArray(value) ? (value as readonly unknown[]) : [null, value];
  return [read(seen), write(made)];
}

/** All that it takes of a simulation: whoever watches one has that, too. */
export type Seen = Pick<Simulation, 'scenario' | 'run' | 'history'>;

/** A service that no client used has none, unless all are idle: a file without a history is unreadable. */
export function runHistories(seen: Seen): TimedHistory[] {
  const all = Object.entries(seen.scenario.services).flatMap(([service, settings]) =>
    historiesOf(seen, service, settings),
  );
  const used = all.filter(({ events }) => events.length > 0);
  return used.length > 0 ? used : all.slice(0, 1);
}

/** Keys that are no registers have a history of their own. */
function historiesOf(seen: Seen, service: string, settings: ServiceSettings): TimedHistory[] {
  const { scenario, run } = seen;
  const own = seen.history.filter((record) => record.service === service);
  const keys = [...new Set(own.map(({ op }) => op.key))];
  const registers = new Set(keys.filter((key) => isRegisterAt(settings, key)));
  const part = (checked: boolean): Seen => {
    return { scenario, run, history: own.filter(({ op }) => registers.has(op.key) === checked) };
  };
  const rest = historyOf(part(false), service, (record) => uncheckedEvents(record, settings));
  return [
    historyOf(part(true), service, fileEvents),
    { ...rest, id: `${rest.id}/unchecked`, model: 'unchecked', init: null },
  ];
}

type Events = readonly [RecordedEvent, RecordedEvent | null];

function historyOf(
  { scenario, run, history }: Seen,
  service: string,
  eventsOf: (record: OperationRecord) => Events,
): TimedHistory {
  const events: TimedEvent[] = [];
  for (const record of history) {
    const [invoke, completion] = eventsOf(record);
    events[record.invokedIndex] = { event: invoke, time: record.invokedAt };
    if (completion) events[record.finishedIndex] = { event: completion, time: record.finishedAt };
  }
  // Other services' events leave holes.
  const own = events.filter(() => true);
  return {
    id: `${scenario.name}/${scenario.services[service]?.mode ?? ''}/${run.seed}/${service}`,
    model: 'update-register',
    init: INITIAL,
    events: own.map(({ event }) => event),
    times: own.map(({ time }) => time),
  };
}

/** What was asked for, and what was shown then: versions have no one order to be told by. */
function uncheckedEvents(record: OperationRecord, service: ServiceSettings): Events {
  const { op, process, outcome, reply } = record;
  const { key } = op;
  const f = op.f === 'read' ? 'read' : 'update';
  const asked = op.f === 'update' ? { ...op.change } : null;
  const invoke: RecordedEvent = { process, type: 'invoke', f, value: asked, key };
  if (outcome === null) return [invoke, null];
  const { data, is, seen } = reply ?? {};
  const left = data === undefined ? seen : { data, ...(is !== undefined && { is }) };
  const value = outcome === 'ok' && left ? readAs(service, key, left) : asked;
  const type = outcome === 'ok' ? 'ok' : outcome === 'unknown' ? 'info' : 'fail';
  return [invoke, { process, type, f, value, key }];
}

function fileEvents(record: OperationRecord): Events {
  const { op, process, outcome, seen } = record;
  const { key } = op;
  const isAnswered = outcome === 'ok' || outcome === 'declined';
  const isRead =
    op.f === 'read' || (op.f !== 'cas' && outcome === 'declined' && seen !== undefined);
  const isBlind = op.f === 'update' && outcome === 'ok' && seen === undefined;
  const f = isRead ? 'read' : isBlind ? 'write' : op.f;
  const made = op.f === 'cas' ? [op.expected, record.id] : record.id;
  const asked = isRead ? null : made;
  const invoke: RecordedEvent = { process, type: 'invoke', f, value: asked, key };
  if (outcome === null) return [invoke, null];
  if (isRead ? isAnswered && seen !== undefined : outcome === 'ok') {
    const value = isRead ? seen!.id : f === 'update' ? [seen!.id, record.id] : made;
    return [invoke, { process, type: 'ok', f, value, key }];
  }
  // What was declined without a version (a cas that did not match) did not happen, like a failure.
  const type = outcome === 'unknown' ? 'info' : 'fail';
  return [invoke, { process, type, f, value: asked, key }];
}
