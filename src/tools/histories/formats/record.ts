import type { RecordedModel } from '../../../engine/internal.ts';
import type { TextbookHistory } from '../../model/textbook/history.ts';
import type { BuiltHistory, HistoryBuilder, HistoryMetadata } from './builder.ts';
import { withOthersPending } from './event-order.ts';
import type { HistoryFormat } from './models.ts';
import { RecordError } from './problem.ts';
import type { RecordProblem } from './problem.ts';
import type { SessionTransaction } from './transactions.ts';

export type RecordFormat = 'jsonl' | 'edn' | 'log' | 'textbook';

/** One history as it was parsed from a file, or the problem that made it unreadable. */
export type ReadRecord = { readonly id: string; readonly line: number } & (
  | (BuiltHistory & {
      readonly kind: 'history';
      /** The line number of each event, or null if the history is on a single line. */
      readonly eventLines: readonly number[] | null;
      /**
       * The same history under each other meaning that its unrecognized status values may have.
       * Present only if it has such statuses.
       */
      readonly otherReadings?: readonly ReadRecord[];
      /** The history as it was written, if the file uses textbook notation. */
      readonly textbook?: TextbookHistory;
    })
  | { readonly kind: 'transactions'; readonly sessions: readonly (readonly SessionTransaction[])[] }
  | { readonly kind: 'broken'; readonly problem: RecordProblem }
);

export interface ReadOptions {
  readonly name: string;
  /** The file's format, or null to detect it from the start of the file. */
  readonly format: RecordFormat | null;
  /** The data model to check against. If null, the model named in the file is used, or one is inferred. */
  readonly model: RecordedModel | null;
  /**
   * The initial state to use for every history. If it is undefined, the file's own initial state is
   * used, or one is inferred.
   */
  readonly init?: unknown;
}

export interface HistoryParser {
  push(text: string): ReadRecord[];
  end(): ReadRecord[];
}

/** Converts a `RecordError` to a `broken` record. Rethrows any other error, since that is a bug. */
export function broken(error: unknown, id: string): ReadRecord & { readonly kind: 'broken' } {
  if (!(error instanceof RecordError)) throw error;
  const { problem } = error;
  return { kind: 'broken', id, line: problem.line, problem };
}

export function buildRecord(
  builder: HistoryBuilder,
  { name, model, init }: ReadOptions,
  origin: HistoryFormat,
  line: number,
  metadata: Partial<HistoryMetadata> = {},
): ReadRecord {
  const asked = {
    id: name,
    model: model ?? metadata.model,
    init: init === undefined ? metadata.init : init,
    independent: metadata.independent,
    declaresModel: metadata.declaresModel ?? false,
  };
  try {
    const built = builder.build(asked, origin, line);
    return { kind: 'history', id: name, line, ...built, eventLines: builder.lineNumbers };
  } catch (error) {
    return broken(error, name);
  }
}

/** Returns a copy of the history for each other order of events that its file allows. */
export function inOtherOrders({
  disorder,
  ...record
}: ReadRecord & { readonly kind: 'history' }): ReadRecord[] {
  const { history } = record;
  const clients = disorder?.clients;
  const inOrders = (events: typeof history.events, orders: readonly (readonly number[])[] = []) =>
    orders
      .filter((order) => order.some((at, to) => at !== to))
      .map((order) => ({
        ...record,
        history: { ...history, events: order.map((at) => events[at]!) },
      }));
  const apart = clients?.processes.map((process, at) => ({ ...history.events[at]!, process }));
  return [...inOrders(history.events, disorder?.orders), ...inOrders(apart ?? [], clients?.orders)];
}

/**
 * For a file of concatenated logs whose interleaving is unknown, returns one history for each log.
 * In each, only that log's operations are ordered, and all others are pending. Returns undefined
 * for any other file.
 */
export const byEachLog = ({
  disorder,
  ...record
}: ReadRecord & { readonly kind: 'history' }): ReadRecord[] | undefined =>
  disorder?.logs?.map((log) => ({
    ...record,
    history: { ...record.history, events: withOthersPending(record.history.events, log) },
  }));

/**
 * Parses an initial value that a user typed. It can be JSON or EDN's `nil`, and anything else is
 * taken as a string.
 */
export function initialValueOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text === 'nil' ? null : text;
  }
}
