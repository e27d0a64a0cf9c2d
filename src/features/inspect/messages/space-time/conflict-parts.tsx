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
  readonly picture: DiagramLayout;
  readonly clashes: readonly DiagramConflict[];
}

/** In the space-time diagram, the gap in em between a conflicting operation's bar and the outline that highlights it. */
const RING = 0.35;

const placedIn = (
  { operations }: DiagramLayout,
  { pair }: DiagramConflict,
): DiagramLayout['operations'] =>
  operations.filter(({ record }) => pair.some(({ id }) => id === record.id));

export function Rings({ picture, clashes }: ConflictProps) {
  const { letter } = picture;
  const [ring, thick] = [RING * letter, BAR * letter];
  const ringed = new Set(clashes.flatMap((clash) => placedIn(picture, clash)));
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

export function Forks({ picture, clashes }: ConflictProps) {
  const { letter, width, rows, scale } = picture;
  const low = (BAR / 2 + RING) * letter;
  return clashes.map((clash, i) => {
    const handle = width - (0.4 + CONFLICT_GUTTER * i) * letter;
    const prongs = placedIn(picture, clash).map(({ x1, x2, y }) => {
      const from = Math.max(scale.left, (x1 + Math.max(x2, x1 + BAR * letter)) / 2);
      return `M${from} ${y + low}H${handle}V${rows.height}`;
    });
    const path = prongs.join('');
    return <path key={clash.pair.map(({ id }) => id).join()} className="st-clash" d={path} />;
  });
}

export function ConflictCaptions({
  tongue: context,
  clashes,
}: {
  readonly tongue: DiagramTextContext;
  readonly clashes: readonly DiagramConflict[];
}) {
  if (clashes.length === 0) return null;
  return (
    <div className="st-clash-words">
      {clashes.map(({ pair: [a, b], untold: undelivered }) => (
        <p key={`${a.id} ${b.id}`}>
          <b>
            {context.says.clash({ a: operationName(context, a), b: operationName(context, b) })}
          </b>{' '}
          {undelivered && context.says.unheard({ place: endName(context, undelivered.to) })}
        </p>
      ))}
    </div>
  );
}

interface Plate {
  readonly x: number;
  readonly wide: number;
  readonly text: string;
}

/** Places a label beside a message's end where it covers no other message. Null if there is no such place. */
export function endPlate(
  { picture: { letter, scale, messages }, tongue: context }: DiagramLayerProps,
  { slant, sent }: UndeliveredPath,
): Plate | null {
  const text = context.says[sent ? 'neverArrived' : 'neverSent'];
  const wide = textWidth(text, 0.82 * letter) + 0.7 * letter;
  const crossed = messages.flatMap((message) => crossingOf(message.slant, slant.y2) ?? []);
  const isFree = (x: number): boolean =>
    x >= scale.left && x + wide <= scale.right && crossed.every((at) => at < x || at > x + wide);
  const gap = 0.6 * letter;
  const x = [slant.x2 + gap, slant.x2 - gap - wide].find(isFree);
  return x === undefined ? null : { x, wide, text };
}

/** Draws each lost or unsent message that caused a violation, up to where it stopped. */
export function UndeliveredMessages(
  props: DiagramLayerProps & { readonly ended: readonly UndeliveredPath[] },
) {
  const { letter } = props.picture;
  return props.ended.map((each) => {
    const { slant, sent } = each;
    const plate = endPlate(props, each);
    return (
      <g key={`${slant.x2} ${slant.y2}`} className="st-untold" data-sent={sent || undefined}>
        <path d={slantPath(slant).line} />
        {plate && (
          <>
            <rect
              className="st-plate"
              x={plate.x}
              y={slant.y2 - 0.65 * letter}
              width={plate.wide}
              height={1.3 * letter}
              rx={3}
            />
            <text x={plate.x + 0.35 * letter} y={slant.y2 + 0.3 * letter} fontSize={0.82 * letter}>
              {plate.text}
            </text>
          </>
        )}
      </g>
    );
  });
}
