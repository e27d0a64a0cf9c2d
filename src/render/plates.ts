/** Places the map's floating labels: names of partition sides, the quorum counter and a cut's preview. */
import type { Point, Rect } from './geometry.ts';
import {
  centreOf,
  distance,
  distanceToRect,
  grown,
  holds,
  lerpPoint,
  overlaps,
} from './geometry.ts';
import { plateType } from './layout.ts';
import type { MapLayout, ViewportSize } from './layout.ts';
import type { ChipModel, MapModel, Statement } from './map-model.ts';
import { freeSpot, landOf, obstaclesOf } from './spots.ts';
import type { SpotRequest } from './spots.ts';
import { textWidth } from './text-width.ts';

export interface PlacedChip {
  readonly chip: ChipModel;
  readonly rect: Rect;
  /** Says what this side of the partition can do. Null if the text does not fit, in which case the caption shows it. */
  readonly statement: string | null;
  /** Where the replica count is drawn within the label. Null if the count is left out. */
  readonly copies: ChipForm['copies'];
  /** True if the label did not fit near its own partition side, and so may seem to describe another. */
  readonly astray: boolean;
}

export interface Plates {
  readonly chips: readonly PlacedChip[];
  readonly counter: Rect | null;
}

/** Font sizes that scale with the map's `layout.unit`, with minimums that keep text legible on a phone. */
const titleSize = (layout: MapLayout): number => plateType(layout, 0.95, 13);
const lineSize = (layout: MapLayout): number => plateType(layout, 0.82);
export const counterType = (layout: MapLayout): number => plateType(layout, 0.9, 0);

export interface ChipMetrics {
  readonly title: number;
  readonly line: number;
  readonly titleBase: number;
  readonly lineStep: number;
  readonly inset: number;
}

export const chipMetrics = (layout: MapLayout): ChipMetrics => ({
  title: titleSize(layout),
  line: lineSize(layout),
  titleBase: 1.36 * layout.unit,
  lineStep: Math.max(1.09 * layout.unit, 1.28 * lineSize(layout)),
  inset: 0.55 * layout.unit,
});

/**
 * A layout for the label on one side of a partition. `copies` says where the replica count goes, and `states` whether
 * the status text is full or brief. A part set to null is omitted.
 */
interface ChipForm {
  readonly copies: 'below' | 'beside' | 'behind' | null;
  readonly states: keyof Statement | null;
}

/** Layouts for a partition side's label, best first. If space is short, the replica count is dropped first. */
const FORMS: readonly ChipForm[] = [
  { copies: 'below', states: 'full' },
  { copies: 'beside', states: 'full' },
  { copies: 'beside', states: 'brief' },
  { copies: 'behind', states: 'brief' },
  { copies: null, states: 'brief' },
  { copies: 'beside', states: null },
];

/** The layouts to try for a partition side's label. A side with no status text gets no status line. */
const formsOf = ({ room }: ChipModel): readonly ChipForm[] =>
  room.full === ''
    ? FORMS.map(({ copies }) => ({ copies: copies ?? 'beside', states: null }))
    : FORMS;

const linesOf = ({ copies, states }: ChipForm): number =>
  1 + (copies === 'below' ? 1 : 0) + (states || copies === 'behind' ? 1 : 0);

const chipSize = (layout: MapLayout, chip: ChipModel, form: ChipForm): ViewportSize => {
  const m = chipMetrics(layout);
  const lines = linesOf(form);
  const title = textWidth(chip.name, m.title) + m.title + 0.55 * layout.unit;
  const short = textWidth(` ${chip.short}`, m.line, 400);
  const states = form.states ? textWidth(chip.room[form.states], m.line) : 0;
  const width = Math.max(
    title + (form.copies === 'beside' ? short : 0),
    form.copies === 'below' ? textWidth(chip.copies, m.line, 400) : 0,
    states + (form.copies === 'behind' ? short : 0),
  );
  return {
    width: Math.ceil(width + 2 * m.inset),
    height: Math.ceil(m.titleBase + (lines - 1) * m.lineStep + 0.5 * layout.unit),
  };
};

const counterSize = (
  layout: MapLayout,
  counter: NonNullable<MapModel['counter']>,
): ViewportSize => ({
  width: Math.ceil(
    counter.of * 1.05 * layout.unit +
      textWidth(counter.text, counterType(layout)) +
      1.7 * layout.unit,
  ),
  height: Math.ceil(Math.max(1.8 * layout.unit, 1.5 * counterType(layout))),
});

/** Makes the labels of partition sides prefer the sea: a spot on land counts as this many pixels further away. */
const ON_LAND = 400;

export const middleOf = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, p) => sum + p.x, 0) / Math.max(1, points.length),
  y: points.reduce((sum, p) => sum + p.y, 0) / Math.max(1, points.length),
});

type Find = (request: Omit<SpotRequest, 'avoid'>) => Rect | null;

interface FoundForm {
  readonly form: ChipForm;
  readonly rect: Rect;
}

/** Splits the host and label positions into those on this side of the partition (`own`) and the rest (`foreign`). */
const sidesOf = (layout: MapLayout, { hosts }: ChipModel): Pick<SpotRequest, 'own' | 'foreign'> => {
  const boards = layout.signs.map(({ host, rect }) => [host, centreOf(rect)] as const);
  const points = [...Object.entries(layout.nodes), ...boards];
  const side = (isOwn: boolean): Point[] =>
    points.filter(([host]) => hosts.includes(host) === isOwn).map(([, at]) => at);
  return { own: side(true), foreign: side(false) };
};

const placeOf = (layout: MapLayout, { hosts }: ChipModel): Point =>
  middleOf(hosts.flatMap((host) => layout.nodes[host] ?? []));

/** On phones, the maximum distance from one side of a partition to its label, in `layout.unit`s. */
const CHIP_REACH = 4;

/** A partition side's label is shifted away from the other sides by this fraction of the distance to them. */
const LEAN = 0.2;

/** Places a partition side's label near that side, shrinking it if needed. Falls back to any free spot. */
const placeChip = (
  layout: MapLayout,
  chip: ChipModel,
  forms: readonly ChipForm[],
  find: Find,
): PlacedChip[] => {
  const sides = sidesOf(layout, chip);
  const [own, others] = [placeOf(layout, chip), middleOf(sides.foreign)];
  const near = lerpPoint(others, own, 1 + LEAN);
  const look = (
    form: ChipForm,
    where: Omit<SpotRequest, 'avoid' | 'size' | 'near'>,
  ): FoundForm[] => {
    const rect = find({ size: chipSize(layout, chip, form), near, ...where });
    return rect ? [{ form, rect }] : [];
  };
  const within = layout.kind === 'phone' ? CHIP_REACH * layout.unit : Infinity;
  const beside = { ...sides, within, onLand: ON_LAND, westward: 0.35 };
  let found: FoundForm | undefined;
  for (const form of forms) {
    [found] = look(form, beside);
    if (found) break;
  }
  // If the partition side's name does not fit nearby, try showing only its replica count. The label's pattern still
  // identifies the side.
  const unnamed = (found || chip.short === '' ? [] : [chip.copies, chip.short]).flatMap((name) =>
    placeChip(layout, { ...chip, name, short: '' }, FORMS.slice(-1), find),
  );
  const nearby = unnamed.find((placed) => !placed.astray);
  if (nearby) return [nearby];
  const astray = !found;
  // Round the distances, so that near ties go to the most detailed form of the label.
  const coarseDistance = ({ rect }: FoundForm): number =>
    Math.round(distance(near, centreOf(rect)) / (4 * layout.unit));
  found ??= forms
    .slice(-4)
    .flatMap((form) => look(form, { ...sides, foreign: [], onLand: 0, westward: 0 }))
    .toSorted((a, b) => coarseDistance(a) - coarseDistance(b))[0];
  if (!found) return unnamed.slice(0, 1);
  const { form, rect } = found;
  const statement = (form.states && chip.statement?.[form.states]) ?? null;
  // The label's position was chosen for its longest possible text. Shrink its height to fit the current text.
  const now: ChipForm =
    statement === null ? { copies: form.copies ?? 'behind', states: null } : form;
  const { height } = chipSize(layout, chip, now);
  return [{ chip, rect: { ...rect, height }, statement, copies: now.copies, astray }];
};

/** True if two partition sides' labels are swapped, e.g. the northern side's label lies south of the other. */
const crossed = (layout: MapLayout, a: PlacedChip, b: PlacedChip): boolean => {
  const [from, to] = [placeOf(layout, a.chip), placeOf(layout, b.chip)];
  const [x, y] = [to.x - from.x, to.y - from.y];
  return Math.abs(y) > Math.abs(x) ? y * (b.rect.y - a.rect.y) < 0 : x * (b.rect.x - a.rect.x) < 0;
};

/** If any partition side's label uses its brief wording, switches all the labels to brief wording to match. */
const alike = (chips: readonly PlacedChip[]): readonly PlacedChip[] =>
  chips.some(({ chip, statement }) => statement && statement !== chip.statement?.full)
    ? chips.map((placed) => ({
        ...placed,
        statement: placed.statement && (placed.chip.statement?.brief ?? null),
      }))
    : chips;

/** Maximum distance in drawing units from the quorum counter to its host, so that it clearly belongs to that host. */
const COUNTER_REACH = 6;

/**
 * Positions the partition side labels and the quorum counter, avoiding the `reserved` areas. Omits the counter if a
 * side's label would have to shrink to make room.
 */
export const placePlates = (
  layout: MapLayout,
  model: Pick<MapModel, 'chips' | 'counter'>,
  leaders: readonly string[],
  reserved: readonly Rect[],
): Plates => {
  if (model.chips.length === 0 && !model.counter) return { chips: [], counter: null };
  const land = landOf(layout);
  const obstacles = [...obstaclesOf(layout, leaders), ...reserved];
  const { counter } = model;
  const node = counter && layout.nodes[counter.host];
  const isNear = (rect: Rect | null): boolean =>
    !node || (rect !== null && distanceToRect(node, rect) <= COUNTER_REACH * layout.unit);
  const place = (counterFirst: boolean, order: readonly ChipModel[], short = false): Plates => {
    const taken = [...obstacles];
    const find: Find = (request) => freeSpot(layout, land, { ...request, avoid: taken });
    const placeCounter = (): Rect | null => {
      if (!counter || !node) return null;
      const size = counterSize(layout, counter);
      const near = { x: node.x + size.width / 2 + layout.unit, y: node.y + 1.75 * layout.unit };
      const rect = find({ size, near, own: [node], foreign: [], onLand: 0, westward: 0 });
      if (rect) taken.push(rect);
      return rect;
    };
    const early = counterFirst ? placeCounter() : null;
    const chips = order.flatMap((chip) => {
      const placed = placeChip(layout, chip, short ? FORMS.slice(-1) : formsOf(chip), find);
      taken.push(...placed.map(({ rect }) => rect));
      return placed;
    });
    return { chips: alike(chips), counter: early ?? placeCounter() };
  };
  const statementCount = ({ chips }: Plates): number =>
    chips.filter(({ statement }) => statement).length;
  const misplacedCount = ({ chips }: Plates): number =>
    chips.filter(({ astray }) => astray).length +
    chips.flatMap((a, i) => chips.slice(i + 1).filter((b) => crossed(layout, a, b))).length;
  const unnamed = ({ chips }: Plates): number =>
    chips.filter(({ chip }) => chip.short === '').length;
  const away = ({ chips }: Plates): number =>
    chips.reduce((sum, { chip, rect }) => sum + distance(placeOf(layout, chip), centreOf(rect)), 0);
  /** Labels each side of the partition. One label can block the next, so the reverse order is also tried. */
  const placeInBestOrder = (counterFirst: boolean): Plates => {
    const isClear = (plates: Plates): boolean =>
      misplacedCount(plates) + unnamed(plates) === 0 && plates.chips.length === model.chips.length;
    const better = (a: Plates, b: Plates): Plates =>
      (b.chips.length - a.chips.length ||
        misplacedCount(a) - misplacedCount(b) ||
        unnamed(a) - unnamed(b) ||
        statementCount(b) - statementCount(a) ||
        away(a) - away(b)) > 0
        ? b
        : a;
    const first = place(counterFirst, model.chips);
    if (isClear(first) && (layout.kind !== 'phone' || model.chips.length < 2)) return first;
    const best = better(first, place(counterFirst, model.chips.toReversed()));
    if (isClear(best)) return best;
    // Full labels do not all fit. Try short ones: a short label near its partition side beats a full one far away.
    return [model.chips, model.chips.toReversed()]
      .map((order) => place(counterFirst, order, true))
      .reduce(better, best);
  };
  const usual = placeInBestOrder(false);
  if (isNear(usual.counter)) return usual;
  const other = placeInBestOrder(true);
  // True if placing the quorum counter first (`other`) drops, shortens or misplaces more partition labels.
  const costs =
    other.chips.length < usual.chips.length ||
    statementCount(other) < statementCount(usual) ||
    misplacedCount(other) > misplacedCount(usual);
  return isNear(other.counter) && !costs ? other : { chips: usual.chips, counter: null };
};

/** Pixels between the pointer and the bubble above it that previews a cut. */
const ABOVE = { mouse: 30, finger: 56 } as const;

/**
 * Returns the top left corner for the tooltip that previews a cut: above the pointer, unless another position hides
 * less of the map.
 */
export const bubbleCorner = (
  layout: MapLayout,
  size: ViewportSize,
  tip: Point,
  cuts: readonly Point[],
  pointer: keyof typeof ABOVE,
): Point => {
  const { width, height } = size;
  const up = ABOVE[pointer];
  const within = (p: Point): Point => ({
    x: Math.min(layout.width - width - 6, Math.max(6, p.x)),
    y: Math.min(layout.height - height - 6, Math.max(6, p.y)),
  });
  const above = [0, 14, 28].flatMap((more) =>
    [0.12, 0.5, 0.88].map((share) => ({
      x: tip.x - share * width,
      y: tip.y - up - more - height,
    })),
  );
  const tries = [
    ...above,
    { x: tip.x + up, y: tip.y - height / 2 },
    { x: tip.x - up - width, y: tip.y - height / 2 },
    { x: tip.x + 0.6 * up, y: tip.y + 0.7 * up },
    { x: tip.x - width / 2, y: tip.y + up },
  ].map(within);
  const places = Object.values(layout.nodes);
  const people = layout.people.map(({ pin }) => pin);
  const covered = (corner: Point): number => {
    const rect = { ...corner, width, height };
    const roomy = grown(rect, 1.2 * layout.unit);
    const near = grown(rect, 0.6 * layout.unit);
    const count = (points: readonly Point[], area: Rect): number =>
      points.filter((p) => holds(area, p)).length;
    return (
      8 * count([tip], roomy) +
      4 * count(cuts, roomy) +
      2 * layout.signs.filter((sign) => overlaps(sign.rect, rect)).length +
      count(places, near) +
      count(people, near)
    );
  };
  return tries.reduce((best, corner) => (covered(corner) < covered(best) ? corner : best));
};
