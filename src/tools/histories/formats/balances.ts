/**
 * Converts a bank's balances from a list to a map by account. Older Jepsen tests and SQL clients
 * record them as lists.
 */
import type { RecordedEvent } from '../../../engine/internal.ts';
import { isMap } from './models.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';

function entryOf(item: unknown, at: number): readonly unknown[] {
  if (Array.isArray(item)) return item;
  return isMap(item) ? [item['id'] ?? item['account'], item['balance']] : [at, item];
}

/**
 * Converts a list of balances, of `[account balance]` pairs or of `{id, balance}` objects to a map
 * from account to balance. Returns any other value unchanged.
 */
export function toBalanceMap(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const entries = value.map(entryOf);
  const balances = new Map(entries.map(([account, balance]) => [String(account), balance]));
  const isWhole = entries.every((entry) => entry.length === 2 && entry[0] !== undefined);
  if (!isWhole || balances.size < entries.length) return value;
  return Object.fromEntries([...balances].sort(([a], [b]) => (a < b ? -1 : 1)));
}

const isAnswer = ({ type, f }: RecordedEvent): boolean => type === 'ok' && f === 'read';

/**
 * Returns the events with each read's balances converted to a map. In a plain list of balances, an
 * account's number is its position. For such lists, this throws if a transfer names an account that
 * the list does not have.
 */
export function withBalanceMaps(
  events: readonly RecordedEvent[],
  lines: readonly number[],
): RecordedEvent[] {
  let accounts = 0;
  for (const { value } of events.filter(isAnswer))
    if (Array.isArray(value) && typeof value[0] === 'number')
      accounts = Math.max(accounts, value.length);
  return events.map((event, at) => {
    const { type, f, value } = event;
    if (isAnswer(event)) return { ...event, value: toBalanceMap(value) };
    if (accounts === 0 || type !== 'invoke' || f !== 'transfer' || !isMap(value)) return event;
    const stray = [value['from'], value['to']].find(
      (account) => !(Number(account) >= 0 && Number(account) < accounts),
    );
    if (stray === undefined) return event;
    throw new HistoryFileError('no-account', lines[at]!, {
      account: inputExcerpt(stray),
      last: accounts - 1,
    });
  });
}
