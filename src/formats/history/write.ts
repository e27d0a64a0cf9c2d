import { isTransaction } from './transaction-steps.ts';
import type { Micros, RecordedEvent, RecordedHistory } from '../../engine/internal.ts';

export interface TimedHistory extends RecordedHistory {
  /** The time of each event. Jepsen's charts need the times, but checkers do not. */
  readonly times?: readonly Micros[];
}

export type HistoryFileFormat = 'jsonl' | 'edn';

export function serializeHistories(
  histories: readonly TimedHistory[],
  format: HistoryFileFormat,
): string {
  if (format === 'jsonl') return histories.map((history) => `${jsonLine(history)}\n`).join('');
  const single = histories.length === 1;
  return histories
    .map((history) => {
      const events = `${ednEvents(history).join('\n')}\n`;
      // EDN has one event per line. Several histories in one file are each wrapped in brackets to keep them apart.
      return `${header(history)}\n${single ? events : `[\n${events}]\n`}`;
    })
    .join('');
}

function jsonLine({ id, model, init, events }: RecordedHistory): string {
  const rows = events.map(({ process, type, f, value, key }) =>
    key === null ? [process, type, f, value] : [process, type, f, value, key],
  );
  return JSON.stringify({ id, model, init, events: rows });
}

/**
 * Returns an EDN comment with the metadata that Jepsen's format lacks. Only this project's reader
 * interprets the comment.
 */
function header(history: RecordedHistory): string {
  const { id, model, init, events } = history;
  const fields = [
    `:id ${edn(id)}`,
    `:model :${model}`,
    `:init ${edn(init)}`,
    `:independent ${isKeyed(history)}`,
    `:events ${events.length}`,
  ];
  return `;; {${fields.join(', ')}}`;
}

/** True if every event has a key. Values are then written as `[key value]`, as in `jepsen.independent`. */
const isKeyed = ({ events }: RecordedHistory): boolean => events.every(({ key }) => key !== null);

function ednEvents(history: TimedHistory): string[] {
  const { events, times } = history;
  const keyed = isKeyed(history);
  return events.map((event, index) => {
    const { process, type, f, key } = event;
    const fields = [
      `:index ${index}`,
      // Jepsen's times are in nanoseconds.
      ...(times ? [`:time ${times[index]! * 1000}`] : []),
      `:type :${type}`,
      `:process ${edn(process)}`,
      `:f :${f}`,
      ...(keyed || key === null ? [] : [`:key ${edn(key)}`]),
      `:value ${keyed ? `[${name(key!)} ${ednValue(event)}]` : ednValue(event)}`,
    ];
    return `{${fields.join(', ')}}`;
  });
}

/** Formats the event's value as EDN. Each transaction step starts with a keyword, such as `:r`, as Elle expects. */
function ednValue({ f, value }: RecordedEvent): string {
  if (f !== 'txn' || !isTransaction(value)) return edn(value);
  const steps = value.map(([step, key, of]) => `[:${String(step)} ${edn(key)} ${edn(of)}]`);
  return `[${steps.join(' ')}]`;
}

function edn(value: RecordedEvent['value']): string {
  if (value === null || value === undefined) return 'nil';
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, of]) => {
    const word = /^[a-zA-Z][\w-]*$/.test(key) ? `:${key}` : name(key);
    return `${word} ${edn(of)}`;
  });
  return `{${fields.join(', ')}}`;
}

/** Writes integer-like keys as numbers, as Jepsen expects, and others as strings. */
const name = (key: string): string => (/^(0|[1-9]\d{0,14})$/.test(key) ? key : edn(key));
