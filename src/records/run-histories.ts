/**
 * What the clients of a run saw, one history per service, model `update-register`: a write carries its
 * version's id; an update's invoke the id it would make, its ok `[seen, made]`; info may take effect
 * from any state, at any later time, or never. A declined update stands as what it asserts: a read of
 * what it saw.
 */
import { INITIAL, mergesAt, readAs } from '../engine/index.ts';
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

/** It has no words for what merges. */
const forJepsen = (history: TimedHistory): TimedHistory =>
  history.model === 'merging' ? history : asTransactions(history);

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

export function runHistories(seen: Seen): TimedHistory[] {
  const { scenario, run, history } = seen;
  const isCalledOnly = (service: string): boolean =>
    scenario.clients.length > 0 && scenario.clients.every((client) => client.service !== service);
  return Object.entries(scenario.services).flatMap(([service, settings]) => {
    // No client saw anything of a service that only others call.
    if (settings.keys && isCalledOnly(service)) return [];
    const keys = Object.keys(settings.initial);
    const merging = keys.filter((key) => mergesAt(settings, key));
    if (merging.length === 0) return [historyOf(seen, service, fileEvents)];
    const registers = history.filter(({ op }) => !merging.includes(op.key));
    const merged = history.filter(({ op }) => merging.includes(op.key));
    const about = historyOf({ scenario, run, history: merged }, service, (record) =>
      mergedEvents(record, settings),
    );
    return [
      ...(merging.length < keys.length
        ? [historyOf({ scenario, run, history: registers }, service, fileEvents)]
        : []),
      { ...about, id: `${about.id}/merging`, model: 'merging', init: null },
    ];
  });
}

type Events = readonly [RecordedEvent, RecordedEvent | null];

function historyOf(
  { scenario, run, history }: Seen,
  service: string,
  eventsOf: (record: OperationRecord) => Events,
): TimedHistory {
  const events: TimedEvent[] = [];
  for (const record of history) {
    if (record.service !== service) continue;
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
function mergedEvents(record: OperationRecord, service: ServiceSettings): Events {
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
  const { op, process, outcome } = record;
  const { key } = op;
  const readsOnly = op.f === 'read' || (op.f === 'update' && outcome === 'declined');
  const f = readsOnly ? 'read' : op.f;
  const made = op.f === 'cas' ? [op.expected, record.id] : record.id;
  const asked = readsOnly ? null : made;
  const invoke: RecordedEvent = { process, type: 'invoke', f, value: asked, key };
  if (outcome === null) return [invoke, null];
  if (outcome === 'ok' || (readsOnly && outcome === 'declined')) {
    const seen = record.seen?.id ?? INITIAL;
    const value = readsOnly ? seen : op.f === 'update' ? [seen, record.id] : made;
    return [invoke, { process, type: 'ok', f, value, key }];
  }
  // A declined cas (mismatch) did not happen, like a failed operation.
  const type = outcome === 'unknown' ? 'info' : 'fail';
  return [invoke, { process, type, f, value: asked, key }];
}
