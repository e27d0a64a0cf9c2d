/** Completes a part of a history with the weakest assumptions about the rest, so that a violation in it is real. */
import { byKey } from '../../../engine/internal.ts';
import type { RecordedEvent } from '../../../engine/internal.ts';
import { withWholeSteps } from './answers.ts';
import { isTransaction } from '../../../formats/history/transaction-steps.ts';

/**
 * An unanswered transaction for each value that is read but not written here, with the position of its reader. If the
 * history only `startsLate`, a key that is read empty is seen from its beginning, and gets none.
 */
export function outsideWritesOf(events: readonly RecordedEvent[], startsLate: boolean) {
  const stepsOf = ({ value }: RecordedEvent) => {
    const whole = withWholeSteps(value);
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
      for (const one of [seen ?? []].flat()) {
        const name = JSON.stringify([key, one]);
        if (known.has(name) || wholeKeys.has(key)) continue;
        known.add(name);
        const value = [[Array.isArray(seen) ? 'append' : 'w', key, one]];
        const process = `outside-${writes.length + 1}`;
        writes.push({ event: { ...event, process, type: 'info', value }, reader });
      }
  }
  return writes;
}

/**
 * Reorders `positions` so that each `added` invocation, which stands just before its completion, comes as early as it
 * can: at the start, or after its process's previous completion.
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
 * True if an excerpt of registers shows where each value that it reads comes from: it writes the value, or it is the
 * one value with which the key may have begun. Other objects carry state that an excerpt does not show.
 */
export function showsEveryWrite(model: string, events: readonly RecordedEvent[]): boolean {
  const nameOf = ({ key }: RecordedEvent, value: unknown): string => JSON.stringify([key, value]);
  const written = new Set(
    events.flatMap((event) =>
      event.f === 'read'
        ? []
        : nameOf(event, event.f === 'cas' ? [event.value].flat()[1] : event.value),
    ),
  );
  const firstByKey = new Map<string | null, string>();
  const isExplained = (one: RecordedEvent): boolean => {
    if (one.type !== 'ok' || one.f === 'write') return true;
    const name = nameOf(one, one.f === 'cas' ? [one.value].flat()[0] : one.value);
    if (written.has(name)) return true;
    if (!firstByKey.has(one.key)) firstByKey.set(one.key, name);
    return firstByKey.get(one.key) === name;
  };
  return REGISTERS.includes(model) && events.every(isExplained);
}

/** Registers are independent, so those that show every write can be judged alone. The others' operations become failures. */
export function withShownKeysOnly(
  model: string,
  events: readonly RecordedEvent[],
): RecordedEvent[] {
  const isShown = new Map(
    [...byKey(events)].map(([key, own]) => [key, showsEveryWrite(model, own)]),
  );
  return events.map((event) =>
    event.type === 'invoke' || isShown.get(event.key) ? event : { ...event, type: 'fail' },
  );
}

const isEmpty = (value: unknown): boolean =>
  value === null || value === '' || (Array.isArray(value) && value.length === 0);

/** True if one key's answers show values that none of its events writes. A register may have begun with one. */
function hasUnwritten(model: string, events: readonly RecordedEvent[]): boolean {
  const answers = events.filter(
    ({ type, f }) => type === 'ok' && /^(?:read|get|dequeue|drain)$/.test(f),
  );
  // A key that is read empty is seen from its beginning.
  if (answers.some(({ value }) => isEmpty(value))) return false;
  if (REGISTERS.includes(model)) return !showsEveryWrite(model, events);
  const written = events.flatMap(({ type, value }) =>
    type === 'invoke' && value !== null ? [value] : [],
  );
  const seen = answers.flatMap(({ value }) => value);
  if (model.endsWith('counter')) {
    const most = written.reduce((sum: number, one) => sum + Math.max(0, Number(one)), 0);
    return seen.some((value) => Number(value) > most);
  }
  if (model === 'kv-append')
    return seen.some(
      (value) =>
        !written.some(
          (one) => typeof one === 'string' && one !== '' && String(value).startsWith(one),
        ),
    );
  const names = new Set(written.map((one) => JSON.stringify(one)));
  return /set|queue/.test(model) && seen.some((value) => !names.has(JSON.stringify(value)));
}

/**
 * True if a history whose first event is not the test's first shows state that only earlier events explain. A late
 * start alone says nothing: Jepsen's history of one key has it too, and is whole.
 */
export const showsEarlierWrites = (model: string, events: readonly RecordedEvent[]): boolean =>
  [...byKey(events).values()].some((own) => hasUnwritten(model, own));
