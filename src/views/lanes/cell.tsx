import type { CSSProperties } from 'react';
import type { CellMark } from '../../engine/internal.ts';
import './cell.css';

/** What the requests in a stretch of a lane got, stacked by their numbers. Live runs and recordings are drawn with it. */
export function Cell(props: {
  readonly parts: readonly (readonly [mark: CellMark, count: number])[];
  readonly style?: CSSProperties;
}) {
  return (
    <span className="lane-cell" style={props.style}>
      {props.parts.map(([mark, count]) => (
        <i key={mark} data-state={mark} style={{ flexGrow: count }} />
      ))}
    </span>
  );
}
