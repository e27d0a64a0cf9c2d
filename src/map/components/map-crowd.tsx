import { memo } from 'react';
import { clientMark } from '../render/crowd.ts';
import type { ClientOutcome } from '../render/crowd.ts';
import type { Point, Rect } from '../render/geometry.ts';
import { tagHeight, tagType } from '../render/layout.ts';
import type { MapLayout, ViewportSize } from '../render/layout.ts';
import { textWidth } from '../render/text-width.ts';
import { AS_IMAGE } from './roles.ts';
import './map-crowd.css';

const CLIENT_MARK_OUTCOMES: readonly ClientOutcome[] = [
  'answered',
  'declined',
  'refused',
  'unknown',
  'overdrawn',
  'none',
];

/** Draws the client markers. All markers with the same outcome share one SVG path. */
export function ClientMarks(props: {
  readonly spots: readonly Point[];
  readonly outcomes: readonly ClientOutcome[];
  readonly radius: number;
}) {
  const { spots, outcomes, radius } = props;
  return CLIENT_MARK_OUTCOMES.map((outcome) => {
    const d = spots
      .map((at, i) => (outcomes[i] === outcome ? clientMark(outcome, at, radius) : ''))
      .join('');
    const stroke = (outcome === 'refused' ? 0.6 : 0.25) * radius;
    return (
      d !== '' && (
        <path key={outcome} className={`map-clients-${outcome}`} d={d} strokeWidth={stroke} />
      )
    );
  });
}

type Scale = Pick<MapLayout, 'kind' | 'isPresenterView' | 'unitPx'>;

/** Maximum number of boxes drawn for a queue. The count beside them gives the full length. */
const BOXES = 8;
/** A queue of at least this length is flagged as long. It is well above a normal burst of messages. */
export const LONG_QUEUE = 24;
/** Distance between the boxes that depict a queue, as a fraction of the queue badge's height. */
const STEP = 0.3;

/** Spacing of the boxes that depict a host's request queue. It is tighter on a phone, to leave room for the text. */
const stepOf = ({ kind }: Scale): number => (kind === 'phone' ? 0.6 * STEP : STEP);

export const queueSize = (layout: Scale, longest: string): ViewportSize => ({
  width: (BOXES * stepOf(layout) + 0.7) * tagHeight(layout) + textWidth(longest, tagType(layout)),
  height: tagHeight(layout),
});

export const QueueTag = memo(function QueueTag(props: {
  readonly layout: Scale;
  readonly rect: Rect;
  readonly queueLength: number;
  readonly text: string;
  readonly label?: string;
}) {
  const { layout, rect, queueLength } = props;
  const step = stepOf(layout);
  const { x, y, height: h } = rect;
  return (
    <g
      className="map-queue"
      data-long={queueLength >= LONG_QUEUE ? '' : undefined}
      {...AS_IMAGE}
      aria-label={props.label}
    >
      <rect className="map-plate" {...rect} rx={3} />
      {Array.from({ length: BOXES }, (_, i) => (
        <rect
          key={i}
          className={i < queueLength ? 'map-queue-box' : 'map-queue-free'}
          x={x + (0.25 + i * step) * h}
          y={y + 0.2 * h}
          width={0.7 * step * h}
          height={0.6 * h}
        />
      ))}
      <text
        className="map-strong"
        x={x + (BOXES * step + 0.4) * h}
        y={y + h / 2 + 0.35 * tagType(layout)}
        fontSize={tagType(layout)}
      >
        {props.text}
      </text>
    </g>
  );
});

export type Tone = 'plain' | 'active' | 'wait' | 'bad';

export const textTagSize = (layout: Scale, text: string): ViewportSize => ({
  width: textWidth(text, tagType(layout)) + 0.3 * tagHeight(layout),
  height: 0.9 * tagHeight(layout),
});

export function TextTag(props: {
  readonly layout: Scale;
  readonly rect: Rect;
  readonly text: string;
  readonly tone: Tone;
  readonly id?: string;
  readonly label?: string;
}) {
  const { layout, rect } = props;
  const size = tagType(layout);
  return (
    <g
      className="map-tag"
      data-tone={props.tone}
      data-tag={props.id}
      {...AS_IMAGE}
      aria-label={props.label}
    >
      <rect {...rect} rx={3} />
      <text x={rect.x + rect.width / 2} y={rect.y + rect.height / 2 + 0.35 * size} fontSize={size}>
        {props.text}
      </text>
    </g>
  );
}
