/**
 * Supports checking an excerpt, which is a part of a longer history.
 *
 * An excerpt may complete operations that were invoked before it, and may read values that were
 * written outside it. This module fills those gaps with the weakest possible assumptions, so that
 * any violation that a checker then finds is also a violation of the whole history.
 */
import { groupByKey } from '../../../engine/internal.ts';
import type { RecordedEvent } from '../../../engine/internal.ts';
import { expandShortReads } from './answers.ts';
import { isTransaction } from '../../../formats/history/transaction-steps.ts';

/**
 * Makes up a write transaction for each value that the excerpt reads but never writes. Each made-up
 * write has an unknown outcome, and is returned with the position of the event that read its value.
 *
 * `startsLate` means that a high first index is the only sign that the history is an excerpt. That
 * is weak evidence, so in this case no writes are made up for a key that is read as empty: the
 * history is assumed to cover that key from the beginning.
 */
export function synthesizeOutsideWrites(events: readonly RecordedEvent[], startsLate: boolean) {
  const stepsOf = ({ value }: RecordedEvent) => {
    const whole = expandShortReads(value);
    return isTransaction(whole) ? whole : [];
  };
  const isRead = (f: unknown): boolean => f === 'r' || f === 'read';
  const known = new Set(
    events
      .flatMap(stepsOf)
      .flatMap(([f, key, value]) => (isRead(f) ? [] : JSON.stringify([key, value]))),
  );
  const readsOf = (event: RecordedEvent) =>
    event.type === 'ok' ? stepsOf(event).filter(([f]) => isRead(f)) : [];
  const wholeKeys = new Set(
    (startsLate ? events : [])
      .flatMap(readsOf)
      .flatMap(([, key, seen]) => (isEmpty(seen) ? [key] : [])),
  );
  const writes: { readonly event: RecordedEvent; readonly reader: number }[] = [];
  for (const [reader, event] of events.entries()) {
    for (const [, key, seen] of readsOf(event))
      for (const element of [seen ?? []].flat()) {
        const name = JSON.stringify([key, element]);
        if (known.has(name) || wholeKeys.has(key)) continue;
        known.add(name);
        const value = [[Array.isArray(seen) ? 'append' : 'w', key, element]];
        const process = `outside-${writes.length + 1}`;
        writes.push({ event: { ...event, process, type: 'info', value }, reader });
      }
  }
  return writes;
}

/**
 * Moves made-up invocations as early as possible within the order `positions`.
 *
 * If an excerpt holds only an operation's completion, an invocation is made up directly before it.
 * `added` has the positions of those invocations. The real one may have been much earlier, so each
 * is moved to right after its process's previous completion, or else to the start.
 */
export function withEarliestInvocations(
  events: readonly RecordedEvent[],
  positions: readonly number[],
  added: ReadonlySet<number>,
): number[] {
  const completedAt = new Map<RecordedEvent['process'], number>();
  const ranks = new Map<number, number>();
  for (const at of added) {
    const { process } = events[at]!;
    ranks.set(at, (completedAt.get(process) ?? -1) + 0.5);
    completedAt.set(process, at + 1);
  }
  return positions.toSorted((a, b) => (ranks.get(a) ?? a) - (ranks.get(b) ?? b));
}

const REGISTERS = ['register', 'cas-register', 'cas-jepsen', 'cas-strict'];

/**
 * Returns true if an excerpt of a register history explains every value that it reads. A value is
 * explained if the excerpt writes it. Each key may also have one value that is never written, since
 * that can be its initial value. Returns false for other data models, because an excerpt does not
 * reveal their state.
 */
export function explainsAllReadValues(model: string, events: readonly RecordedEvent[]): boolean {
  const nameOf = ({ key }: RecordedEvent, value: unknown): string => JSON.stringify([key, value]);
  const written = new Set(
    events.flatMap((event) =>
      event.f === 'read'
        ? []
        : nameOf(event, event.f === 'cas' ? [event.value].flat()[1] : event.value),
    ),
  );
  const firstByKey = new Map<string | null, string>();
  const isExplained = (event: RecordedEvent): boolean => {
    if (event.type !== 'ok' || event.f === 'write') return true;
    const name = nameOf(event, event.f === 'cas' ? [event.value].flat()[0] : event.value);
    if (written.has(name)) return true;
    if (!firstByKey.has(event.key)) firstByKey.set(event.key, name);
    return firstByKey.get(event.key) === name;
  };
  return REGISTERS.includes(model) && events.every(isExplained);
}

/**
 * Restricts an excerpt to the keys for which `explainsAllReadValues` holds. Operations on other
 * keys are turned into failures, which the checker ignores. Registers are independent, so the
 * remaining keys can be checked alone.
 */
export function withExplainedKeysOnly(
  model: string,
  events: readonly RecordedEvent[],
): RecordedEvent[] {
  const isShown = new Map(
    [...groupByKey(events)].map(([key, own]) => [key, explainsAllReadValues(model, own)]),
  );
  return events.map((event) =>
    event.type === 'invoke' || isShown.get(event.key) ? event : { ...event, type: 'fail' },
  );
}

const isEmpty = (value: unknown): boolean =>
  value === null || value === '' || (Array.isArray(value) && value.length === 0);

/**
 * Given the events of one key, returns true if its reads return values that no event writes. A
 * register is allowed one such value, because that can be its initial value.
 */
function hasUnwritten(model: string, events: readonly RecordedEvent[]): boolean {
  const answers = events.filter(
    ({ type, f }) => type === 'ok' && /^(?:read|get|dequeue|drain)$/.test(f),
  );
  // If the key was read as empty, the history covers it from the beginning, so no earlier write is
  // missing.
  if (answers.some(({ value }) => isEmpty(value))) return false;
  if (REGISTERS.includes(model)) return !explainsAllReadValues(model, events);
  const written = events.flatMap(({ type, value }) =>
    type === 'invoke' && value !== null ? [value] : [],
  );
  const seen = answers.flatMap(({ value }) => value);
  if (model.endsWith('counter')) {
    const most = written.reduce((sum: number, amount) => sum + Math.max(0, Number(amount)), 0);
    return seen.some((value) => Number(value) > most);
  }
  if (model === 'kv-append')
    return seen.some(
      (value) =>
        !written.some(
          (part) => typeof part === 'string' && part !== '' && String(value).startsWith(part),
        ),
    );
  const names = new Set(written.map((value) => JSON.stringify(value)));
  return /set|queue/.test(model) && seen.some((value) => !names.has(JSON.stringify(value)));
}

/**
 * Returns true if the history reads values that only events before its start can explain. This
 * decides whether a history with a high first index is an excerpt. The index alone is not enough,
 * because Jepsen's complete history of a single key also starts at a high index.
 */
export const impliesEarlierWrites = (model: string, events: readonly RecordedEvent[]): boolean =>
  [...groupByKey(events).values()].some((own) => hasUnwritten(model, own));
