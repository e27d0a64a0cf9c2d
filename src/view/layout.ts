/**
 * Where everything stands on a stage of a given size: projection, nodes, cable curves, station
 * signs, people. Pure arithmetic, the same on a server and in a browser.
 */
import type { LandRing, LonLat, MapAtlas, SignSpot } from '../atlas/mumbai.ts';
import { bowedCable } from './cable-curve.ts';
import type { CableCurve } from './cable-curve.ts';
import { clearPins } from './clear-pins.ts';
import { clashesOf, clearSigns } from './clear-signs.ts';
import type { Board } from './clear-signs.ts';
import { clipped, clockwise, smoothed, thinned } from './coast.ts';
import { fitMarkers } from './fit.ts';
import type { Marker } from './fit.ts';
import { grown, squareAround } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import { PROJECTIONS } from './projection.ts';
import { measuresOf, placeSign, signRect, signSize } from './sign-box.ts';
import type { SignSize } from './sign-box.ts';
import { withFlags } from './tags.ts';
import { textWidth } from './text-width.ts';

export type LayoutKind = 'wide' | 'phone';

export interface StageSize {
  readonly width: number;
  readonly height: number;
  /** How much larger than usual the reader has set the browser's letters; absent = 1. */
  readonly letter?: number;
}

/** What a sign must have room for. */
export interface SignText {
  readonly host: string;
  readonly name: string;
  readonly shortName: string;
  readonly value: string;
  /** Copies of one place that share it, a lamp each; absent = one. */
  readonly lamps?: number;
  /** With a line for how old its value is. */
  readonly aged?: boolean;
  /** What that line says, where the sign must be as wide. */
  readonly note?: string;
  /** The longest name that its tag may show once it leads; absent = a flag alone. */
  readonly tag?: string;
}

export interface SignBox {
  readonly host: string;
  readonly rect: Rect;
  /** The name that fits this layout. */
  readonly name: string;
  readonly bandHeight: number;
  readonly nameSize: number;
  readonly valueSize: number;
  /** Advance of one character cell of the flap. */
  readonly cell: number;
  /** From the node to the board. */
  readonly stem: readonly [Point, Point];
  /** Where its tag stands while it leads; square where only the flag has room. */
  readonly flag: Rect;
}

/** A closed ring as drawn, and with all its corners for a closer look. */
export interface Outline {
  readonly ring: readonly Point[];
  readonly fine: readonly Point[];
}

export interface LandShape extends Outline {
  readonly id: string;
  readonly kind: LandRing['kind'];
  /** Hosts whose groups may wash it. */
  readonly hosts: readonly string[];
}

export interface PersonSpot {
  readonly client: string;
  readonly foot: Point;
  readonly pin: Point;
}

export interface MapLayout extends StageSize {
  readonly kind: LayoutKind;
  /** One unit of drawing in pixels: the root size on wide screens, a little less on a phone. */
  readonly unit: number;
  /** Shown to a room: what is written on plates is larger still. */
  readonly room: boolean;
  readonly cableWidth: number;
  readonly nodes: Readonly<Record<string, Point>>;
  readonly cables: readonly CableCurve[];
  readonly signs: readonly SignBox[];
  readonly people: readonly PersonSpot[];
  readonly lands: readonly LandShape[];
  readonly lakes: readonly Outline[];
  /** Nodes that stand beside their place, several to one. */
  readonly racks: readonly string[];
  /** What joins hosts of one place: cables without length, which nobody can cut. */
  readonly joints: readonly { readonly fibre: ''; readonly a: string; readonly b: string }[];
  /** Quiet lines on the land. */
  readonly borders: readonly (readonly Point[])[];
  /** Where a quiet name of the sea begins; null where no coast is known. */
  readonly seaName: Point | null;
  /** How many times larger than the whole map. */
  readonly scale: number;
  /** Where the whole map's top left corner is seen: patterns hang on it. */
  readonly origin: Point;
  /** Least distance between two plates. */
  readonly gap: number;
  /** Parts of the stage that the page covers. */
  readonly overlays: readonly Rect[];
}

const PHONE_UNIT = 13.8;
/** The least at which amounts are read from the back, where several maps share a wall. */
const PART_UNIT = 17;

/** Shown to a room; `part`: beside other maps. */
export type Room = boolean | 'part';

/** Type on plates, `usual` in drawing units: in a room as large as all else there. */
export const plateType = (
  { room, unit }: Pick<MapLayout, 'room' | 'unit'>,
  usual: number,
  least = 12,
): number => Math.max(least, (room ? 1.42 : usual) * unit);
/** Stage of a 1280x720 page, at which a unit is 16 px. */
const REFERENCE = { width: 704, height: 660, unit: 16 };

/** Narrower or lower than this is a phone's, upright or on its side. */
const PHONE_UNDER: StageSize = { width: 560, height: 400 };

/** How a stage of this size is laid out unless the caller says otherwise. */
export const kindFor = ({ width, height, letter = 1 }: StageSize): LayoutKind =>
  width < PHONE_UNDER.width * letter || height < PHONE_UNDER.height * letter ? 'phone' : 'wide';

/** How much larger signs are where many look on from afar. */
const IN_A_ROOM = 1.18;

/** How much larger than the least stage that a phone's signs have room on. */
const onPhones = ({ width, height }: StageSize): number => Math.min(width / 360, height / 260);

const unitFor = (kind: LayoutKind, size: StageSize, room: Room): number => {
  if (room === 'part') return Math.max(PART_UNIT, PHONE_UNIT * onPhones(size));
  if (kind === 'phone') return PHONE_UNIT * (room ? Math.max(1, onPhones(size)) : 1);
  const scale = Math.min(size.width / REFERENCE.width, size.height / REFERENCE.height);
  if (room) return Math.max(16, IN_A_ROOM * REFERENCE.unit * scale);
  return Math.min(22, Math.max(12, REFERENCE.unit * scale));
};

/** Between the outermost marks and the stage's edges, in drawing units. */
const MARGINS = { wide: { x: 1.2, y: 2 }, phone: { x: 0.4, y: 0.15 }, bare: { x: 3, y: 3 } };

type Spotted = readonly { readonly sign: SignSize; readonly usual: SignSpot }[];

/** Fits the network, not the land: nodes, cables, people and signs. */
const fitProjection = (
  atlas: MapAtlas,
  signs: Spotted,
  bent: LayoutKind,
  stage: Pick<MapLayout, 'width' | 'height' | 'kind' | 'unit' | 'room' | 'gap' | 'overlays'>,
): ((place: LonLat) => Point) => {
  const { unit } = stage;
  const plane = PROJECTIONS[atlas.projection ?? 'mercator'];
  const offset = ({ dx, dy } = { dx: 0, dy: 0 }): Point => ({ x: dx * unit, y: dy * unit });
  const at = (host: string): Point => plane(atlas.hosts[host] ?? [0, 0]);
  const passing = (point: Point): Marker => ({
    at: point,
    rect: squareAround(offset(), 0),
    passes: true,
  });
  const markers: Marker[] = [
    ...Object.keys(atlas.hosts).map((host) => ({
      at: at(host),
      rect: squareAround(offset(atlas.racks?.[host]), 0.8 * unit),
    })),
    ...Object.values(atlas.clients).map((person) => ({
      at: plane(person.at),
      rect: squareAround(offset(person.pin), 0.9 * unit),
    })),
    ...signs.map(({ sign, usual }) => ({
      at: at(sign.text.host),
      rect: signRect(offset(atlas.racks?.[sign.text.host]), usual, sign, unit),
      movable: true,
    })),
    ...atlas.cables
      .filter(({ a, b }) => atlas.hosts[a] && atlas.hosts[b])
      .flatMap((cable) => bowedCable('', cable, at(cable.a), at(cable.b), cable.bow[bent]).points)
      .map(passing),
    ...(atlas.shows ?? []).map(plane).map(passing),
  ];
  if (markers.length === 0) return plane;
  const margin = MARGINS[signs.length === 0 ? 'bare' : stage.room ? 'phone' : stage.kind];
  const [x, y] = [margin.x * unit, margin.y * unit];
  const area = { x, y, width: stage.width - 2 * x, height: stage.height - 2 * y };
  const overlays = stage.overlays.map((overlay) => grown(overlay, stage.gap / 2));
  const { scale, shift } = fitMarkers(markers, area, overlays);
  return (place) => {
    const point = plane(place);
    return { x: scale * point.x + shift.x, y: scale * point.y + shift.y };
  };
};

/** Type of a tag, and its height. */
export const tagType = (layout: Pick<MapLayout, 'room' | 'unit'>): number => plateType(layout, 0.8);
export const tagHeight = (layout: Pick<MapLayout, 'room' | 'unit'>): number =>
  1.4 * tagType(layout);

/** Of the leader's tag: a square for the flag, then the text. */
export const tagWidth = (layout: Pick<MapLayout, 'room' | 'unit'>, text = ''): number =>
  tagHeight(layout) + (text === '' ? 0 : textWidth(`${text} `, tagType(layout)));

/** Corners of a coast closer than this are one. */
export const COAST_GAP = 1.5;

/** What is drawn of the land: the stage and a little more, so that no outline shows at its edge. */
export const frameOf = ({ width, height }: StageSize): Rect => ({
  x: -24,
  y: -24,
  width: width + 48,
  height: height + 48,
});

const landShapes = (
  atlas: MapAtlas,
  size: StageSize,
  project: (place: LonLat) => Point,
): Pick<MapLayout, 'lands' | 'lakes' | 'borders'> => {
  const frame = frameOf(size);
  const outline = (points: readonly LonLat[]): Outline => {
    const ring = smoothed(clockwise(points.map(project)), atlas.rounds ?? 2);
    return {
      ring: thinned(clipped(ring, frame), COAST_GAP),
      fine: clipped(smoothed(ring, 1), frame),
    };
  };
  const lands = atlas.rings.map((ring) => ({
    id: ring.id,
    kind: ring.kind,
    ...outline(ring.points),
    hosts:
      ring.hosts.length > 0
        ? ring.hosts
        : (atlas.rings.find(({ id }) => id === ring.follows)?.hosts ?? []),
  }));
  return {
    lands: lands.filter(({ ring }) => ring.length > 2),
    lakes: atlas.lakes.map(outline).filter(({ ring }) => ring.length > 2),
    borders: (atlas.borders ?? []).map((line) => line.map(project)),
  };
};

const seaNameSpot = (nodes: Readonly<Record<string, Point>>, unit: number): Point | null => {
  const [north, south] = [nodes['worli'], nodes['nariman-point']];
  return north && south ? { x: 1.4 * unit, y: (north.y + south.y) / 2 } : null;
};

/** A phone's stage lower than this share of its width has its own places for signs, if drawn. */
const LOW = 0.8;

/** The network and its signs at one size of drawing unit. */
function arrange(
  atlas: MapAtlas,
  size: StageSize,
  texts: readonly SignText[],
  {
    kind,
    unit,
    room,
    overlays,
  }: { kind: LayoutKind; unit: number; room: Room; overlays: readonly Rect[] },
) {
  const gap = kind === 'phone' ? 4 : 8;
  // Where little of the wall is a map, larger plates would say less, or stand on the wrong side.
  const isLarge = room === 'part' || (room && kind === 'wide');
  const stage = { ...size, kind, unit, gap, overlays, room: isLarge };
  const spotted = texts.flatMap((text) => {
    const spots = atlas.signs[text.host];
    const usual = (room && spots?.room) || spots?.[kind];
    return usual && atlas.hosts[text.host]
      ? [{ sign: signSize(text, kind, unit, room), usual }]
      : [];
  });
  // In a room signs are as large against the map as on a phone: cables bow out of their way alike.
  const bent = room ? 'phone' : kind;
  const project = fitProjection(atlas, spotted, bent, stage);
  const nodes = Object.fromEntries(
    Object.entries(atlas.hosts).map(([host, place]) => {
      const { x, y } = project(place);
      const { dx, dy } = atlas.racks?.[host] ?? { dx: 0, dy: 0 };
      return [host, { x: x + dx * unit, y: y + dy * unit }];
    }),
  );
  const cables = atlas.cables.flatMap(({ fibre, a, b, bow }) => {
    const from = nodes[a];
    const to = nodes[b];
    return from && to ? [bowedCable(fibre, { a, b }, from, to, bow[bent])] : [];
  });
  const measures = measuresOf(kind, room);
  const boards = spotted.map(({ sign, usual }): Board => ({
    usual,
    at: (spot) => placeSign(sign, nodes[sign.text.host]!, spot, unit, size, measures),
  }));
  const pinned = Object.entries(atlas.clients).map(([client, { at, pin }]) => {
    const foot = project(at);
    return { client, foot, pin: { x: foot.x + pin.dx * unit, y: foot.y + pin.dy * unit } };
  });
  const people = clearPins(pinned, { ...stage, nodes });
  const around = { ...stage, nodes, cables, people };
  const signs = clearSigns(boards, around);
  const clashes = clashesOf(around);
  const othersOf = (rect: Rect) => signs.map((sign) => sign.rect).filter((other) => other !== rect);
  const hidden = signs.reduce((sum, { rect }) => sum + clashes(rect, othersOf(rect)).hidden, 0);
  return { project, around, signs, hidden };
}

/** Where signs would hide something, all is drawn smaller by these steps; not on a projector. */
const SMALLER = [0.92, 0.84, 0.76];

/** Lays a stage out. Deterministic; text widths are estimates on the generous side. */
export const layOut = (
  drawn: MapAtlas,
  size: StageSize,
  texts: readonly SignText[],
  given?: LayoutKind,
  room: Room = false,
  overlays: readonly Rect[] = [],
): MapLayout => {
  const kind = given ?? (room === 'part' ? 'phone' : kindFor(size));
  const low = kind === 'phone' && size.height < LOW * size.width;
  const atlas = { ...drawn, ...(kind === 'phone' && drawn.phone), ...(low && drawn.low) };
  // Larger letters on a stage are the usual ones on a smaller stage.
  const { letter = 1 } = size;
  const roomy = { width: size.width / letter, height: size.height / letter };
  const unit = letter * unitFor(kind, roomy, room);
  const at = (share: number) =>
    arrange(atlas, size, texts, { kind, unit: share * unit, room, overlays });
  const isProjected = room === 'part' || (room && kind === 'wide' && letter === 1);
  let best = at(1);
  for (const share of isProjected ? [] : SMALLER) {
    if (best.hidden === 0) break;
    const smaller = at(share);
    if (smaller.hidden < best.hidden) best = smaller;
  }
  const { project, around, signs } = best;
  const sea = atlas.sea && project(atlas.sea);
  const tag = (text?: string) => ({ width: tagWidth(around, text), height: tagHeight(around) });
  const flags = { named: tag(texts.find((text) => text.tag)?.tag), bare: tag() };
  return {
    ...around,
    cableWidth: kind === 'phone' ? 2.2 : 0.2 * around.unit,
    signs: withFlags(signs, around, flags),
    ...landShapes(atlas, size, project),
    racks: Object.keys(atlas.racks ?? {}),
    joints: Object.entries(atlas.beside ?? {}).map(([a, b]) => ({ fibre: '', a, b })),
    seaName: sea ?? seaNameSpot(around.nodes, around.unit),
    scale: 1,
    origin: { x: 0, y: 0 },
  };
};
