/** The parts of a strip, which the live metrics and the mechanism `lanes` share. */
import { memo } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { Cell } from './cell.tsx';
import type { DrawnMark } from './cell.tsx';
import './track.css';

/** From the top of a cell to its bottom. */
export const STACKED_MARKS = ['lost', 'atRisk', 'wrong', 'silent', 'answered'] as const;

type Marks = Readonly<Partial<Record<DrawnMark, number>>>;

export interface TrackCell {
  readonly from: number;
  readonly to: number;
  readonly marks: Marks;
}

/** Other violations are drawn like stale reads. One more mark would make the strip hard to read. */
export const drawnCount = (marks: Marks, mark: DrawnMark): number =>
  (marks[mark] ?? 0) + (mark === 'wrong' ? (marks.violation ?? 0) : 0);

const percent = (length: number, span: number): string => `${(100 * length) / span}%`;

/** Placed by its time alone, so that it is not touched again when the strip moves on. */
const PlacedCell = memo(function PlacedCell({
  from,
  to,
  marks,
  span,
}: TrackCell & { readonly span: number }) {
  const parts = STACKED_MARKS.map((mark) => [mark, drawnCount(marks, mark)] as const).filter(
    ([, count]) => count > 0,
  );
  return (
    <Cell parts={parts} style={{ left: percent(from, span), width: percent(to - from, span) }} />
  );
});

/** One lane's cells, from `start` for the length of `span`. Its children move with the cells. */
export function Track({
  cells,
  start = 0,
  span,
  children,
  ...attributes
}: ComponentProps<'div'> & {
  readonly cells: readonly TrackCell[];
  readonly start?: number;
  readonly span: number;
}) {
  return (
    <div className="live-lane" {...attributes}>
      <div style={{ translate: percent(-start, span) }}>
        {cells.map((cell) => (
          <PlacedCell key={cell.from} {...cell} span={span} />
        ))}
        {children}
      </div>
    </div>
  );
}

export function KeyEntry({
  mark,
  children,
}: {
  readonly mark: DrawnMark;
  readonly children: ReactNode;
}) {
  return (
    <span className="strip-key-entry" data-mark={mark}>
      <Cell parts={[[mark, 1]]} />
      {children}
    </span>
  );
}
