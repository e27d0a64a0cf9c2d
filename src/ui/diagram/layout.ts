/** Lays a diagram out. Positions are in em: `along` the time axis, and `across` the lanes. */
import type { Diagram, DiagramMessage, Micros } from '../../engine/internal.ts';
import { evenAxis, trueAxis } from './axis.ts';
import type { Axis, Distance } from './axis.ts';
import type { Label } from './labels.ts';
import { CHIP_HEIGHT, sizeOf } from './measure.ts';

export interface Space {
  /** Where time runs. */
  readonly direction: 'right' | 'down';
  readonly length: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  /** Makes the axis true, and this long. */
  readonly span?: Micros | undefined;
  /** The span takes exactly the whole axis, because something else is aligned with it. */
  readonly isFlush?: boolean | undefined;
}

export type Point = readonly [along: number, across: number];

interface PlacedLabel extends Label {
  /** Where it begins on the axis, and how much it takes in each direction. */
  readonly start: number;
  readonly length: number;
  readonly breadth: number;
  readonly wrapsAt: number | null;
}

export interface PlacedMessage {
  readonly message: DiagramMessage;
  readonly start: Point;
  readonly end: Point;
}

export interface Layout extends Space, Axis {
  /** True for a stretch of the axis that is too far out of view to be drawn. */
  readonly isFar?: (start: number, end: number) => boolean;
  readonly acrossOf: (lane: number) => number;
  /** Where whatever still lasts is drawn to. */
  readonly now: number;
  readonly labels: readonly PlacedLabel[];
  readonly messages: readonly PlacedMessage[];
}

const GAP = 0.25;
const LONG = 6;
const TWO_LINES = 2.9;
/** A message that has only just left would hide what its sender did. */
const LEAST_PROGRESS = 0.06;
/** No message is drawn as if it took no time. */
const SLANT = 0.55;
/** Half a request's bar, across. */
export const BAR = { right: CHIP_HEIGHT / 2, down: 0.3 };

interface SizedLabel extends Omit<PlacedLabel, 'start'> {
  /** How far it begins before its moment. */
  readonly lead: number;
}

function sized(label: Label, { from }: Diagram, { direction, pitch }: Space): SizedLabel {
  const isDown = direction === 'down';
  const whole = sizeOf(label.chips).width;
  // Between lanes that are far enough apart, a long note takes two lines and less of the axis.
  const isBroken = pitch >= TWO_LINES && label.of !== 'start' && whole > LONG;
  const limits = isDown
    ? [pitch - 0.1]
    : isBroken
      ? [0.5, 0.6, 0.7, 0.8].map((share) => share * whole)
      : [];
  const limit =
    limits.find((one) => isDown || sizeOf(label.chips, one).height <= TWO_LINES) ?? Infinity;
  const { width, height } = sizeOf(label.chips, limit);
  // A label that wraps takes all the width that it may.
  const wrapsAt = limit === Infinity ? null : Math.max(width, limit);
  const [length, breadth] = isDown ? [height, width] : [wrapsAt ?? width, height];
  const isCentred = label.chips.length === 1 && ['value', 'stored'].includes(label.chips[0]!.kind);
  const leads = {
    mark: label.at === from ? 0 : isCentred ? length / 2 : Math.min(length / 2, 0.7),
    start: isDown ? length : 0,
    end: -GAP,
  };
  return {
    ...label,
    length,
    breadth,
    wrapsAt,
    lead: leads[label.of],
  };
}

function evenAxisOf(diagram: Diagram, labels: readonly SizedLabel[], space: number): Axis {
  const { from, until, messages, faults, lanes } = diagram;
  const distances: Distance[] = [];
  const latest: SizedLabel[] = [];
  for (const label of labels) {
    const { lane, at, lead, length } = label;
    const before = latest[lane];
    const taken = before ? before.length - before.lead + (label.of === 'end' ? 0 : GAP) : 0;
    distances.push(
      [before?.at ?? from, at, taken + Math.max(0, lead)],
      [at, Infinity, length - lead],
    );
    latest[lane] = label;
    // A wrong answer is filled, and would hide the next arrow that crosses its lane.
    const crossing =
      label.chips[0]?.kind === 'wrong' &&
      messages.find(
        (message) => message.sentAt > at && (message.from - lane) * (lane - message.to) > 0,
      );
    if (crossing) distances.push([at, crossing.sentAt, length - lead]);
  }
  // Nothing happens beside the first values, which are those of before the beginning.
  const opening = Math.max(
    0,
    ...labels.map(({ at, length }) => (at === from ? Math.min(length, 3.5) + GAP : 0)),
  );
  for (const { sentAt, endsAt, end } of messages) {
    const isOver = end !== 'waiting' && end !== 'flying' && endsAt > sentAt;
    distances.push([
      Math.max(from, sentAt),
      isOver ? endsAt : Infinity,
      isOver ? SLANT : 3 * SLANT,
    ]);
  }
  for (const fault of faults) distances.push([fault.from, fault.until ?? Infinity, 2]);
  const changes = lanes.flatMap(({ states }) =>
    states.filter(({ role }) => role === 'down').map(({ at }) => at),
  );
  const times = [from, until, ...changes, ...distances.flatMap(([a, b]) => [a, b])].sort(
    (a, b) => a - b,
  );
  return evenAxis(times, [...distances, [from, times.find((at) => at > from)!, opening]], space);
}

function trueAxisOf({ from }: Diagram, labels: readonly SizedLabel[], space: Space): Axis {
  const { length, span = 1, isFlush } = space;
  if (isFlush) return trueAxis(from, span, [0, length, length]);
  // The first values and the last answer stand outside the span.
  const start = Math.max(
    0,
    ...labels.map((label) => (label.at === from ? Math.min(label.length, 4.5) : 0)),
  );
  const ends = labels.map(({ at, lead, length: own }) => {
    const share = (at - from) / span;
    return share > 0 ? start + (length - start - own + lead) / share : Infinity;
  });
  return trueAxis(from, span, [start, Math.max(length / 2, Math.min(length, ...ends)), length]);
}

/** On a true axis labels may meet. A minor one then gives way, and any other moves aside. */
function placed(labels: readonly SizedLabel[], axis: Axis, { direction }: Space, from: Micros) {
  const lanes: PlacedLabel[][] = [];
  for (const { lead, ...label } of labels) {
    const own = (lanes[label.lane] ??= []);
    const free = (): number => (own.at(-1) ? own.at(-1)!.start + own.at(-1)!.length : 0);
    let start = label.at === from && label.of === 'mark' ? 0 : axis.positionOf(label.at) - lead;
    if (label.of === 'start' && direction === 'right') {
      const { outcome, finishedAt } = label.request!.record;
      const bar = axis.positionOf(outcome ? finishedAt : Infinity) - start;
      // A name that is longer than its bar stands before it, or else after it.
      if (bar < label.length - 0.5) start += start - label.length >= free() ? -label.length : bar;
    }
    if (start < free() - 0.01 && label.isMinor) continue;
    while (start < free() - 0.01 && own.at(-1)?.isMinor) own.pop();
    own.push({ ...label, start: Math.max(start, free()) });
  }
  for (const own of lanes.filter(Boolean))
    for (let [at, end] = [own.length - 1, axis.length]; at >= 0; at--) {
      end = Math.min(own[at]!.start, end - own[at]!.length);
      own[at] = { ...own[at]!, start: end };
    }
  return lanes.flat();
}

/** Where a message that never arrives stops: at the cut that it cannot cross, or else on the way. */
function stopOf({ faults }: Diagram, { from, to, end, endsAt }: DiagramMessage): number {
  const toward = Math.sign(to - from);
  const cuts = faults
    .filter(
      (fault) =>
        fault.kind === 'partition' && fault.from <= endsAt && endsAt <= (fault.until ?? Infinity),
    )
    .map(({ lane }) => lane! + 0.5)
    .filter((lane) => (lane - from) * (to - lane) > 0)
    .sort((a, b) => toward * (a - b));
  const isAtReceiver = end === 'down' || end === 'overload';
  return (isAtReceiver ? undefined : cuts[0]) ?? to - toward * (isAtReceiver ? 0.3 : 0.5);
}

export function layoutOf(diagram: Diagram, all: readonly Label[], space: Space): Layout {
  const { direction, pitch, span } = space;
  const sizes = all.map((label) => sized(label, diagram, space));
  const axis = span ? trueAxisOf(diagram, sizes, space) : evenAxisOf(diagram, sizes, space.length);
  const labels = placed(sizes, axis, space, diagram.from);
  const acrossOf = (lane: number): number => (lane + 0.5) * pitch;
  const now = span ? axis.positionOf(diagram.until) : axis.length;
  /** An arrow begins and ends at the edge of whatever stands on the lane. */
  const edgeOf = (lane: number, along: number, toward: number): Point => {
    const label = labels.find(
      (one) =>
        one.lane === lane &&
        one.of === 'mark' &&
        one.start <= along &&
        along <= one.start + one.length,
    );
    const half = label
      ? label.breadth / 2
      : diagram.lanes[lane]!.kind === 'client'
        ? BAR[direction]
        : 0;
    return [along, acrossOf(lane) + toward * Math.min(half, 0.45 * pitch)];
  };
  const waiting = new Map<number, number>();
  const progressOf = ({ sentAt, endsAt }: DiagramMessage): number =>
    Math.min(0.95, (diagram.until - sentAt) / Math.max(1, endsAt - sentAt));
  const visible = diagram.messages.filter(
    (message) => message.end !== 'flying' || progressOf(message) >= LEAST_PROGRESS,
  );
  const messages = visible.map((message): PlacedMessage => {
    const { from, to, sentAt, endsAt, end } = message;
    const toward = Math.sign(to - from);
    const start = edgeOf(from, axis.positionOf(sentAt), toward);
    if (end === 'arrived')
      return { message, start, end: edgeOf(to, axis.positionOf(endsAt), -toward) };
    if (end === 'flying')
      return {
        message,
        start,
        end: [now, start[1] + progressOf(message) * (acrossOf(to) - start[1])],
      };
    if (end !== 'waiting') {
      const along = Math.max(
        axis.positionOf(endsAt),
        start[0] + SLANT * (1 + Math.abs(to - from) / 2),
      );
      return { message, start, end: [along, acrossOf(stopOf(diagram, message))] };
    }
    // It waits beside its receiver's lane, and each further one a little farther from it.
    const gap = to - toward / 2;
    const before = waiting.get(gap) ?? 0;
    waiting.set(gap, before + 1);
    return { message, start, end: [now, acrossOf(gap) + [0, -0.14, 0.14][before % 3]! * pitch] };
  });
  return { ...space, ...axis, acrossOf, now, labels, messages };
}
