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
  /** `x` is the playhead's position; `from` and `wide` are its label's left edge and width. */
  readonly x: number;
  readonly from: number;
  readonly wide: number;
  readonly text: string;
}

export function nowTag(
  { scale, letter, woven: diagram }: DiagramLayout,
  playhead: number,
): PlayheadTag | null {
  const x = scale.x(playhead);
  if (playhead >= diagram.sight.until || x < scale.left) return null;
  const text = exactMoment(playhead);
  const wide = textWidth(text, SIZE * letter) + 0.7 * letter;
  const from = Math.min(scale.right - wide, Math.max(scale.left, x - wide / 2));
  return { x, from, wide, text };
}

export function Ticks({
  picture: { scale, rows, letter },
  now,
}: Pick<DiagramLayerProps, 'picture'> & { readonly now: PlayheadTag | null }) {
  const format = scale.step < FINE ? fineMoment : exactMoment;
  return (
    <g className="st-axis" style={{ fontSize: SIZE * letter }}>
      {scale.ticks.map(({ x, time }) => {
        const half = textWidth(format(time), SIZE * letter, 400) / 2 + 0.3 * letter;
        const isFree = !now || x + half < now.from || x - half > now.from + now.wide;
        return (
          <g key={time}>
            <path d={`M${x} 0V${rows.axis + 4}`} />
            {isFree && (
              <text x={x} y={rows.axis + 1.25 * letter} textAnchor="middle">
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
  picture: { scale, rows, letter, woven: diagram },
  tongue: context,
}: DiagramLayerProps) {
  const perMicro = (scale.right - scale.left) / diagram.sight.span;
  const wideOf = (lasts: number): number =>
    textWidth(context.says.quiet({ lasts }), SIZE * letter, 400);
  return (
    <g className="st-axis" style={{ fontSize: SIZE * letter }}>
      {scale.folds.map(({ x1, x2, lasts }) => (
        <g key={x1} className="st-fold">
          <rect x={x1} width={x2 - x1} height={rows.axis} />
          {lasts * perMicro > MUCH * (x2 - x1) && <path d={zigzag((x1 + x2) / 2, rows.axis)} />}
        </g>
      ))}
      {silencesOf(scale, wideOf, letter).map(({ x, lasts }) => (
        <text key={x} x={x} y={rows.axis - 0.2 * letter}>
          {context.says.quiet({ lasts })}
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
  picture: { scale, rows, letter },
  now: { x, from, wide, text },
}: Pick<DiagramLayerProps, 'picture'> & { readonly now: PlayheadTag }) {
  return (
    <g className="st-now">
      <rect className="st-later" x={x} width={scale.right - x} height={rows.axis} />
      <path d={`M${x} 0V${rows.axis + 0.3 * letter}`} />
      <rect x={from} y={rows.axis + 0.3 * letter} width={wide} height={1.3 * letter} rx={3} />
      <text x={from + 0.35 * letter} y={rows.axis + 1.25 * letter} fontSize={SIZE * letter}>
        {text}
      </text>
    </g>
  );
}
