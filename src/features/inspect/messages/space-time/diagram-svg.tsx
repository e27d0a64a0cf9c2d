/**
 * The space-time diagram: a row per client and replica, time to the right, messages as slanted lines. Screen readers
 * get a slider and a table instead.
 */
import { memo, useMemo } from 'react';
import type { MessageClass } from '../../../../engine/internal.ts';
import type { CausalHighlight } from './diagram-store.ts';
import { freePlace, slantPath } from '../../../../map/render/space-time.ts';
import type { TimeScale } from '../../../../map/render/space-time.ts';
import { textWidth } from '../../../../map/render/text-width.ts';
import { Now, Silences, Ticks, nowTag } from './axis.tsx';
import { Forks, Rings, UndeliveredMessages, endPlate } from './conflict-parts.tsx';
import { undeliveredPaths } from './conflicts.ts';
import type { DiagramConflict, UndeliveredPath } from './conflicts.ts';
import type { PlacedMessage } from './marks.ts';
import { OperationBarLabels, OperationBars } from './operations.tsx';
import type { DiagramLayerProps } from './operations.tsx';

export interface FaultStrip {
  readonly name: string;
  readonly spans: readonly { readonly from: number; readonly to: number }[];
}

export function DiagramSvg(
  props: DiagramLayerProps & {
    readonly faults: readonly FaultStrip[];
    readonly playhead: number;
    readonly conflicts: readonly DiagramConflict[];
  },
) {
  const { layout, conflicts, playhead } = props;
  const ended = undeliveredPaths(layout, conflicts);
  const now = nowTag(layout, playhead);
  const { width, rows, scale, fontSizePx } = layout;
  const clip = { x: scale.left, y: 0, width: width - scale.left, height: rows.height };
  return (
    <svg width={width} height={rows.height} aria-hidden="true" focusable="false">
      <defs>
        <clipPath id="space-time-plot">
          <rect {...clip} />
        </clipPath>
        <pattern
          id="space-time-cut"
          width="7"
          height="7"
          patternTransform="rotate(45)"
          patternUnits="userSpaceOnUse"
        >
          <path d="M0 0v7" className="st-hatch" />
        </pattern>
      </defs>
      <g clipPath="url(#space-time-plot)">
        <g className="st-glides">
          <Ticks layout={layout} playheadTag={now} />
          <Silences {...props} />
          <PartitionBands {...props} undelivered={ended} />
          <Faults {...props} />
        </g>
        <LineRows layout={layout} />
        <g className="st-glides">
          <Absences {...props} />
          <CausalRanges layout={layout} />
          <Messages
            messages={layout.messages}
            dimmed={layout.diagram.filter.selectedItem !== null}
          />
          <Notes layout={layout} />
          <UndeliveredMessages {...props} undelivered={ended} />
          <Rings layout={layout} conflicts={conflicts} />
          <OperationBars layout={layout} />
        </g>
        {now && <Now layout={layout} playheadTag={now} />}
        <Forks layout={layout} conflicts={conflicts} />
        <g className="st-glides">
          <OperationBarLabels {...props} />
        </g>
      </g>
      <Names layout={layout} />
      <g className="st-axis" style={{ fontSize: 0.82 * fontSizePx }}>
        <path d={`M${scale.left} ${rows.axisY}H${scale.right}`} />
      </g>
    </svg>
  );
}

/** The leftmost x at which shapes are drawn: half a plot width outside the plot, so that scrolling shows no gap. */
const offscreenLeft = ({ left, right }: TimeScale): number => left - (right - left) / 2;

/** Draws each partition as a hatched band between the rows that it separates. */
function PartitionBands({
  layout,
  textContext,
  undelivered,
}: DiagramLayerProps & { readonly undelivered: readonly UndeliveredPath[] }) {
  const { lifelineLayout, rows, scale, fontSizePx, diagram } = layout;
  return lifelineLayout.partitions.map(({ rowAbove, from, to }) => {
    const [top, bottom] = [rows.rows[rowAbove]!.y, rows.rows[rowAbove + 1]!.y];
    const x1 = Math.max(offscreenLeft(scale), scale.x(from));
    const x2 = scale.x(to ?? diagram.filter.until);
    const text = textContext.text.cut;
    const wide = textWidth(text, 0.82 * fontSizePx) + 0.7 * fontSizePx;
    const [y, height] = [top + 0.3 * fontSizePx, bottom - top - 0.6 * fontSizePx];
    const middle = (top + bottom) / 2;
    const died = layout.messages.flatMap(({ arrow }) =>
      arrow.end === 'dies' && arrow.y2 > top && arrow.y2 < bottom ? [arrow.x2] : [],
    );
    const plates = undelivered.flatMap((each) => {
      const plate = endPlate({ layout, textContext }, each);
      const covered = plate ? [0, 0.5, 1].map((part) => plate.x + part * plate.width) : [];
      return [...covered, each.arrow.x2];
    });
    const at = freePlace(
      Math.max(scale.left, x1) + 0.5 * fontSizePx,
      x2 - wide - 0.5 * fontSizePx,
      wide,
      [...died, ...plates],
    );
    return (
      <g key={`${rowAbove} ${from}`} className="st-cut">
        <rect x={x1} y={y} width={Math.max(0, x2 - x1)} height={height} />
        {at !== null && (
          <>
            <rect
              className="st-plate"
              x={at}
              y={middle - 0.65 * fontSizePx}
              width={wide}
              height={1.3 * fontSizePx}
              rx={3}
            />
            <text
              x={at + 0.35 * fontSizePx}
              y={middle + 0.3 * fontSizePx}
              fontSize={0.82 * fontSizePx}
            >
              {text}
            </text>
          </>
        )}
      </g>
    );
  });
}

function Faults({
  layout,
  faults,
}: DiagramLayerProps & { readonly faults: readonly FaultStrip[] }) {
  const { scale, fontSizePx } = layout;
  return faults.map(({ name, spans }, strip) => {
    const y = (0.2 + 1.4 * strip) * fontSizePx;
    const first = Math.max(scale.left, scale.x(spans[0]?.from ?? 0));
    return (
      <g key={name} className="st-fault">
        {spans.map(({ from, to }) => (
          <rect
            key={from}
            x={scale.x(from)}
            y={y}
            width={Math.max(2, scale.x(to) - scale.x(from))}
            height={1.15 * fontSizePx}
          />
        ))}
        <text x={first + 0.4 * fontSizePx} y={y + 0.88 * fontSizePx} fontSize={0.82 * fontSizePx}>
          {name}
        </text>
      </g>
    );
  });
}

function LineRows({ layout: { rows, scale } }: Pick<DiagramLayerProps, 'layout'>) {
  return rows.rows.map(({ y, kind }) => (
    <path key={y} className={`st-line st-${kind}`} d={`M${scale.left} ${y}H${scale.right}`} />
  ));
}

function Absences({ layout, textContext }: DiagramLayerProps) {
  const { lifelineLayout, scale, fontSizePx, diagram, yOf } = layout;
  return lifelineLayout.outages.map(({ endpoint, kind, from, to }) => {
    const y = yOf(endpoint);
    if (y === null) return null;
    const [x1, x2] = [
      Math.max(offscreenLeft(scale), scale.x(from)),
      scale.x(to ?? diagram.filter.until),
    ];
    return (
      <g key={`${endpoint} ${from}`} className={`st-absent st-${kind}`}>
        <path className="st-gap" d={`M${x1} ${y}H${x2}`} />
        <path className="st-dashes" d={`M${x1} ${y}H${x2}`} />
        <text
          x={Math.max(scale.left, x1) + 0.4 * fontSizePx}
          y={y - 0.4 * fontSizePx}
          fontSize={0.82 * fontSizePx}
        >
          {textContext.text[kind]}
        </text>
      </g>
    );
  });
}

function CausalRanges({ layout: { diagram, scale, yOf } }: Pick<DiagramLayerProps, 'layout'>) {
  return diagram.causalRanges.map(({ endpoint, pastUntil, futureFrom }) => {
    const y = yOf(endpoint);
    if (y === null) return null;
    return (
      <g key={endpoint}>
        {pastUntil !== null && scale.x(pastUntil) > scale.left && (
          <path className="st-past" d={`M${offscreenLeft(scale)} ${y}H${scale.x(pastUntil)}`} />
        )}
        {futureFrom !== null && (
          <path
            className="st-future"
            d={`M${Math.max(offscreenLeft(scale), scale.x(futureFrom))} ${y}H${scale.right}`}
          />
        )}
      </g>
    );
  });
}

interface ArrowBatch {
  readonly kind: MessageClass;
  readonly highlight: CausalHighlight;
  readonly isUserMessage: boolean;
  linePath: string;
  arrowheadPath: string;
}

/** Draws messages of the same style as one SVG path, so that hundreds cost no more than a few. */
const Messages = memo(function Messages({
  messages,
  dimmed,
}: {
  readonly messages: readonly PlacedMessage[];
  readonly dimmed: boolean;
}) {
  const batches = useMemo(() => {
    const found = new Map<string, ArrowBatch>();
    for (const { message, arrow } of messages) {
      const { messageClass: kind, highlight, serves } = message;
      const isUserMessage = serves !== 0;
      const key = `${kind} ${highlight} ${isUserMessage}`;
      const batch = found.get(key) ?? {
        kind,
        highlight,
        isUserMessage,
        linePath: '',
        arrowheadPath: '',
      };
      const { linePath, arrowheadPath } = slantPath(arrow);
      batch.linePath += linePath;
      batch.arrowheadPath += arrowheadPath;
      found.set(key, batch);
    }
    const order: readonly CausalHighlight[] = [null, 'future', 'past', 'own'];
    return [...found].toSorted(
      ([, a], [, b]) => order.indexOf(a.highlight) - order.indexOf(b.highlight),
    );
  }, [messages]);
  return (
    <g className="st-messages" data-dimmed={dimmed || undefined}>
      {batches.map(([key, { kind, highlight, isUserMessage, linePath, arrowheadPath }]) => (
        <g
          key={key}
          data-kind={kind}
          data-lit={highlight ?? undefined}
          data-own={isUserMessage || undefined}
        >
          {highlight === 'own' && <path className="st-sheath" d={linePath} />}
          <path className="st-way" d={linePath} />
          <path className="st-head" d={arrowheadPath} />
        </g>
      ))}
    </g>
  );
});

function Notes({ layout }: Pick<DiagramLayerProps, 'layout'>) {
  const { notes, fontSizePx, diagram } = layout;
  const r = 0.3 * fontSizePx;
  const dimmed = diagram.filter.selectedItem !== null;
  return (
    <g className="st-notes" data-dimmed={dimmed || undefined}>
      {notes.map(({ note, x, y }) => {
        const key = `${note.time} ${note.slot}`;
        return note.lines.some(({ event }) => event.kind === 'became-leader') ? (
          <path
            key={key}
            className="st-flag"
            data-lit={note.highlight ?? undefined}
            d={`M${x} ${y}v${-1.1 * fontSizePx}l${0.8 * fontSizePx} ${0.3 * fontSizePx}l${-0.8 * fontSizePx} ${0.3 * fontSizePx}`}
          />
        ) : (
          <path
            key={key}
            data-lit={note.highlight ?? undefined}
            d={`M${x} ${y - r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`}
          />
        );
      })}
    </g>
  );
}

function Names({
  layout: { rowNames, rows, fontSizePx, scale, lifelineLayout },
}: Pick<DiagramLayerProps, 'layout'>) {
  return rowNames.map((name, i) => {
    const { y, kind } = rows.rows[i]!;
    const size = 0.9 * fontSizePx;
    const fits = Math.min(size, (size * (scale.left - 0.6 * fontSizePx)) / textWidth(name, size));
    return (
      <text
        key={lifelineLayout.lifelines[i]!.endpoint}
        className={`st-name st-${kind}`}
        x={0}
        y={y + 0.32 * fontSizePx}
        fontSize={fits}
      >
        {name}
      </text>
    );
  });
}
