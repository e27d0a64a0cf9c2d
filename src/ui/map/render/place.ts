/** Decides where everything on the map stands: boards, pins, tags, the labels of sides, and counters. */
import {
  boundsOf,
  centreOf,
  contains,
  distance,
  gapBetween,
  grown,
  holds,
  overlaps,
  pointsAlong,
  sharedArea,
  squareAround,
} from './geometry.ts';
import type { Point, Rect, Size } from './geometry.ts';

/** What was on the map before. */
export interface Ground extends Size {
  readonly unitPx: number;
  readonly obstacles: readonly Rect[];
  /** Areas that a box covers only if nothing else is free. */
  readonly avoid?: readonly Rect[];
  /** Links and other lines, which a box would rather not cross. */
  readonly lines?: readonly (readonly Point[])[];
}

/** One way to draw a box. A shorter form costs more. */
interface Form extends Size {
  readonly cost?: number;
  readonly variant?: number;
}

export interface BoxRequest {
  /** Cheapest first. */
  readonly forms: readonly Form[];
  /** What the box names. It stands no nearer to any of `rivals` than to this. */
  readonly subject: readonly Rect[];
  readonly rivals?: readonly Rect[];
  /** How many pixels nearer to its subject it must be, if no line joins them. It would rather have twice as many. */
  readonly margin?: number;
  /** A top left corner from the atlas, which the box leaves only if something is wrong there. */
  readonly home?: Point;
  /** The top left corners that look best, in order. */
  readonly corners?: (size: Size) => readonly Point[];
  /** Any other place within this many drawing units of the subject will do; the nearer to `near`, the better. */
  readonly reach: number;
  readonly near: Point;
  /** The space that the box keeps around itself if it can, in pixels. */
  readonly gap: number;
  /** A required box takes the least bad place. Any other is left out if it would cover something or stand astray. */
  readonly isRequired?: boolean;
  readonly crossingCost?: number;
  readonly extraCost?: (rect: Rect, others: readonly Rect[]) => number;
}

export interface PlacedBox {
  readonly rect: Rect;
  readonly variant: number;
  readonly cost: number;
}

/** Each fault outweighs any number of lesser ones. For scale, a drawing unit further away costs `distance`. */
export const COST = {
  covers: 1e8,
  astray: 1e6,
  blemish: 1e4,
  doubt: 200,
  crossing: 40,
  distance: 5,
};
/** Spacing of the places that are tried, in drawing units. */
const STEP = 0.5;
/** Moving a box can free or spoil the place of an earlier one, so there are several passes. */
const ROUNDS = 3;

const covering = (share: number): number => COST.covers * (1 + 10 * share);

/** The gap to the nearest of `things`, or `most` if all are further. */
function gapTo(things: readonly Rect[], rect: Rect, most = Infinity): number {
  const right = rect.x + rect.width;
  const bottom = rect.y + rect.height;
  let least = most;
  for (const thing of things) {
    // A link has many points, and most are too far along one axis to need a square root.
    if (thing.x - right >= least || rect.x - thing.x - thing.width >= least) continue;
    if (thing.y - bottom >= least || rect.y - thing.y - thing.height >= least) continue;
    least = Math.min(least, gapBetween(thing, rect));
  }
  return least;
}

/** Corners at which a box lines up with `rect`, `air` pixels away: above, below, then left and right. */
export const beside =
  ({ x, y, width, height }: Rect, air: number) =>
  (size: Size): Point[] => [
    ...[y - size.height - air, y + height + air].flatMap((top) =>
      [x, x + width - size.width].map((left) => ({ x: left, y: top })),
    ),
    ...[y, y + height - size.height].flatMap((top) =>
      [x - size.width - air, x + width + air].map((left) => ({ x: left, y: top })),
    ),
  ];

/** The search reads millions of rectangles, and is several times as fast if they all have one shape. */
const plain = ({ x, y, width, height }: Rect): Rect => ({ x, y, width, height });

/** Returns the cost of a request's place among `others`, or any number from `limit` up as soon as that is reached. */
function costIn(ground: Ground) {
  const { width, height, obstacles, avoid = [] } = ground;
  const viewport = { x: 0, y: 0, width, height };
  const lines = (ground.lines ?? []).map((line) => {
    const points = pointsAlong(line);
    return { points, bounds: grown(boundsOf(points.map((at) => squareAround(at, 0))), 1) };
  });
  return (request: BoxRequest, others: readonly Rect[]) => {
    const { subject, rivals = [], margin = 0, gap, crossingCost = COST.crossing } = request;
    const given = [...obstacles, ...others];
    const things = given.map(plain);
    return (rect: Rect, limit = Infinity): number => {
      const area = rect.width * rect.height;
      const roomy = grown(rect, gap);
      let cost = contains(viewport, rect) ? 0 : covering(1 - sharedArea(viewport, rect) / area);
      for (let i = 0; i < things.length; i++) {
        const thing = things[i]!;
        if (!overlaps(thing, roomy)) continue;
        const hidden = sharedArea(thing, rect);
        if (hidden > 0.01) cost += covering(hidden / area);
        else if (!subject.includes(given[i]!)) cost += COST.blemish;
        if (cost >= limit) return cost;
      }
      const own = gapTo(subject, rect);
      const other = gapTo(rivals, rect, own + 2 * margin);
      // A required box that cannot keep its margin keeps as much of it as it can.
      if (other < own + margin)
        cost += COST.astray + (margin && COST.doubt * (own + margin - other));
      else if (other < own + 2 * margin) cost += COST.doubt;
      if (cost >= limit) return cost;
      const touched = grown(rect, Math.min(gap, 3));
      for (const { points, bounds } of lines) {
        if (overlaps(bounds, touched) && points.some((at) => holds(touched, at)))
          cost += crossingCost;
        if (cost >= limit) return cost;
      }
      for (const thing of avoid) if (overlaps(thing, rect)) cost += COST.blemish;
      return cost < limit ? cost + (request.extraCost?.(rect, others) ?? 0) : cost;
    };
  };
}

function bestPlace(
  { width, height, unitPx }: Ground,
  request: BoxRequest,
  costAt: (rect: Rect, limit: number) => number,
  now: PlacedBox | null,
): PlacedBox | null {
  const { subject, near } = request;
  const reach = request.reach * unitPx;
  const step = STEP * unitPx;
  let best = now;
  let least = now?.cost ?? (request.isRequired ? Infinity : COST.astray);
  for (const [index, form] of request.forms.entries()) {
    const { cost: formCost = 0, variant = index, ...size } = form;
    const consider = (rect: Rect, base: number): void => {
      const cost = base + costAt(rect, least - base);
      if (cost < least) {
        best = { rect, variant, cost };
        least = cost;
      }
    };
    if (formCost >= least) break;
    const corners = request.corners?.(size) ?? [];
    for (const [order, corner] of corners.entries())
      consider(plain({ ...corner, ...size }), formCost + order);
    if (reach === 0 || formCost + corners.length >= least) continue;
    const area = grown(boundsOf(subject), reach);
    const right = Math.min(area.x + area.width, width - size.width - 2);
    const bottom = Math.min(area.y + area.height, height - size.height - 2);
    for (let y = Math.max(2, area.y - size.height); y <= bottom; y += step)
      for (let x = Math.max(2, area.x - size.width); x <= right; x += step) {
        const rect = { x, y, width: size.width, height: size.height };
        const far = (COST.distance * distance(near, centreOf(rect))) / unitPx;
        const base = formCost + corners.length + far;
        if (base < least && gapTo(subject, rect, reach + 1) <= reach) consider(rect, base);
      }
  }
  return best;
}

/** Returns a place for each request, or null if it is left out. Earlier requests choose first. */
export function place(ground: Ground, requests: readonly BoxRequest[]): (PlacedBox | null)[] {
  const costOf = costIn(ground);
  let boxes = requests.map(({ home, forms: [form] }): PlacedBox | null =>
    home && form ? { rect: plain({ ...home, ...form }), variant: 0, cost: 0 } : null,
  );
  const othersOf = (i: number): Rect[] =>
    boxes.flatMap((box, j) => (box && j !== i ? [box.rect] : []));
  const judged = (i: number): PlacedBox | null => {
    const box = boxes[i];
    return box ? { ...box, cost: costOf(requests[i]!, othersOf(i))(box.rect) } : null;
  };
  /** Moves a box that has no place, or a faulty one. Returns true if it moved. */
  const improve = (i: number): boolean => {
    const request = requests[i]!;
    const now = judged(i);
    if (now && now.cost < COST.blemish) return false;
    boxes[i] = bestPlace(ground, request, costOf(request, othersOf(i)), now);
    return boxes[i] !== now;
  };
  for (let round = 0; round < ROUNDS; round++) {
    const movable = [...requests.keys()].filter((i) => round === 0 || requests[i]!.home);
    if (!movable.map(improve).includes(true)) break;
  }
  // A box may be kept from its subject by a neighbour that has room elsewhere, so the two are placed anew together.
  for (const [i, { subject }] of requests.entries()) {
    const neighbours = boxes
      .flatMap((box, j) => (box && j !== i ? [{ j, gap: gapTo(subject, box.rect) }] : []))
      .toSorted((a, b) => a.gap - b.gap);
    for (const { j } of neighbours.slice(0, 2)) {
      if ((judged(i)?.cost ?? 0) < COST.astray) break;
      const total = () => (judged(i)?.cost ?? Infinity) + (judged(j)?.cost ?? COST.astray / 2);
      const before = boxes;
      const least = total();
      boxes = boxes.with(i, null).with(j, null);
      improve(i);
      improve(j);
      if (total() >= least || (requests[j]!.isRequired && !boxes[j])) boxes = before;
    }
  }
  return boxes.map((_, i) => judged(i));
}
