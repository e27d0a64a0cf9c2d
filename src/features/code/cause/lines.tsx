/** The drawn part of the diagram. Each piece fills a range of the grid's rows, so nothing is measured. */
import { useId } from 'react';
import type { Micros } from '../../../engine/index.ts';
import { arrowsOf, lostIn, stretchesOf } from './layout.ts';
import type { Row } from './layout.ts';

interface Props {
  readonly rows: readonly Row[];
  readonly replicaCount: number;
  readonly end: Micros;
  readonly selected: number | null;
}

/** From the top of one row to the top of another. The style sheet moves it down to the rows' marks. */
const between = (from: number, to: number) => ({
  gridRow: `${from + 1} / ${Math.max(to, from + 1) + 1}`,
});

/** How far a lost message gets towards its receiver's lifeline, in lanes short of it. */
const SHORT_OF = 0.4;

/** After its last step shown, a leader may have stepped down. Every restart is shown. */
const OPEN_END = { leader: 24, stopped: '100%' };

export function Lines({ rows, replicaCount, end, selected }: Props) {
  const id = useId();
  const arrows = arrowsOf(rows);
  const x = (lane: number): string => `${((lane + 0.5) / replicaCount) * 100}%`;
  return (
    <div className="cause-lines" aria-hidden="true">
      <svg className="cause-lifelines" style={between(0, rows.length)}>
        <marker id={`${id}head`} markerUnits="userSpaceOnUse" refX="11" orient="auto">
          <path d="M0 0l-8 -4v8z" />
        </marker>
        <marker id={`${id}cross`} markerUnits="userSpaceOnUse">
          <path className="cause-cross" d="M-4 -4l8 8m0 -8l-8 8" />
        </marker>
        {Array.from({ length: replicaCount }, (_, lane) => (
          <line key={lane} x1={x(lane)} x2={x(lane)} y2="100%" />
        ))}
      </svg>
      {stretchesOf(rows).map(({ replica, fromRow, toRow, state }) => (
        <svg key={fromRow} data-stretch={state} style={between(fromRow, toRow)}>
          <line
            x1={x(replica)}
            x2={x(replica)}
            y2={toRow < rows.length ? '100%' : OPEN_END[state]}
          />
        </svg>
      ))}
      {rows.map(
        (row, at) =>
          row.kind === 'step' && (
            <svg key={at} data-arrow="lost" style={between(at, at + 1)}>
              {lostIn(row.step, end).map(({ from, to }, index) => (
                <line
                  key={index}
                  x1={x(from)}
                  x2={x(to - SHORT_OF * Math.sign(to - from))}
                  y2={10 + 4 * Math.abs(to - from)}
                  markerEnd={`url(#${id}cross)`}
                />
              ))}
            </svg>
          ),
      )}
      {arrows.map(({ message, fromRow, toRow, isSenderShown, isDelayed }) => (
        <svg
          key={toRow}
          data-arrow={isDelayed ? 'delayed' : 'sent'}
          data-selected={selected === toRow || (isSenderShown && selected === fromRow) || undefined}
          style={between(fromRow, toRow)}
        >
          <line
            x1={x(message.from)}
            y1={isSenderShown ? 0 : -16}
            x2={x(message.to)}
            y2={toRow === fromRow ? 0 : '100%'}
            markerEnd={`url(#${id}head)`}
          />
        </svg>
      ))}
      {/* Drawn last, so that no arrow strikes through a label. */}
      {arrows.map(({ message, fromRow, toRow }) => (
        <svg key={toRow} style={between(fromRow, toRow)}>
          <text
            x={x((message.from + 2 * message.to) / 3)}
            y={toRow === fromRow ? -8 : '67%'}
            dy={-5}
          >
            {message.kind}
          </text>
        </svg>
      ))}
    </div>
  );
}
