/** Logs too long to name each entry: a numbered box for each while they fit, and then a wide cell for each run. */
import type { CSSProperties, ReactNode } from 'react';
import type { CellState, LogCell, LogColumn } from '../../../engine/internal.ts';
import { personInitial, personName } from '../../../i18n/names.ts';
import { useBreakpoint } from '../../../kit/use-breakpoint.ts';
import { widthFor } from '../../log-grid/cell.tsx';
import { LogGrid } from '../../log-grid/log-grid.tsx';
import type { GridCell, GridColumn } from '../../log-grid/log-grid.tsx';
import { useAvailableWidth } from '../../log-grid/use-available-width.ts';
import type { Labels } from '../labels.ts';
import './count.css';

export interface CountedRow {
  readonly name: ReactNode;
  readonly status: ReactNode;
  /** The index of the row that answered the latest read sent to this one. */
  readonly answeredBy?: number;
}

/** A log of so few entries leaves its width to the words beside it. */
export const SHORT_LOG = 3;
/** The width of one entry's box where there is room, in em. */
const BOX = 3;

/** `before` counts the entries to its left. */
type Placed = LogColumn & { readonly before: number };

const sumOf = (numbers: readonly number[]) => numbers.reduce((sum, one) => sum + one, 0);

export const writesIn = (columns: readonly LogColumn[]): number =>
  sumOf(columns.map(({ count }) => count));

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

export const lossTexts = ({ text }: Labels, atRisk: number, lost: number): string[] => [
  ...(atRisk > 0 ? [text.atRisk(atRisk)] : []),
  ...(lost > 0 ? [text.lost(lost)] : []),
];

function nameOf(labels: Labels, { state, clients }: LogCell, count: number): string {
  const { log, writes } = labels.text;
  const names: Partial<Record<CellState, string>> = {
    shared: log.everywhere(count),
    new: log.notEverywhere(count),
    missing: log.missing(count),
    'caught-up': log.caughtUp(count),
    waiting: writes.shapes.waiting,
  };
  const own =
    names[state] ?? lossTexts(labels, state === 'lost' ? 0 : count, state === 'lost' ? count : 0);
  return `${[own, ...clients.map((client) => personName(labels.words, client))].join(', ')} `;
}

export function CountGrid(props: {
  readonly labels: Labels;
  readonly title: string;
  readonly rows: readonly CountedRow[];
  readonly columns: readonly LogColumn[];
  /** How many entries come before the logs part. */
  readonly fork: number | null;
}) {
  const { labels, rows, fork } = props;
  const { words, text, custom } = labels;
  const [widthRef, availableWidth] = useAvailableWidth();
  const isCompact = useBreakpoint('compact');
  const lookOf = ({ state, clients }: LogCell, number: number | '', isWide: boolean) => ({
    shape: state,
    text: `${number}`,
    badge: clients.map((one) => (isWide ? personName : personInitial)(words, one)).join(' '),
  });
  const needOf = ({ cells }: LogColumn, number: number, isWide = false) =>
    Math.max(0, ...cells.map((cell) => (cell ? widthFor(lookOf(cell, number, isWide)) : 0)));
  let total = 0;
  const given = props.columns.map((one) => ({ ...one, before: (total += one.count) - one.count }));
  const isShort = total <= SHORT_LOG;
  const hasRuns =
    !isShort &&
    (total > given.length ||
      sumOf(given.map((one) => needOf(one, one.before + 1))) > availableWidth);
  const hasNames = !isCompact && (isShort || hasRuns);
  const isAlike = (a: Placed, b: Placed, row: number) =>
    hasRuns && b.before !== fork && a.cells[row]?.state === b.cells[row]?.state;
  const columns = runsOf(given, (a, b) => rows.every((_, row) => isAlike(a, b, row))).map(
    (run): Placed => ({
      before: run[0]!.before,
      count: writesIn(run),
      cells: rows.map((_, row) => joined(run, row)),
    }),
  );

  // Each column gets what its text needs, and a share of the rest by its length.
  const needs = columns.map((column) =>
    needOf(column, hasRuns ? column.count : column.before + 1, hasNames),
  );
  const spare = isShort ? Infinity : Math.max(0, availableWidth - sumOf(needs));
  const heads = columns.map(({ before, count }, at): GridColumn => {
    const width = needs[at]! + (spare * count) / total;
    return {
      id: `${at}`,
      name: count > 1 ? `${before + 1}–${before + count}` : `${before + 1}`,
      width: hasRuns ? width : Math.min(width, Math.max(needs[at]!, BOX)),
      ...(before === fork && {
        mark: 'fork',
        head: fork > 0 ? text.log.fork(fork) : text.log.forkAtStart,
      }),
    };
  });
  const used = sumOf(heads.map(({ width }) => width));
  const cellsOf = (row: number) =>
    // What a row lacks for good is not added to what it still waits for.
    runsOf(
      columns,
      (a, b) =>
        isAlike(a, b, row) && (a.cells[row]?.state !== 'missing' || isLoss(a) === isLoss(b)),
    ).flatMap((run, at): (GridCell | null)[] => {
      const [cell, count] = [joined(run, row), writesIn(run)];
      const number = hasRuns ? count : cell?.state === 'missing' ? '' : at + 1;
      const drawn = cell && {
        ...lookOf(cell, number, hasNames),
        name: nameOf(labels, cell, count),
        span: run.length,
      };
      return run.map(() => drawn);
    });
  return (
    <div
      className="log-view"
      style={{ '--entries': `${used}em` } as CSSProperties}
      data-short={isShort || undefined}
      data-reads={rows.some(({ answeredBy = -1 }) => answeredBy >= 0) || undefined}
      data-dense={rows.length > 3 || undefined}
    >
      <LogGrid
        className="log-counts"
        label={custom('title') ?? props.title}
        corner={<span className="sr-only">{text.log.roles.replica}</span>}
        columns={[
          ...heads,
          { id: 'free', kind: 'free', width: isShort ? 0 : Math.max(0, availableWidth - used) },
        ]}
        widthRef={widthRef}
        rows={rows.map(({ name, status, answeredBy = -1 }, row) => ({
          head: name,
          cells: cellsOf(row),
          status: (
            <>
              {answeredBy >= 0 && (
                <b
                  className="log-read"
                  data-way={['up', 'here', 'down'][Math.sign(answeredBy - row) + 1]}
                  style={{ height: `${100 * Math.abs(answeredBy - row)}%` }}
                />
              )}
              <span className="mechanism-status">{status}</span>
            </>
          ),
        }))}
      />
    </div>
  );
}
