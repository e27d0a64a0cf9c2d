/**
 * The SVG shapes from which the pictures in the gallery of systems are built. Each shape is
 * positioned by its centre, and its `tone` is the name of a CSS colour variable.
 */
type Tone =
  | 'ink'
  | 'ink2'
  | 'page'
  | 'ok'
  | 'bad'
  | 'wait'
  | 'cut'
  | 'message'
  | 'group-1'
  | 'group-2'
  | 'board'
  | 'board-ink';

interface Placed {
  readonly x: number;
  readonly y?: number;
  readonly tone?: Tone;
}

const MIDDLE = 47;
const colour = (tone: Tone): string => `var(--${tone})`;

/** Draws centred text. Without `y`, it is placed at the bottom of the picture. */
export function Label({ x, y = 78, tone = 'ink2', text }: Placed & { readonly text: string }) {
  return (
    <text x={x} y={y + 5} textAnchor="middle" fill={colour(tone)}>
      {text}
    </text>
  );
}

export function Line(props: {
  readonly d: string;
  readonly tone?: Tone;
  readonly width?: number;
  readonly dashed?: boolean;
}) {
  const { d, tone = 'ink2', width = 2, dashed } = props;
  return (
    <path
      d={d}
      fill="none"
      stroke={colour(tone)}
      strokeWidth={width}
      strokeLinecap="round"
      strokeLinejoin="round"
      strokeDasharray={dashed ? '4 5' : undefined}
    />
  );
}

interface BoxProps extends Placed {
  readonly w?: number;
  readonly h?: number;
  readonly radius?: number;
  readonly text?: string;
  /** Draws only an outline, for what is missing or uncertain. */
  readonly dashed?: boolean;
}

export function Box(props: BoxProps) {
  const { x, y = MIDDLE, w = 24, h = 26, radius = 4, tone = 'ink', text, dashed } = props;
  return (
    <>
      <rect
        x={x - w / 2}
        y={y - h / 2}
        width={w}
        height={h}
        rx={radius}
        fill={colour(dashed ? 'page' : tone)}
        stroke={dashed ? colour(tone) : undefined}
        strokeWidth={1.5}
        strokeDasharray="4 3"
      />
      {text !== undefined && <Label x={x} y={y} tone={dashed ? tone : 'page'} text={text} />}
    </>
  );
}

export function Dot({ radius = 11, ...props }: BoxProps) {
  return <Box {...props} w={2 * radius} h={2 * radius} radius={radius} />;
}

export function CheckMark({ x, y = MIDDLE }: Placed) {
  return (
    <>
      <Dot x={x} y={y} tone="ok" />
      <Line d={`M${x - 5} ${y}l4 4 6-8`} tone="page" />
    </>
  );
}

export function CrossMark({ x, y = MIDDLE, tone = 'cut' }: Placed) {
  return (
    <>
      <Dot x={x} y={y} tone={tone} />
      <Line d={`M${x - 4} ${y - 4}l8 8m0-8l-8 8`} tone="page" />
    </>
  );
}

/** Draws a network connection that has been cut. */
export function CutCable({ x, y = MIDDLE }: Placed) {
  return (
    <>
      <Line d={`M${x - 38} ${y}h76`} tone="cut" dashed />
      <CrossMark x={x} y={y} />
    </>
  );
}

/** Draws a horizontal arrow. It points right, or left if `length` is negative. */
export function Arrow({
  x,
  y = MIDDLE,
  tone = 'ink2',
  length = 32,
}: Placed & { readonly length?: number }) {
  const head = 6 * Math.sign(length);
  return (
    <Line
      d={`M${x - length / 2} ${y}h${length}m${-head} -5l${head} 5l${-head} 5`}
      tone={tone}
      width={1.5}
    />
  );
}

export function ServerIcons({
  x,
  y = 40,
  tone = 'group-2',
  count,
}: Placed & { readonly count: number }) {
  return Array.from({ length: count }, (_, n) => y + 16 * (n - (count - 1) / 2)).map((row) => (
    <g key={row}>
      <Box x={x} y={row} w={40} h={14} radius={3} tone={tone} />
      <Dot x={x + 12} y={row} radius={2} tone="page" />
    </g>
  ));
}

export function DepartureBoard({
  x,
  tone = 'ink',
  name,
  text,
}: Placed & { readonly name: string; readonly text: string }) {
  return (
    <>
      <Box x={x} w={92} h={58} radius={7} tone="page" />
      <Box x={x} y={31} w={88} h={22} tone="board" />
      <Label x={x} y={31} tone="board-ink" text={name} />
      <g fontSize={19} fontWeight={700}>
        <Box x={x} y={58} w={88} h={32} tone={tone} text={text} />
      </g>
    </>
  );
}

export function ProfilePhoto({ x }: Placed) {
  return (
    <>
      <Dot x={x} y={38} radius={23} tone="ok" />
      <Dot x={x} y={38} radius={21} tone="page" />
      <path d={`M${x - 13} 47l9-15 7 10 4-5 6 10z`} fill={colour('ink2')} />
      <Dot x={x + 8} y={29} radius={3.5} tone="board" />
    </>
  );
}

export function LikeHearts({ x, y = MIDDLE, tones }: Placed & { readonly tones: readonly Tone[] }) {
  return (
    <>
      <Box x={x} y={y} w={22 * tones.length + 14} h={30} radius={15} tone="page" />
      {tones.map((tone, n) => (
        <path
          key={tone}
          d={`M${x + 22 * n - 11 * (tones.length - 1)} ${y + 8}l-7.5-8a4.8 4.8 0 0 1 7.5-5.5a4.8 4.8 0 0 1 7.5 5.5z`}
          fill={colour(tone)}
        />
      ))}
    </>
  );
}
