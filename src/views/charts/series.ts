import type { Measures, OperationRecord } from '../../engine/index.ts';
import { isServed } from '../../engine/internal.ts';
import { closedByColumn, columnAt, quantileOf } from './buckets.ts';
import type { Columns } from './buckets.ts';

/** One value per column; null where there is no data. */
export type Values = readonly (number | null)[];

export interface Strip {
  readonly id: string;
  readonly name: string;
  readonly answered: readonly number[];
  readonly closed: readonly number[];
}

interface Row {
  readonly id: string;
  readonly name: string;
  readonly operations: readonly OperationRecord[];
}

export function stripsOf(columns: Columns, rows: readonly Row[]): readonly Strip[] {
  return rows.map(({ id, name, operations }) => {
    const closed = closedByColumn(columns, operations);
    return {
      id,
      name,
      closed: closed.map((each) => each.length),
      answered: closed.map((each) => each.filter(isServed).length),
    };
  });
}

/** The p50 (`half`) and p99 (`most`) latency of the successful operations ending in each column, in microseconds. */
export function latencySeries(
  columns: Columns,
  operations: readonly OperationRecord[],
): { readonly half: Values; readonly most: Values } {
  const took = closedByColumn(columns, operations).map((each) =>
    each
      .filter(({ outcome }) => outcome === 'ok')
      .map((operation) => operation.finishedAt - operation.invokedAt),
  );
  return {
    half: took.map((values) => quantileOf(values, 0.5)),
    most: took.map((values) => quantileOf(values, 0.99)),
  };
}

type Samples = Measures['samples'];

/** Returns the messages per second in each chart column. The newest column covers only the time sampled so far. */
export function messagesOf(
  columns: Columns,
  { list }: Samples,
): { readonly sent: Values; readonly serving: Values; readonly died: Values } {
  const rate = (of: (sample: Samples['list'][number]) => number): Values =>
    Array.from({ length: columns.elapsedCount }, (_, column) => {
      const from = column * columns.columnDuration;
      const before = list.findLast(({ at }) => at <= from);
      const after = list.findLast(({ at }) => at <= from + columns.columnDuration);
      if (!after || after.at <= from) return null;
      return ((of(after) - (before ? of(before) : 0)) * 1_000_000) / (after.at - from);
    });
  return {
    sent: rate(({ sent }) => sent),
    serving: rate(({ serving }) => serving),
    died: rate(({ lost }) => lost),
  };
}

/** Per chart column, the peak number of lagging replicas and of diverged keys. */
export function divergenceSeries(
  columns: Columns,
  { list }: Samples,
): { readonly behind: Values; readonly keys: Values } {
  const behind: (number | null)[] = Array.from({ length: columns.elapsedCount }, () => null);
  const keys = [...behind];
  for (const sample of list) {
    const column = columnAt(columns, sample.at);
    if (column >= columns.elapsedCount) continue;
    behind[column] = Math.max(behind[column] ?? 0, sample.behind);
    keys[column] = Math.max(keys[column] ?? 0, sample.keys);
  }
  return { behind, keys };
}
