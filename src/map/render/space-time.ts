/** Geometry of the space-time diagram: one row per replica or client, with idle time collapsed. */

/** An interval of the time axis. `width` is the axis length it takes, in µs: less than `to - from` if collapsed. */
export interface AxisStretch {
  readonly from: number;
  readonly to: number;
  readonly width: number;
}

export interface TimeScale {
  readonly left: number;
  readonly right: number;
  readonly x: (time: number) => number;
  readonly timeAtX: (x: number) => number;
  readonly ticks: readonly { readonly x: number; readonly time: number }[];
  /** Interval between ticks, in microseconds. */
  readonly tickInterval: number;
  /** The idle periods collapsed on the time axis, each with its x range and its simulated duration (`duration`). */
  readonly collapsedGaps: readonly {
    readonly x1: number;
    readonly x2: number;
    readonly duration: number;
  }[];
}

const STEPS = [1, 2, 5].flatMap((step) => [1e3, 1e4, 1e5, 1e6, 1e7].map((unit) => step * unit));
const ASCENDING = STEPS.toSorted((a, b) => a - b);

/** Maps time onto the x range `left` to `right`, which spans `span` µs. `label` is a tick label's width. */
export function timeScale(
  stretches: readonly AxisStretch[],
  span: number,
  { left, right, label }: { left: number; right: number; label: number },
): TimeScale {
  const perMicro = (right - left) / span;
  let edge = right;
  // Lay out backwards from the latest time, which is at the right edge.
  const placed = stretches
    .toReversed()
    .map(({ from, to, width }) => {
      const [x1, x2] = [edge - width * perMicro, edge];
      edge = x1;
      return { from, to, x1, x2, folded: width < to - from };
    })
    .toReversed();
  const first = placed[0];
  const last = placed.at(-1);
  const x = (time: number): number => {
    if (!first || !last) return right;
    if (time < first.from) return first.x1 - (first.from - time) * perMicro;
    const on = placed.find(({ to }) => time <= to);
    if (!on) return last.x2 + (time - last.to) * perMicro;
    return on.x1 + ((time - on.from) * (on.x2 - on.x1)) / (on.to - on.from);
  };
  const timeAtX = (at: number): number => {
    if (!first || !last) return 0;
    const on = placed.find(({ x2 }) => at <= x2) ?? last;
    const share = Math.min(1, Math.max(0, (at - on.x1) / (on.x2 - on.x1)));
    return Math.round(on.from + share * (on.to - on.from));
  };
  const tickInterval = ASCENDING.find((each) => each * perMicro >= label) ?? ASCENDING.at(-1)!;
  const ticks: { x: number; time: number }[] = [];
  const mark = (at: number): void => {
    const place = x(at);
    const before = ticks.at(-1)?.x ?? left - label / 2;
    if (place - before >= label && place <= right - label / 2) ticks.push({ x: place, time: at });
  };
  for (const { from, to, folded } of placed) {
    if (folded) continue;
    const marked = ticks.length;
    for (let at = Math.ceil(from / tickInterval) * tickInterval; at <= to; at += tickInterval)
      mark(at);
    // If this interval contains no round time for a tick, put a tick at its start.
    if (ticks.length === marked) mark(from);
  }
  const collapsedGaps = placed.flatMap(({ from, to, x1, x2, folded }) =>
    folded ? [{ x1, x2, duration: to - from }] : [],
  );
  return { left, right, x, timeAtX, ticks, tickInterval, collapsedGaps };
}

/** Idle periods shorter than this (in microseconds) get no label. */
const MIN_LABELLED_IDLE: number = 1_000_000;

/** Positions a duration label on each long idle period, skipping labels that would overlap. */
export function silencesOf(
  { collapsedGaps, left, right }: Pick<TimeScale, 'collapsedGaps' | 'left' | 'right'>,
  wideOf: (duration: number) => number,
  gap: number,
): readonly { readonly x: number; readonly duration: number }[] {
  const labels: { x: number; duration: number }[] = [];
  let free = left;
  for (const { x1, x2, duration } of collapsedGaps) {
    if (duration < MIN_LABELLED_IDLE) continue;
    const wide = wideOf(duration);
    const x = Math.min(right - wide, Math.max(left, (x1 + x2 - wide) / 2));
    if (x < free) continue;
    labels.push({ x, duration });
    free = x + wide + gap;
  }
  return labels;
}

export interface DiagramRow {
  readonly y: number;
  readonly kind: 'person' | 'copy';
}

/** Row heights, in em. */
const HEAD = 1.4;
const PERSON = 3;
const REPLICA = 2.5;
const REPLICA_MAX = 5;
const FOOT = 1.8;

export interface DiagramRows {
  readonly rows: readonly DiagramRow[];
  readonly height: number;
  readonly axisY: number;
}

/** Lays out the rows, spreading replicas as far as `height` allows. `strips` is the number of fault bars at the top. */
export function layoutDiagramRows(
  kinds: readonly DiagramRow['kind'][],
  letter: number,
  height: number,
  strips: number,
): DiagramRows {
  const people = kinds.filter((kind) => kind === 'person').length;
  const replicas = kinds.length - people;
  const fixed = (HEAD + strips * HEAD + people * PERSON + FOOT) * letter;
  const each = (height - fixed) / Math.max(1, replicas);
  const replicaHeight = Math.min(REPLICA_MAX * letter, Math.max(REPLICA * letter, each));
  let y = (HEAD / 2 + strips * HEAD) * letter;
  const rows = kinds.map((kind): DiagramRow => {
    const high = kind === 'person' ? PERSON * letter : replicaHeight;
    // Draw a client's lifeline below the middle of its row, to leave room for its labels above.
    const at = y + (kind === 'person' ? 0.68 : 0.5) * high;
    y += high;
    return { y: at, kind };
  });
  const axisY = y + (HEAD / 2) * letter;
  return { rows, height: axisY + FOOT * letter, axisY };
}

export interface MessageArrow {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly end: 'arrives' | 'dies' | 'flies' | 'waits';
}

/** A message's timing and outcome. Times are in microseconds, and Infinity for an event that has not happened yet. */
export interface MessagePath {
  readonly sentAt: number;
  readonly dueAt: number;
  readonly endedAt: number;
  readonly status: 'flying' | 'waiting' | 'delivered' | 'died';
  readonly isDroppedAtReceiver: boolean;
}

/** The line of a message dropped in transit ends between 20% and 80% of the way to its receiver. */
const [DEAD_FIRST, DEAD_LAST] = [0.2, 0.8];
/** A message dropped at the receiver ends this many pixels short of the receiver's row. */
export const BEFORE_LINE = 9;

/** Computes a message's line as drawn up to time `until`. `cutY` is the y at which a partition dropped it. */
export function slantOf(
  message: MessagePath,
  scale: TimeScale,
  [y1, y2, cutY]: readonly [from: number, to: number, cutY: number | null],
  until: number,
): MessageArrow {
  const { sentAt, dueAt, endedAt, status: delivery, isDroppedAtReceiver } = message;
  const [x1, down] = [scale.x(sentAt), Math.sign(y2 - y1)];
  const share = Math.min(1, (Math.min(endedAt, until) - sentAt) / Math.max(1, dueAt - sentAt));
  if (delivery === 'died') {
    const x2 = scale.x(endedAt);
    const along = Math.min(DEAD_LAST, Math.max(DEAD_FIRST, share));
    const y = isDroppedAtReceiver ? y2 - down * BEFORE_LINE : (cutY ?? y1 + (y2 - y1) * along);
    return { x1, y1, x2, y2: y, end: 'dies' };
  }
  if (delivery === 'flying' && share < 1) {
    return { x1, y1, x2: scale.x(until), y2: y1 + (y2 - y1) * share, end: 'flies' };
  }
  // End the line at the message's arrival time, even if a busy replica processes it later.
  const x2 = scale.x(Math.min(Math.max(dueAt, sentAt), endedAt, until));
  return { x1, y1, x2, y2, end: delivery === 'delivered' ? 'arrives' : 'waits' };
}

/** Half the width, in pixels, of the cross that marks a dropped message. */
const CROSS = 4.5;
const HEAD_LONG = 8;
const HEAD_WIDE = 3.6;

/** Returns SVG path data for a message. The arrowhead is separate because it is filled. */
export function slantPath({ x1, y1, x2, y2, end }: MessageArrow): {
  linePath: string;
  arrowheadPath: string;
} {
  const linePath = `M${r(x1)} ${r(y1)}L${r(x2)} ${r(y2)}`;
  if (end === 'dies') {
    const cross = `M${r(x2 - CROSS)} ${r(y2 - CROSS)}l${2 * CROSS} ${2 * CROSS}m0 ${-2 * CROSS}l${-2 * CROSS} ${2 * CROSS}`;
    return { linePath: linePath + cross, arrowheadPath: '' };
  }
  if (end === 'flies') return { linePath, arrowheadPath: '' };
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [bx, by] = [x2 - dx * HEAD_LONG, y2 - dy * HEAD_LONG];
  const [wx, wy] = [-dy * HEAD_WIDE, dx * HEAD_WIDE];
  const arrowheadPath = `M${r(x2)} ${r(y2)}L${r(bx + wx)} ${r(by + wy)}L${r(bx - wx)} ${r(by - wy)}Z`;
  return { linePath, arrowheadPath };
}

const r = (value: number): number => Math.round(value * 10) / 10;

export function crossingOf({ x1, y1, x2, y2 }: MessageArrow, y: number): number | null {
  if (y < Math.min(y1, y2) || y > Math.max(y1, y2) || y1 === y2) return null;
  return x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
}

export function distanceTo({ x1, y1, x2, y2 }: MessageArrow, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const along = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.min(1, Math.max(0, along));
  return Math.hypot(x - x1 - share * dx, y - y1 - share * dy);
}

/**
 * Finds an x in [`from`, `to`] where a label of width `wide` covers no `taken` position. Returns `from` if no x is
 * free, or null if the range is empty.
 */
export function freePlace(
  from: number,
  to: number,
  wide: number,
  taken: readonly number[],
): number | null {
  if (to < from) return null;
  for (let x = from; x <= to; x += wide / 2) {
    if (taken.every((at) => at < x - 2 * CROSS || at > x + wide + 2 * CROSS)) return x;
  }
  return from;
}
