import type { TextbookHistory, TextbookOperation } from './history.ts';
import { formatTextbookValue } from './operation.ts';

/** Formats an operation in the notation of Tanenbaum and van Steen, such as `W(x)a`. */
export const operationText = ({ kind, key, value }: TextbookOperation): string =>
  `${kind === 'read' ? 'R' : 'W'}(${key})${formatTextbookValue(value)}`;

/** Returns the first column in which a printed operation can start, after the processes' labels. */
export const firstOperationColumn = ({ processes }: TextbookHistory): number =>
  Math.max(...processes.map(({ length }) => length)) + 2;

/**
 * Formats a history so that parsing the text gives the same operations in the same real-time order.
 * An operation keeps its columns if its text fits into them. If it does not fit, it is widened, and
 * everything after it moves to the right.
 */
export function printTextbookHistory(history: TextbookHistory): string {
  const { processes, operations, initial, isTimed, comments = [] } = history;
  const textOf = (operation: TextbookOperation): string =>
    operationText(operation) + (operation.isOpen ? '...' : '');
  const boundaries = operations
    .flatMap((operation) => [
      { operation, time: operation.start, isEnd: false },
      { operation, time: operation.end, isEnd: true },
    ])
    .toSorted((a, b) => a.time - b.time || Number(b.isEnd) - Number(a.isEnd));
  const lines = new Map(processes.map((process) => [process, `${process}:`]));
  let shift = Math.max(0, firstOperationColumn(history) - (boundaries[0]?.time ?? 0));
  for (const { operation, time, isEnd } of boundaries) {
    const line = lines.get(operation.process)!;
    // A space must separate two operations of one process.
    shift = Math.max(shift, line.length + (isEnd ? 0 : 1) - time);
    const filler = isEnd && !operation.isOpen ? '-' : ' ';
    lines.set(
      operation.process,
      line.padEnd(time + shift, filler) + (isEnd ? '' : textOf(operation)),
    );
  }
  const assignments = [...initial].map(([key, value]) => `${key} = ${formatTextbookValue(value)}`);
  return [
    ...comments,
    ...(assignments.length > 0 ? [`initially ${assignments.join(', ')}`] : []),
    ...[...lines.values()].map((line) => line.trimEnd()),
    ...(isTimed ? [] : ['untimed']),
  ].join('\n');
}

/** `printWithShortGaps` shortens each idle period to this many columns. */
const GAP = 2;

/**
 * Formats a history with its long idle periods shortened. The real-time order of the operations
 * does not change.
 */
export function printWithShortGaps(history: TextbookHistory): string {
  let busyUntil = firstOperationColumn(history) - GAP;
  let shift = 0;
  const operations = history.operations.map((operation) => {
    shift += Math.max(0, operation.start - busyUntil - GAP);
    busyUntil = Math.max(busyUntil, operation.end);
    return { ...operation, start: operation.start - shift, end: operation.end - shift };
  });
  return printTextbookHistory({ ...history, operations });
}
