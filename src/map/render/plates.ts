/** Places the map's floating labels: names of partition sides, the quorum counter and a cut's preview. */
import { polygonContains, polygonHull } from 'd3';
import type { Point, Rect } from './geometry.ts';
import { thinned } from './coast.ts';
import {
  distance,
  distanceToRect,
  gapBetween,
  grown,
  holds,
  overlaps,
  squareAround,
} from './geometry.ts';
import { HULL_RADIUS } from './hulls.ts';
import { plateType } from './layout.ts';
import type { MapLayout, ViewportSize } from './layout.ts';
import type { ChipModel, CounterModel, LabelVariants } from './map-model.ts';
import { freeSpot, obstaclesOf, pointRect } from './spots.ts';
import { textWidth } from './text-width.ts';

/** What decides where a side's label stands. It leaves out the current statement, so that the label stays put. */
export type ChipShape = Pick<
  ChipModel,
  'group' | 'name' | 'replicaCountText' | 'shortCountText' | 'widestStatement' | 'hosts'
>;

/** The parts of a side's label: which replica count follows the name, and the line under it. */
export interface ChipForm {
  /** The number of lines that the name takes. */
  readonly nameLineCount: 0 | 1 | 2;
  readonly count: 'replicaCountText' | 'shortCountText';
  readonly line: keyof LabelVariants | null;
}

export interface PlacedChip {
  readonly chip: ChipShape;
  readonly rect: Rect;
  readonly form: ChipForm;
}

export interface Plates {
  readonly sideLabels: readonly PlacedChip[];
  readonly quorumCounter: Rect | null;
}

export const counterType = (layout: MapLayout): number => plateType(layout, 0.9, 0);

/** Font sizes of a side's label, with minimums that keep it legible on a phone. */
export const chipType = (layout: MapLayout): { readonly title: number; readonly line: number } => ({
  title: plateType(layout, layout.kind === 'wide' ? 1.19 : 1, 13),
  line: plateType(layout, 0.9),
});
export const CHIP_LEADING = 1.3;

/** The forms of a side's label, fullest first. */
const FORMS: readonly ChipForm[] = [
  ...(
    [
      { count: 'replicaCountText', line: 'detail' },
      { count: 'shortCountText', line: 'detail' },
      { count: 'replicaCountText', line: 'full' },
      { count: 'shortCountText', line: 'full' },
      { count: 'shortCountText', line: 'brief' },
      { count: 'replicaCountText', line: null },
      { count: 'shortCountText', line: null },
    ] as const
  ).flatMap((form) => ([1, 2] as const).map((nameLineCount) => ({ ...form, nameLineCount }))),
  { nameLineCount: 0, count: 'shortCountText', line: 'brief' },
  { nameLineCount: 0, count: 'shortCountText', line: null },
];

/** The lines of a side's name. The replica count follows the last one. */
export function nameLinesOf(name: string, { nameLineCount }: ChipForm): readonly string[] {
  if (nameLineCount < 2) return [nameLineCount === 0 ? '' : `${name} `];
  const words = name.split(' ');
  const half = Math.ceil(words.length / 2);
  return [words.slice(0, half), words.slice(half)].map((line) => `${line.join(' ')} `);
}

function chipSize(layout: MapLayout, chip: ChipShape, form: ChipForm): ViewportSize {
  const { title, line } = chipType(layout);
  const widest = chip.widestStatement;
  const lines = form.line && widest ? [widest[form.line] ?? widest.full] : [];
  const names = nameLinesOf(chip.name, form).map((text) => textWidth(text, title));
  return {
    width: Math.max(
      ...names,
      names.at(-1)! + textWidth(chip[form.count], line, 400),
      ...lines.map((text) => textWidth(text, line, 400)),
    ),
    height: CHIP_LEADING * (names.length * title + lines.length * line),
  };
}

export const middleOf = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, p) => sum + p.x, 0) / Math.max(1, points.length),
  y: points.reduce((sum, p) => sum + p.y, 0) / Math.max(1, points.length),
});

/** Maximum distance in drawing units from a side's label to one of the side's nodes or value labels. */
const CHIP_REACH = { wide: 5, phone: 1.5 };
/** The width of a city with its racks, in drawing units. */
const CITY = 4;

/** Tests whether a label stands between a side's links, and whether it keeps off the edge of the side's hull. */
function hullTests({ cables, kind, unitPx }: MapLayout, hosts: readonly string[]) {
  const points = cables
    .filter(({ a, b }) => hosts.includes(a) && hosts.includes(b))
    .flatMap((cable) => thinned(cable.points, unitPx));
  const ring = polygonHull(points.map(({ x, y }) => [x, y]));
  const isInside = ({ x, y, width, height }: Rect): boolean =>
    ring !== null && polygonContains(ring, [x + width / 2, y + height / 2]);
  const isOffEdge = (rect: Rect): boolean =>
    isInside(rect) ||
    points.every((p) => distanceToRect(p, rect) > 0.85 * HULL_RADIUS[kind] * unitPx);
  return { isInside, isOffEdge };
}

/** A label in one row with another side's value label, and close to it, reads as that replica's. */
const isBesideOtherSide = ({ signs, unitPx }: MapLayout, chip: ChipShape, spot: Rect): boolean =>
  signs.some(
    ({ host, rect }) =>
      !chip.hosts.includes(host) &&
      gapBetween(spot, rect) < 3 * unitPx &&
      Math.abs(spot.y + spot.height / 2 - rect.y - rect.height / 2) < rect.height / 2,
  );

/** Places a side's label, in the fullest form that fits nearer to that side than to any other. */
function placeChip(layout: MapLayout, chip: ChipShape, taken: readonly Rect[]): PlacedChip[] {
  const things = [
    ...Object.entries(layout.nodes).map(([host, at]) => ({ host, rect: pointRect(at) })),
    ...layout.signs,
  ];
  const side = (isOwn: boolean): Rect[] =>
    things.filter(({ host }) => chip.hosts.includes(host) === isOwn).map(({ rect }) => rect);
  const subjectRects = side(true);
  // A rack that is cut off stands amid its city, so its label cannot keep away from the city's other nodes.
  const isRack = chip.hosts.every((host) => layout.offsetNodeIds.includes(host));
  const isApart = (rect: Rect): boolean =>
    subjectRects.every((one) => gapBetween(one, rect) > CITY * layout.unitPx);
  const request = {
    subjectRects,
    unrelatedRects: side(false).filter((rect) => !isRack || isApart(rect)),
    near: middleOf(chip.hosts.flatMap((host) => layout.nodes[host] ?? [])),
    sideHosts: chip.hosts,
    maxDistance: CHIP_REACH[layout.kind] * layout.unitPx,
  };
  // Any replica may become the leader, so the badges' places are kept free where there is room.
  const flags = layout.signs.map(({ leaderBadge }) => leaderBadge);
  const isSmall = layout.kind === 'phone' || layout.isPresenterView;
  const forms = FORMS.filter(
    ({ line, count, nameLineCount }) =>
      !(isSmall && (line === 'detail' || count === 'replicaCountText')) &&
      (line === null || chip.widestStatement !== null) &&
      (nameLineCount < 2 || chip.name.includes(' ')),
  );
  // Background clients stand around the nodes.
  const crowds = Object.values(layout.nodes).map((node) => squareAround(node, 0.7 * layout.unitPx));
  const outline = layout.lands.find(({ kind }) => kind === 'country')?.polygon ?? [];
  const roomy = {
    obstacles: isSmall ? taken : [...taken, ...flags, ...crowds],
    clearOf: thinned(outline, 0.5 * layout.unitPx),
  };
  const fullest = forms.filter(
    ({ line, nameLineCount }) => nameLineCount > 0 && line === forms[0]!.line,
  );
  // There is no room between a country's cities, so the label lines up under or over one of its side's value labels.
  const boards = layout.signs.filter(({ host }) => outline.length > 0 && chip.hosts.includes(host));
  const aligned = (form: ChipForm): Point[] => {
    const [{ height }, air] = [chipSize(layout, chip, form), layout.minLabelGap + 1];
    return [
      ...boards.map(({ rect }) => ({ x: rect.x, y: rect.y + rect.height + air })),
      ...boards.map(({ rect }) => ({ x: rect.x, y: rect.y - height - air })),
    ];
  };
  const { isInside, isOffEdge } = hullTests(layout, chip.hosts);
  // On a phone, a short label inside its side is better than a full one outside it.
  const inner =
    layout.kind === 'phone' ? forms.filter(({ nameLineCount }) => nameLineCount === 1) : fullest;
  const tries = [
    ...fullest.map((form) => ({ form, ...roomy, obstacles: taken, among: aligned(form) })),
    ...inner.map((form) => ({ form, obstacles: taken, isAllowed: isInside })),
    ...[
      ...fullest.map((form) => ({ form, ...roomy })),
      ...forms.map((form) => ({ form, obstacles: taken })),
    ].flatMap((one) => [{ ...one, isAllowed: isOffEdge }, one]),
    { form: FORMS.at(-1)!, obstacles: taken, mayCrossCables: true },
  ];
  for (const { form, ...rules } of tries) {
    const wanted = { ...request, ...rules, size: chipSize(layout, chip, form) };
    const rect = freeSpot(layout, wanted);
    if (!rect) continue;
    const isAllowed = (spot: Rect): boolean => !isBesideOtherSide(layout, chip, spot);
    const clearer =
      layout.kind === 'phone' && !isAllowed(rect) && !isInside(rect)
        ? freeSpot(layout, { ...wanted, isAllowed, maxDistance: CHIP_REACH.wide * layout.unitPx })
        : null;
    return [{ chip, rect: clearer ?? rect, form }];
  }
  return [];
}

/** Positions the labels of a partition's sides, avoiding the `reserved` areas. */
export function placeChips(
  layout: MapLayout,
  chips: readonly ChipShape[],
  reserved: readonly Rect[],
): PlacedChip[] {
  const taken = [...obstaclesOf(layout), ...reserved];
  return chips.flatMap((chip) => {
    const placed = placeChip(layout, chip, taken);
    taken.push(...placed.map(({ rect }) => rect));
    return placed;
  });
}

/** Maximum distance in drawing units from the quorum counter to its host, so that it clearly belongs to that host. */
const COUNTER_REACH = 6;
/** A counter keeps off its host's election timeout. */
const RING_REACH = { node: 0.9, city: 1.6 };

/** Positions a counter outside the `taken` areas, nearer to its host than to another site if it can. Null if there is no room. */
export function placeCounter(
  layout: MapLayout,
  counter: Omit<CounterModel, 'have'> | null,
  taken: readonly Rect[],
  mayCrossCables = false,
): Rect | null {
  const node = counter && layout.nodes[counter.host];
  if (!node) return null;
  const [{ unitPx }, type] = [layout, counterType(layout)];
  const width = Math.ceil((counter.of * 1.05 + 1.7) * unitPx + textWidth(counter.text, type));
  const ring = RING_REACH[layout.collapsedInto?.[counter.host] ? 'city' : 'node'] * unitPx;
  // The wedge that points to the host must not hide a client.
  const isAllowed = (rect: Rect): boolean =>
    layout.clients.every(({ pin }) => {
      const [from, to] = [distance(pin, node), distanceToRect(pin, rect)];
      return from + to > distanceToRect(node, rect) + 0.8 * unitPx;
    });
  const obstacles = [...obstaclesOf(layout), ...taken];
  const request = {
    size: { width, height: Math.ceil(Math.max(1.8 * unitPx, 1.5 * type)) },
    near: { x: node.x, y: node.y + 0.5 * unitPx },
    subjectRects: [pointRect(node)],
    unrelatedRects: Object.values(layout.nodes)
      .filter((other) => distance(other, node) > CITY * unitPx)
      .map(pointRect),
    maxDistance: COUNTER_REACH * unitPx,
    obstacles: [...obstacles, squareAround(node, ring)],
  };
  const anywhere = { ...request, unrelatedRects: [], obstacles };
  return (
    freeSpot(layout, { ...request, isAllowed }) ??
    (mayCrossCables ? freeSpot(layout, { ...request, isAllowed, mayCrossCables }) : null) ??
    freeSpot(layout, { ...anywhere, mayCrossCables })
  );
}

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
  const people = layout.clients.map(({ pin }) => pin);
  const covered = (corner: Point): number => {
    const rect = { ...corner, width, height };
    const roomy = grown(rect, 1.2 * layout.unitPx);
    const near = grown(rect, 0.6 * layout.unitPx);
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
