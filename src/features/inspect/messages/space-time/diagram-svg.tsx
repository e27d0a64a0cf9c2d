/**
 * The space-time diagram: a row per client and replica, time to the right, messages as slanted lines. Screen readers
 * get a slider and a table instead.
 */
import { memo, useMemo } from 'react';
import type { MessageClass } from '../../../../engine/index.ts';
import type { Lit } from './diagram-store.ts';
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
    readonly clashes: readonly DiagramConflict[];
  },
) {
  const { picture, clashes, playhead } = props;
  const ended = undeliveredPaths(picture, clashes);
  const now = nowTag(picture, playhead);
  const { width, rows, scale, letter } = picture;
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
          <Ticks picture={picture} now={now} />
          <Silences {...props} />
          <PartitionBands {...props} ended={ended} />
          <Faults {...props} />
        </g>
        <LineRows picture={picture} />
        <g className="st-glides">
          <Absences {...props} />
          <CausalRanges picture={picture} />
          <Messages messages={picture.messages} dimmed={picture.woven.sight.chosen !== null} />
          <Notes picture={picture} />
          <UndeliveredMessages {...props} ended={ended} />
          <Rings picture={picture} clashes={clashes} />
          <OperationBars picture={picture} />
        </g>
        {now && <Now picture={picture} now={now} />}
        <Forks picture={picture} clashes={clashes} />
        <g className="st-glides">
          <OperationBarLabels {...props} />
        </g>
      </g>
      <Names picture={picture} />
      <g className="st-axis" style={{ fontSize: 0.82 * letter }}>
        <path d={`M${scale.left} ${rows.axis}H${scale.right}`} />
      </g>
    </svg>
  );
}

/** The leftmost x at which shapes are drawn: half a plot width outside the plot, so that scrolling shows no gap. */
const offscreenLeft = ({ left, right }: TimeScale): number => left - (right - left) / 2;

/** Draws each partition as a hatched band between the rows that it separates. */
function PartitionBands({
  picture,
  tongue: context,
  ended,
}: DiagramLayerProps & { readonly ended: readonly UndeliveredPath[] }) {
  const { lines, rows, scale, letter, woven: diagram } = picture;
  return lines.partings.map(({ above, from, to }) => {
    const [top, bottom] = [rows.rows[above]!.y, rows.rows[above + 1]!.y];
    const x1 = Math.max(offscreenLeft(scale), scale.x(from));
    const x2 = scale.x(to ?? diagram.sight.until);
    const text = context.says.cut;
    const wide = textWidth(text, 0.82 * letter) + 0.7 * letter;
    const [y, height] = [top + 0.3 * letter, bottom - top - 0.6 * letter];
    const middle = (top + bottom) / 2;
    const died = picture.messages.flatMap(({ slant }) =>
      slant.end === 'dies' && slant.y2 > top && slant.y2 < bottom ? [slant.x2] : [],
    );
    const plates = ended.flatMap((each) => {
      const plate = endPlate({ picture, tongue: context }, each);
      const covered = plate ? [0, 0.5, 1].map((part) => plate.x + part * plate.wide) : [];
      return [...covered, each.slant.x2];
    });
    const at = freePlace(Math.max(scale.left, x1) + 0.5 * letter, x2 - wide - 0.5 * letter, wide, [
      ...died,
      ...plates,
    ]);
    return (
      <g key={`${above} ${from}`} className="st-cut">
        <rect x={x1} y={y} width={Math.max(0, x2 - x1)} height={height} />
        {at !== null && (
          <>
            <rect
              className="st-plate"
              x={at}
              y={middle - 0.65 * letter}
              width={wide}
              height={1.3 * letter}
              rx={3}
            />
            <text x={at + 0.35 * letter} y={middle + 0.3 * letter} fontSize={0.82 * letter}>
              {text}
            </text>
          </>
        )}
      </g>
    );
  });
}

function Faults({
  picture,
  faults,
}: DiagramLayerProps & { readonly faults: readonly FaultStrip[] }) {
  const { scale, letter } = picture;
  return faults.map(({ name, spans }, strip) => {
    const y = (0.2 + 1.4 * strip) * letter;
    const first = Math.max(scale.left, scale.x(spans[0]?.from ?? 0));
    return (
      <g key={name} className="st-fault">
        {spans.map(({ from, to }) => (
          <rect
            key={from}
            x={scale.x(from)}
            y={y}
            width={Math.max(2, scale.x(to) - scale.x(from))}
            height={1.15 * letter}
          />
        ))}
        <text x={first + 0.4 * letter} y={y + 0.88 * letter} fontSize={0.82 * letter}>
          {name}
        </text>
      </g>
    );
  });
}

function LineRows({ picture: { rows, scale } }: Pick<DiagramLayerProps, 'picture'>) {
  return rows.rows.map(({ y, kind }) => (
    <path key={y} className={`st-line st-${kind}`} d={`M${scale.left} ${y}H${scale.right}`} />
  ));
}

function Absences({ picture, tongue: context }: DiagramLayerProps) {
  const { lines, scale, letter, woven: diagram, yOf } = picture;
  return lines.absences.map(({ end, kind, from, to }) => {
    const y = yOf(end);
    if (y === null) return null;
    const [x1, x2] = [
      Math.max(offscreenLeft(scale), scale.x(from)),
      scale.x(to ?? diagram.sight.until),
    ];
    return (
      <g key={`${end} ${from}`} className={`st-absent st-${kind}`}>
        <path className="st-gap" d={`M${x1} ${y}H${x2}`} />
        <path className="st-dashes" d={`M${x1} ${y}H${x2}`} />
        <text
          x={Math.max(scale.left, x1) + 0.4 * letter}
          y={y - 0.4 * letter}
          fontSize={0.82 * letter}
        >
          {context.says[kind]}
        </text>
      </g>
    );
  });
}

function CausalRanges({
  picture: { woven: diagram, scale, yOf },
}: Pick<DiagramLayerProps, 'picture'>) {
  return diagram.reaches.map(({ line, past, future }) => {
    const y = yOf(line);
    if (y === null) return null;
    return (
      <g key={line}>
        {past !== null && scale.x(past) > scale.left && (
          <path className="st-past" d={`M${offscreenLeft(scale)} ${y}H${scale.x(past)}`} />
        )}
        {future !== null && (
          <path
            className="st-future"
            d={`M${Math.max(offscreenLeft(scale), scale.x(future))} ${y}H${scale.right}`}
          />
        )}
      </g>
    );
  });
}

interface Batch {
  readonly kind: MessageClass;
  readonly lit: Lit;
  readonly own: boolean;
  line: string;
  head: string;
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
    const found = new Map<string, Batch>();
    for (const { message, slant } of messages) {
      const { messageClass: kind, lit, serves } = message;
      const own = serves !== 0;
      const key = `${kind} ${lit} ${own}`;
      const batch = found.get(key) ?? { kind, lit, own, line: '', head: '' };
      const { line, head } = slantPath(slant);
      batch.line += line;
      batch.head += head;
      found.set(key, batch);
    }
    const order: readonly Lit[] = [null, 'future', 'past', 'own'];
    return [...found].toSorted(([, a], [, b]) => order.indexOf(a.lit) - order.indexOf(b.lit));
  }, [messages]);
  return (
    <g className="st-messages" data-dimmed={dimmed || undefined}>
      {batches.map(([key, { kind, lit, own, line, head }]) => (
        <g key={key} data-kind={kind} data-lit={lit ?? undefined} data-own={own || undefined}>
          {lit === 'own' && <path className="st-sheath" d={line} />}
          <path className="st-way" d={line} />
          <path className="st-head" d={head} />
        </g>
      ))}
    </g>
  );
});

function Notes({ picture }: Pick<DiagramLayerProps, 'picture'>) {
  const { notes, letter, woven: diagram } = picture;
  const r = 0.3 * letter;
  const dimmed = diagram.sight.chosen !== null;
  return (
    <g className="st-notes" data-dimmed={dimmed || undefined}>
      {notes.map(({ note, x, y }) => {
        const key = `${note.time} ${note.slot}`;
        return note.lines.some(({ happening }) => happening.kind === 'became-leader') ? (
          <path
            key={key}
            className="st-flag"
            data-lit={note.lit ?? undefined}
            d={`M${x} ${y}v${-1.1 * letter}l${0.8 * letter} ${0.3 * letter}l${-0.8 * letter} ${0.3 * letter}`}
          />
        ) : (
          <path
            key={key}
            data-lit={note.lit ?? undefined}
            d={`M${x} ${y - r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`}
          />
        );
      })}
    </g>
  );
}

function Names({
  picture: { names, rows, letter, scale, lines },
}: Pick<DiagramLayerProps, 'picture'>) {
  return names.map((name, i) => {
    const { y, kind } = rows.rows[i]!;
    const size = 0.9 * letter;
    const fits = Math.min(size, (size * (scale.left - 0.6 * letter)) / textWidth(name, size));
    return (
      <text
        key={lines.lines[i]!.end}
        className={`st-name st-${kind}`}
        x={0}
        y={y + 0.32 * letter}
        fontSize={fits}
      >
        {name}
      </text>
    );
  });
}
