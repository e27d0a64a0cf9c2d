import { silencesOf } from '../../../../map/render/space-time.ts';
import { textWidth } from '../../../../map/render/text-width.ts';
import { exactMoment, fineMoment } from '../../../../i18n/format.ts';
import type { DiagramLayout } from './marks.ts';
import type { DiagramLayerProps } from './operations.tsx';

/** Font size of the labels, in em. */
const SIZE = 0.82;
/** If axis ticks are less than this many microseconds apart, their labels need an extra decimal. */
const FINE = 10_000;
/** An idle period compressed by more than this factor gets a zigzag break mark. */
const MUCH = 3;

interface PlayheadTag {
  /** `x` is the playhead's position; `from` and `labelWidth` are its label's left edge and width. */
  readonly x: number;
  readonly labelLeft: number;
  readonly labelWidth: number;
  readonly text: string;
}

export function nowTag(
  { scale, fontSizePx, diagram }: DiagramLayout,
  playhead: number,
): PlayheadTag | null {
  const x = scale.x(playhead);
  if (playhead >= diagram.filter.until || x < scale.left) return null;
  const text = exactMoment(playhead);
  const labelWidth = textWidth(text, SIZE * fontSizePx) + 0.7 * fontSizePx;
  const labelLeft = Math.min(scale.right - labelWidth, Math.max(scale.left, x - labelWidth / 2));
  return { x, labelLeft, labelWidth, text };
}

export function Ticks({
  layout: { scale, rows, fontSizePx },
  playheadTag,
}: Pick<DiagramLayerProps, 'layout'> & { readonly playheadTag: PlayheadTag | null }) {
  const format = scale.tickInterval < FINE ? fineMoment : exactMoment;
  return (
    <g className="st-axis" style={{ fontSize: SIZE * fontSizePx }}>
      {scale.ticks.map(({ x, time }) => {
        const half = textWidth(format(time), SIZE * fontSizePx, 400) / 2 + 0.3 * fontSizePx;
        const isFree =
          !playheadTag ||
          x + half < playheadTag.labelLeft ||
          x - half > playheadTag.labelLeft + playheadTag.labelWidth;
        return (
          <g key={time}>
            <path d={`M${x} 0V${rows.axisY + 4}`} />
            {isFree && (
              <text x={x} y={rows.axisY + 1.25 * fontSizePx} textAnchor="middle">
                {format(time)}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

export function Silences({
  layout: { scale, rows, fontSizePx, diagram },
  textContext,
}: DiagramLayerProps) {
  const perMicro = (scale.right - scale.left) / diagram.filter.visibleDuration;
  const wideOf = (skippedDuration: number): number =>
    textWidth(textContext.text.quiet({ skippedDuration }), SIZE * fontSizePx, 400);
  return (
    <g className="st-axis" style={{ fontSize: SIZE * fontSizePx }}>
      {scale.collapsedGaps.map(({ x1, x2, duration }) => (
        <g key={x1} className="st-fold">
          <rect x={x1} width={x2 - x1} height={rows.axisY} />
          {duration * perMicro > MUCH * (x2 - x1) && <path d={zigzag((x1 + x2) / 2, rows.axisY)} />}
        </g>
      ))}
      {silencesOf(scale, wideOf, fontSizePx).map(({ x, duration: skippedDuration }) => (
        <text key={x} x={x} y={rows.axisY - 0.2 * fontSizePx}>
          {textContext.text.quiet({ skippedDuration })}
        </text>
      ))}
    </g>
  );
}

const zigzag = (x: number, height: number): string => {
  const steps = Math.max(1, Math.floor(height / 12));
  return `M${x} 0${'l3 3l-6 6l3 3'.repeat(steps)}`;
};

/** Draws the playhead and dims everything after it. Its label sits on the axis, where it covers no other text. */
export function Now({
  layout: { scale, rows, fontSizePx },
  playheadTag: { x, labelLeft, labelWidth, text },
}: Pick<DiagramLayerProps, 'layout'> & { readonly playheadTag: PlayheadTag }) {
  return (
    <g className="st-now">
      <rect className="st-later" x={x} width={scale.right - x} height={rows.axisY} />
      <path d={`M${x} 0V${rows.axisY + 0.3 * fontSizePx}`} />
      <rect
        x={labelLeft}
        y={rows.axisY + 0.3 * fontSizePx}
        width={labelWidth}
        height={1.3 * fontSizePx}
        rx={3}
      />
      <text
        x={labelLeft + 0.35 * fontSizePx}
        y={rows.axisY + 1.25 * fontSizePx}
        fontSize={SIZE * fontSizePx}
      >
        {text}
      </text>
    </g>
  );
}
