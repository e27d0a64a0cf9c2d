/** Fits a long log into its width: a numbered box for each entry while they fit, and then a wide cell for each run. */
import { sum } from 'd3-array';
import type { LogCell, LogColumn } from '../../../engine/internal.ts';

/** A log of so few entries leaves its width to the words beside it. */
export const SHORT_LOG = 3;
/** The width of one entry's box where there is room, in em. */
const BOX = 3;

/** `before` counts the entries to its left. */
type Placed = LogColumn & { readonly before: number };

export const writesIn = (columns: readonly LogColumn[]): number =>
  sum(columns.map(({ count }) => count));

export const isLoss = ({ cells }: LogColumn): boolean =>
  cells.some((cell) => cell?.state === 'lost' || cell?.state === 'at-risk');

/** Splits a list before each item that `isLike` does not join to the previous one. */
function runsOf<T>(items: readonly T[], isLike: (a: T, b: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const [at, item] of items.entries())
    if (at > 0 && isLike(items[at - 1]!, item)) runs.at(-1)!.push(item);
    else runs.push([item]);
  return runs;
}

function joined(run: readonly LogColumn[], row: number): LogCell | null {
  const first = run[0]!.cells[row];
  const clients = new Set(run.flatMap(({ cells }) => cells[row]?.clients ?? []));
  return first ? { ...first, clients: [...clients].slice(-2) } : null;
}

/** `widthOf` gives the em that a cell needs, as a box or as a wide cell. No run crosses the `fork`. */
export function placeRuns(
  given: readonly LogColumn[],
  fork: number | null,
  availableWidth: number,
  widthOf: (cell: LogCell, number: number, isWide: boolean) => number,
) {
  const needOf = ({ cells }: LogColumn, number: number, isWide: boolean) =>
    Math.max(0, ...cells.map((cell) => (cell ? widthOf(cell, number, isWide) : 0)));
  let total = 0;
  const placed = given.map((one) => ({ ...one, before: (total += one.count) - one.count }));
  const isShort = total <= SHORT_LOG;
  const boxes = sum(given.map((one, at) => needOf(one, at + 1, false)));
  const hasRuns = !isShort && (total > given.length || boxes > availableWidth);
  const isWide = isShort || hasRuns;
  const isAlike = (a: Placed, b: Placed, row: number) =>
    hasRuns && b.before !== fork && a.cells[row]?.state === b.cells[row]?.state;
  const columns = runsOf(placed, (a, b) => a.cells.every((_, row) => isAlike(a, b, row))).map(
    (run): Placed => ({
      before: run[0]!.before,
      count: writesIn(run),
      cells: run[0]!.cells.map((_, row) => joined(run, row)),
    }),
  );
  // All columns have one scale, except those whose text needs more.
  const needs = columns.map((column, at) =>
    needOf(column, hasRuns ? column.count : at + 1, isWide),
  );
  let spare = availableWidth;
  let scaled = total;
  const densest = columns
    .map(({ count }, at) => ({ count, need: needs[at]! }))
    .toSorted((a, b) => b.need / b.count - a.need / a.count);
  for (const { count, need } of densest)
    if (need * scaled > spare * count) {
      spare = spare - need;
      scaled = scaled - count;
    }
  const unit = isShort ? BOX : Math.min(spare / Math.max(1, scaled), hasRuns ? Infinity : BOX);
  const widths = needs.map((need, at) => Math.max(need, unit * columns[at]!.count));
  const runsIn = (row: number) =>
    runsOf(
      columns,
      // What a row lacks for good is not added to what it still waits for.
      (a, b) =>
        isAlike(a, b, row) && (a.cells[row]?.state !== 'missing' || isLoss(a) === isLoss(b)),
    ).flatMap((run, at) => {
      const cell = joined(run, row);
      const count = writesIn(run);
      return run.map(
        () => cell && { cell, count, span: run.length, number: hasRuns ? count : at + 1 },
      );
    });
  return { columns, widths, used: sum(widths), isShort, isWide, hasRuns, runsIn };
}
