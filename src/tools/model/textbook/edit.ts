/**
 * Edits a history in textbook notation by rewriting its text, for example when the user drags an
 * operation.
 */
import type { TextbookHistory, TextbookOperation } from './history.ts';
import { UNTIMED_LINE_PATTERN, parseTextbookHistory } from './parse.ts';
import { firstOperationColumn, operationText, printTextbookHistory } from './print.ts';

/** The part of an operation that is moved: all of it, or only one of its ends. */
export type DragHandle = 'whole' | 'start' | 'end';

export interface OperationMove {
  readonly process: string;
  /** The operation's index among the operations of its process. A move never changes that order. */
  readonly position: number;
  readonly grip: DragHandle;
  /** The distance to move, in text columns. A negative number moves to the left. */
  readonly columns: number;
}

const widthOf = ({ start, end }: TextbookOperation): number => end - start;

const startingAt = (operation: TextbookOperation, start: number): TextbookOperation => ({
  ...operation,
  start,
  end: start + widthOf(operation),
});

/**
 * Returns a lane (one process's operations) after the move. The moved operation pushes its
 * neighbours along. No operation can pass the left margin, or become narrower than its text.
 */
function movedLane(lane: readonly TextbookOperation[], move: OperationMove, margin: number) {
  const { position, grip, columns } = move;
  const operation = lane[position]!;
  const leftmost = lane.slice(0, position).reduce((at, other) => at + widthOf(other) + 1, margin);
  const leastWidth = operation.isOpen ? widthOf(operation) : operationText(operation).length;
  const start = Math.max(leftmost, operation.start + columns);
  const moved = {
    whole: startingAt(operation, start),
    start: { ...operation, start: Math.min(start, operation.end - leastWidth) },
    end: { ...operation, end: Math.max(operation.end + columns, operation.start + leastWidth) },
  };
  const result = lane.with(position, moved[operation.isOpen ? 'whole' : grip]);
  for (let at = position + 1; at < result.length; at++)
    result[at] = startingAt(result[at]!, Math.max(result[at]!.start, result[at - 1]!.end + 1));
  for (let at = position - 1; at >= 0; at--) {
    const latest = result[at + 1]!.start - 1 - widthOf(result[at]!);
    result[at] = startingAt(result[at]!, Math.min(result[at]!.start, latest));
  }
  return result;
}

/** Returns the text of `history` after a move. */
export function textAfterMove(history: TextbookHistory, move: OperationMove): string {
  // Print and parse the history first, so that the move uses the columns of the printed text. A
  // printed operation may be wider than the text that the user typed for it.
  const reread = parseTextbookHistory(printTextbookHistory(history));
  const printed = reread.ok ? reread.value : history;
  const operations = printed.processes.flatMap((process) => {
    const lane = printed.operations.filter((operation) => operation.process === process);
    return process === move.process ? movedLane(lane, move, firstOperationColumn(printed)) : lane;
  });
  return printTextbookHistory({ ...printed, operations });
}

/**
 * Sets whether the history's columns represent real time, by removing or adding the line `untimed`.
 * The rest of the text is unchanged.
 */
export function withRealTimeSetting(text: string, isTimed: boolean): string {
  const lines = text.split(/\r\n?|\n/).filter((line) => !UNTIMED_LINE_PATTERN.test(line));
  return (isTimed ? lines : [...lines, 'untimed']).join('\n');
}
