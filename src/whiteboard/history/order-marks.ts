import type { TextbookHistory } from '../../tools/model.ts';

/** A mark on an operation's bar that shows its place in a valid order. */
export interface OrderMark {
  /** The operation's index in the history. */
  readonly index: number;
  readonly lane: number;
  readonly column: number;
}

/**
 * Places a mark on each operation of `order`. For a linearization, each mark is an instant at which its operation can
 * take effect, so the marks go from left to right. For any other order, a mark is in the middle of its bar.
 */
export function orderMarks(
  { operations, processes }: TextbookHistory,
  order: readonly number[],
  isLinearization: boolean,
): OrderMark[] {
  const ordered = order.map((index) => operations[index]!);
  const lastColumn = Math.max(...operations.map(({ end }) => end));
  return ordered.map(({ process, start, end }, position) => {
    const earliest = Math.max(...ordered.slice(0, position + 1).map((other) => other.start));
    const latest = Math.min(
      ...ordered.slice(position).map((other) => (other.isOpen ? lastColumn : other.end)),
    );
    // In a linearization, the mark must lie between `earliest` and `latest`, and `share` says how
    // far along. All three values only grow from one operation to the next, so a mark is never to
    // the left of the previous one.
    const share = (position + 1) / (order.length + 1);
    const column = isLinearization ? earliest + share * (latest - earliest) : (start + end) / 2;
    return { index: order[position]!, lane: processes.indexOf(process), column };
  });
}
