/**
 * Draws the plot area of a space-time diagram: the lanes, the request bars, the message arrows and
 * the labels. The lanes' names are drawn elsewhere. The plot fills its parent, and scales if the
 * parent's size differs from the layout's.
 */
import type { CSSProperties, ReactNode } from 'react';
import type { Diagram, DiagramPart } from '../../../engine/internal.ts';
import { duration } from '../../text/format.ts';
import { LEADER_FLAG_ICON } from '../log-grid/cell.tsx';
import { afterLinePieces } from './after-line.ts';
import type { LabelChip, DiagramLabelContext } from './labels.ts';
import { criticalPathDurations } from './hops.ts';
import { REQUEST_BAR_HALF_WIDTH } from './layout.ts';
import type { DiagramLayout, PlacedMessage, DiagramPoint } from './layout.ts';
import './diagram.css';

export interface DiagramSelectionProps {
  readonly selected?: DiagramPart | null | undefined;
  /** How each message is related to the selected message or request, by message id. */
  readonly related?: Readonly<Record<number, string>> | undefined;
  readonly onSelect?: ((part: DiagramPart) => void) | undefined;
}

interface Props extends DiagramSelectionProps {
  readonly context: DiagramLabelContext;
  readonly diagram: Diagram;
  readonly layout: DiagramLayout;
  /** The ids of the lanes to highlight. */
  readonly marked?: readonly string[] | undefined;
  readonly children?: ReactNode;
}

const COLOURS = 3;
/**
 * Maps the number of a write or a Raft term to one of the diagram's colours, counted from 1.
 * Returns undefined for 0.
 */
export const diagramColourIndex = (number = 0) =>
  number > 0 ? 1 + ((number - 1) % COLOURS) : undefined;
const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/**
 * Returns the plot's size, and functions that convert layout points (along the time axis, across
 * the lanes) into SVG coordinates and CSS positions.
 */
export function plotGeometry(layout: DiagramLayout, { lanes }: Diagram) {
  const { direction, length, pitch } = layout;
  const xy = ([along, across]: DiagramPoint): DiagramPoint =>
    direction === 'down' ? [across, along] : [along, across];
  const [width, height] = xy([length, pitch * lanes.length]);
  return {
    width,
    height,
    path: (...points: DiagramPoint[]): string =>
      points.map((point) => xy(point).map((n) => n.toFixed(2))).join(' '),
    at: (point: DiagramPoint): CSSProperties => {
      const [x, y] = xy(point);
      return { left: percent(x / width), top: percent(y / height) };
    },
    /** Like `at`, but the result does not change when a plot with a fixed step grows. */
    fixedAt: (point: DiagramPoint): CSSProperties => {
      const [x, y] = xy(point);
      return layout.fixedStep === undefined
        ? { left: percent(x / width), top: percent(y / height) }
        : { left: `${x.toFixed(2)}em`, top: `${y.toFixed(2)}em` };
    },
  };
}

type Geometry = ReturnType<typeof plotGeometry>;

export function LabelChips({ chips }: { readonly chips: readonly LabelChip[] }) {
  return chips.map(({ text, kind, colour }, at) => (
    <span
      key={at}
      className="diagram-chip"
      data-kind={kind}
      data-colour={diagramColourIndex(colour)}
    >
      {kind === 'leader' && LEADER_FLAG_ICON}
      {text}
    </span>
  ));
}

const ARROWHEAD_LENGTH = 0.45;
const PARTITION_LABEL_LENGTH = 4;

/**
 * Returns the SVG path for the tip of an arrow: an arrowhead if the message arrived, a diamond if
 * it is in flight, and a cross if it was lost.
 */
function headOf({ message, start, end: [x, y] }: PlacedMessage, { path }: Geometry): string {
  const { end } = message;
  if (end === 'waiting') return '';
  if (end === 'flying')
    return `M${path([x - 0.15, y], [x, y - 0.15], [x + 0.15, y], [x, y + 0.15])}Z`;
  if (end !== 'arrived') {
    const arm = (side: number) => path([x - 0.3, y - side * 0.3], [x + 0.3, y + side * 0.3]);
    return `M${arm(1)}M${arm(-1)}`;
  }
  const angle = Math.atan2(y - start[1], x - start[0]);
  const barb = (turn: number): DiagramPoint => [
    x - ARROWHEAD_LENGTH * Math.cos(angle + turn),
    y - ARROWHEAD_LENGTH * Math.sin(angle + turn),
  ];
  return `M${path(barb(0.38), [x, y], barb(-0.38))}Z`;
}

function Arrow(props: Props & { readonly placed: PlacedMessage; readonly geometry: Geometry }) {
  const { placed, geometry, diagram, selected, related, onSelect } = props;
  const { message, start, end } = placed;
  const { id, kind, request } = message;
  const turn = Math.min(start[0] + 1.5, end[0]);
  const line =
    message.end === 'waiting'
      ? `M${geometry.path(start)}Q${geometry.path([start[0], end[1]], [turn, end[1]])}L${geometry.path(end)}`
      : `M${geometry.path(start, end)}`;
  const write = diagram.requests.find(({ record }) => record.id === request)?.write;
  const isOver = ['arrived', 'flying', 'waiting', 'unsent'].includes(message.end);
  return (
    <g
      className="diagram-arrow"
      data-kind={kind}
      data-end={isOver ? message.end : 'lost'}
      data-colour={kind === 'write' ? diagramColourIndex(write) : undefined}
      data-related={selected?.kind === 'message' && selected.id === id ? 'selected' : related?.[id]}
      onClick={onSelect && id >= 0 ? () => onSelect({ kind: 'message', id }) : undefined}
    >
      {onSelect && <path className="diagram-reach" d={line} />}
      <path d={line} />
      <path className="diagram-head" d={headOf(placed, geometry)} />
    </g>
  );
}

function Lanes({ diagram, layout, marked, geometry }: Props & { readonly geometry: Geometry }) {
  const { positionOf, acrossOf, now, length, pitch } = layout;
  const line = (lane: number, from: number, to: number) =>
    `M${geometry.path([from, acrossOf(lane)], [to, acrossOf(lane)])}`;
  const band = (lane: number, from: number, to: number, half: number) => {
    const near = acrossOf(lane) - half;
    const far = acrossOf(lane) + half;
    return `M${geometry.path([from, near], [to, near], [to, far], [from, far])}Z`;
  };
  const hasPeers = diagram.lanes.filter(({ kind }) => kind === 'replica').length > 1;
  const hasVotes = diagram.messages.some(({ kind }) => kind === 'ask');
  const startOf = (time: number): number => (time === diagram.from ? 0 : positionOf(time));
  return (
    <>
      {diagram.lanes.map(({ id, states, standing }, lane) => (
        <g key={lane}>
          {marked?.includes(id) && (
            <path className="diagram-marked" d={band(lane, 0, length, 0.48 * pitch)} />
          )}
          <path className="diagram-lane" d={line(lane, 0, length)} />
          {states.map(({ at, role, write }, index) => {
            const end = states[index + 1] ? positionOf(states[index + 1]!.at) : now;
            if (layout.isFar?.(startOf(at), end)) return null;
            const d = line(lane, startOf(at), end);
            return (
              <g key={index}>
                {((role === 'leader' && hasPeers) || (role === 'candidate' && hasVotes)) && (
                  <path className="diagram-role" data-role={role} d={d} />
                )}
                {role !== 'down' && (
                  <path className="diagram-state" data-colour={diagramColourIndex(write)} d={d} />
                )}
              </g>
            );
          })}
          {typeof standing?.timeoutAt === 'number' && (
            <path className="diagram-timer" d={line(lane, now, positionOf(standing.timeoutAt))} />
          )}
        </g>
      ))}
      {diagram.faults.map(({ kind, lane, from, until }, index) => {
        if (lane === null) return null;
        const ends = [startOf(from), until === null ? length : positionOf(until)] as const;
        return kind === 'partition' ? (
          <path key={index} className="diagram-cut" d={line(lane + 0.5, ...ends)} />
        ) : (
          <path
            key={index}
            className="diagram-fault"
            data-kind={kind}
            d={band(lane, ...ends, 0.4)}
          />
        );
      })}
    </>
  );
}

function Requests(props: Props & { readonly geometry: Geometry }) {
  const { diagram, layout, geometry, selected, onSelect, context } = props;
  const { positionOf, acrossOf, now, direction } = layout;
  return diagram.requests.map(({ record, lane, after }) => {
    const { id, invokedAt, finishedAt, outcome } = record;
    const isOpen = outcome === null || finishedAt > diagram.until;
    const start = positionOf(invokedAt);
    const end = isOpen ? now : positionOf(finishedAt);
    if (layout.isFar?.(start, end)) return null;
    const near = acrossOf(lane) - REQUEST_BAR_HALF_WIDTH[direction];
    const far = acrossOf(lane) + REQUEST_BAR_HALF_WIDTH[direction];
    // If this read returned an older value than an earlier read did, draw a line between the two
    // reads. Skip the line if the time axis is vertical, because the request's name would then hide
    // most of it.
    const earlier =
      !context.hidesResults &&
      direction === 'right' &&
      diagram.requests.find((request) => request.record.id === after);
    const since = earlier ? positionOf(earlier.record.finishedAt) : 0;
    return (
      <g key={id}>
        {earlier && earlier.lane !== lane && (
          <path
            className="diagram-after"
            d={afterLinePieces(layout, [since, acrossOf(earlier.lane)], [start, acrossOf(lane)])
              .map((piece) => `M${geometry.path(...piece)}`)
              .join('')}
          />
        )}
        <path
          className="diagram-request"
          data-open={isOpen || undefined}
          data-related={selected?.kind === 'request' && selected.id === id ? 'selected' : undefined}
          d={`M${geometry.path([start, near], [end, near], [end, far], [start, far])}Z`}
          onClick={onSelect && (() => onSelect({ kind: 'request', id }))}
        />
      </g>
    );
  });
}

function Labels({ diagram, layout, geometry }: Props & { readonly geometry: Geometry }) {
  const { direction, acrossOf } = layout;
  const anchorOf = (time: number): number => (time === diagram.from ? 0 : layout.positionOf(time));
  return layout.labels.map(({ lane, start, length, wrapsAt, chips, of, at }) => (
    <span
      key={`${lane} ${of} ${at}`}
      className="diagram-label"
      data-of={of}
      style={{
        // Place the label's anchor (its time), and offset the label from that anchor in em.
        // The label then stays next to its time when the plot is scaled.
        ...geometry.fixedAt([anchorOf(at), acrossOf(lane)]),
        [direction === 'down' ? 'marginTop' : 'marginLeft']:
          `${(start + length / 2 - anchorOf(at)).toFixed(2)}em`,
        ...(wrapsAt !== null && { maxWidth: `${wrapsAt}em` }),
      }}
    >
      <LabelChips chips={chips} />
    </span>
  ));
}

/**
 * Draws the plot. The drawing is hidden from screen readers, which get the diagram as a list of
 * sentences instead. Keyboard selection follows the order of those sentences.
 */
export function DiagramPlot(props: Props) {
  const { context, diagram, layout, marked, selected } = props;
  const { direction, pitch, acrossOf } = layout;
  const geometry = plotGeometry(layout, diagram);
  const hops =
    context.showsTimes && pitch >= 2 && diagram.messages.every(({ kind }) => kind !== 'ask')
      ? criticalPathDurations(diagram)
      : undefined;
  const isRoomy = direction === 'right' && pitch >= 3.6;
  // A partition's label goes at the end of the partition's line, unless the cross that marks a lost
  // message is already there.
  const isEndFree = layout.messages.every(
    ({ message, end }) => message.end !== 'cut' || end[0] < layout.length - PARTITION_LABEL_LENGTH,
  );
  const cuts = diagram.faults.filter(
    ({ kind, until }) => kind === 'partition' && until === null && isEndFree,
  );
  // A plot with a fixed step is never scaled, so it is drawn in em. Positions that were relative to
  // its size would all change whenever it grows.
  const isInEm = layout.fixedStep !== undefined;
  // Render the controls (`children`) before the drawing, so that React updates them first. Removing
  // a focused button forces the browser to lay out the page. That layout is cheap only if the
  // drawing has not changed yet.
  return (
    <div
      className="diagram-plot"
      data-direction={direction}
      data-dimmed={selected ? '' : undefined}
    >
      {props.children}
      <svg
        viewBox={isInEm ? '0 0 1 1' : `0 0 ${geometry.width} ${geometry.height}`}
        style={isInEm ? { width: '1em', height: '1em' } : undefined}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <Lanes {...props} geometry={geometry} />
        <Requests {...props} geometry={geometry} />
        {layout.messages.map((placed) => (
          <Arrow key={placed.message.id} {...props} placed={placed} geometry={geometry} />
        ))}
      </svg>
      <div className="diagram-labels" aria-hidden="true">
        <Labels {...props} geometry={geometry} />
        {layout.messages.map(
          ({ message: { id }, start, end }) =>
            hops?.has(id) && (
              <small
                key={id}
                className="diagram-hop"
                style={geometry.at([(start[0] + end[0]) / 2, (start[1] + end[1]) / 2])}
              >
                {duration(hops.get(id)!)}
              </small>
            ),
        )}
        {isRoomy &&
          cuts.slice(-1).map(({ lane }) => (
            <small
              key={lane}
              className="diagram-cut-name"
              style={geometry.at([layout.length, acrossOf(lane! + 0.5)])}
            >
              {context.text.faults.partition}
            </small>
          ))}
        {diagram.lanes.map(
          ({ id }, lane) =>
            direction === 'right' &&
            marked?.includes(id) && (
              <small
                key={lane}
                className="diagram-marked-name"
                style={geometry.at([0, acrossOf(lane + 0.46)])}
              >
                {context.text.alike}
              </small>
            ),
        )}
      </div>
    </div>
  );
}
