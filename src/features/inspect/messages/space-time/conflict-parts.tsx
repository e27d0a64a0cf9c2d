/**
 * Draws rings around two conflicting operations in the space-time diagram, and a line from them to their explanation
 * below. The line runs outside the plot, so that it is not mistaken for a message.
 */
import { crossingOf, slantPath } from '../../../../map/render/space-time.ts';
import { textWidth } from '../../../../map/render/text-width.ts';
import { operationName } from '../../../../wording/parts.ts';
import type { DiagramConflict, UndeliveredPath } from './conflicts.ts';
import { CONFLICT_GUTTER } from './marks.ts';
import type { DiagramLayout } from './marks.ts';
import { BAR } from './operations.tsx';
import type { DiagramLayerProps } from './operations.tsx';
import { endName } from './text-context.ts';
import type { DiagramTextContext } from './text-context.ts';

interface ConflictProps {
  readonly layout: DiagramLayout;
  readonly conflicts: readonly DiagramConflict[];
}

/** In the space-time diagram, the gap in em between a conflicting operation's bar and the outline that highlights it. */
const RING = 0.35;

const placedIn = (
  { operations }: DiagramLayout,
  { operations: pair }: DiagramConflict,
): DiagramLayout['operations'] =>
  operations.filter(({ record }) => pair.some(({ id }) => id === record.id));

export function Rings({ layout, conflicts }: ConflictProps) {
  const { fontSizePx } = layout;
  const [ring, thick] = [RING * fontSizePx, BAR * fontSizePx];
  const ringed = new Set(conflicts.flatMap((clash) => placedIn(layout, clash)));
  return [...ringed].map(({ record, x1, x2, y }) => (
    <rect
      key={record.id}
      className="st-clash"
      x={x1 - ring}
      y={y - thick / 2 - ring}
      width={Math.max(thick, x2 - x1) + 2 * ring}
      height={thick + 2 * ring}
      rx={ring}
    />
  ));
}

export function Forks({ layout, conflicts }: ConflictProps) {
  const { fontSizePx, width, rows, scale } = layout;
  const low = (BAR / 2 + RING) * fontSizePx;
  return conflicts.map((clash, i) => {
    const handle = width - (0.4 + CONFLICT_GUTTER * i) * fontSizePx;
    const prongs = placedIn(layout, clash).map(({ x1, x2, y }) => {
      const from = Math.max(scale.left, (x1 + Math.max(x2, x1 + BAR * fontSizePx)) / 2);
      return `M${from} ${y + low}H${handle}V${rows.height}`;
    });
    const path = prongs.join('');
    return <path key={clash.operations.map(({ id }) => id).join()} className="st-clash" d={path} />;
  });
}

export function ConflictCaptions({
  textContext,
  conflicts,
}: {
  readonly textContext: DiagramTextContext;
  readonly conflicts: readonly DiagramConflict[];
}) {
  if (conflicts.length === 0) return null;
  return (
    <div className="st-clash-words">
      {conflicts.map(({ operations: [a, b], undelivered }) => (
        <p key={`${a.id} ${b.id}`}>
          <b>
            {textContext.text.clash({
              firstOperation: operationName(textContext, a),
              secondOperation: operationName(textContext, b),
            })}
          </b>{' '}
          {undelivered &&
            textContext.text.unheard({ place: endName(textContext, undelivered.toSlot) })}
        </p>
      ))}
    </div>
  );
}

interface Plate {
  readonly x: number;
  readonly width: number;
  readonly text: string;
}

/** Places a label beside a message's end where it covers no other message. Null if there is no such place. */
export function endPlate(
  { layout: { fontSizePx, scale, messages }, textContext }: DiagramLayerProps,
  { arrow, wasSent }: UndeliveredPath,
): Plate | null {
  const text = textContext.text[wasSent ? 'neverArrived' : 'neverSent'];
  const width = textWidth(text, 0.82 * fontSizePx) + 0.7 * fontSizePx;
  const crossed = messages.flatMap((message) => crossingOf(message.arrow, arrow.y2) ?? []);
  const isFree = (x: number): boolean =>
    x >= scale.left && x + width <= scale.right && crossed.every((at) => at < x || at > x + width);
  const gap = 0.6 * fontSizePx;
  const x = [arrow.x2 + gap, arrow.x2 - gap - width].find(isFree);
  return x === undefined ? null : { x, width, text };
}

/** Draws each lost or unsent message that caused a violation, up to where it stopped. */
export function UndeliveredMessages(
  props: DiagramLayerProps & { readonly undelivered: readonly UndeliveredPath[] },
) {
  const { fontSizePx } = props.layout;
  return props.undelivered.map((each) => {
    const { arrow, wasSent } = each;
    const plate = endPlate(props, each);
    return (
      <g key={`${arrow.x2} ${arrow.y2}`} className="st-untold" data-sent={wasSent || undefined}>
        <path d={slantPath(arrow).linePath} />
        {plate && (
          <>
            <rect
              className="st-plate"
              x={plate.x}
              y={arrow.y2 - 0.65 * fontSizePx}
              width={plate.width}
              height={1.3 * fontSizePx}
              rx={3}
            />
            <text
              x={plate.x + 0.35 * fontSizePx}
              y={arrow.y2 + 0.3 * fontSizePx}
              fontSize={0.82 * fontSizePx}
            >
              {plate.text}
            </text>
          </>
        )}
      </g>
    );
  });
}
