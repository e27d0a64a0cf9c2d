/** Map layout is pure, so that the prerendered page and the browser get the same result. */
import type { LandRing, LonLat, MapAtlas, SignSpot } from '../atlas/mumbai.ts';
import { bowedCable } from './cable-curve.ts';
import type { CableCurve } from './cable-curve.ts';
import { clearPins } from './clear-pins.ts';
import { buriedShare, clashesOf, clearSigns, cutsUnder } from './clear-signs.ts';
import type { UnplacedSign } from './clear-signs.ts';
import { clipped, clockwise, smoothed, thinned } from './coast.ts';
import { fitMarkers } from './fit.ts';
import type { Marker } from './fit.ts';
import { distance, grown, overlaps, squareAround } from './geometry.ts';
import type { Point, Rect } from './geometry.ts';
import type { PlaceModel } from './map-model.ts';
import { PROJECTIONS } from './projection.ts';
import { CASING, signMeasures, placeSign, signRect, signSize } from './sign-box.ts';
import type { SignSize } from './sign-box.ts';
import { buttonCentre, withFlags } from './tags.ts';
import { textWidth } from './text-width.ts';

export type LayoutKind = 'wide' | 'phone';

export interface ViewportSize {
  readonly width: number;
  readonly height: number;
  /** The browser's font size relative to the default. Defaults to 1. */
  readonly letter?: number;
}

/** The text of a replica's value label on the map. It determines the label's size. */
export interface SignText {
  readonly host: string;
  readonly name: string;
  readonly shortName: string;
  readonly value: string;
  /** Number of replicas that share this value label, each with a status light. Defaults to 1. */
  readonly lamps?: number;
  /** True if the value label has an extra line for the age of its value. */
  readonly aged?: boolean;
  /** An extra line of text in the replica's label on the map. The label is made wide enough for it. */
  readonly note?: string;
  /** Text that the leader badge must be wide enough to hold. Undefined if the badge is only an icon. */
  readonly tag?: string;
  /** Set if the label ends with status lines: their number, and the longest text to reserve space for. */
  readonly status?: { readonly lines: number; readonly room: string };
}

export interface SignBox {
  readonly host: string;
  readonly rect: Rect;
  /** The place name to print on the label: the full name or its abbreviation, depending on the layout. */
  readonly name: string;
  readonly bandHeight: number;
  readonly nameSize: number;
  readonly valueSize: number;
  /** Padding to the left of the text. */
  readonly inset: number;
  readonly stem: readonly [Point, Point];
  /** Bounds of the badge that marks the leader; a square if only its flag icon fits. */
  readonly flag: Rect;
}

/** A closed outline: `ring` is thinned for normal drawing, `fine` has full detail for zooming. */
export interface Outline {
  readonly ring: readonly Point[];
  readonly fine: readonly Point[];
}

interface LandShape extends Outline {
  readonly id: string;
  readonly kind: LandRing['kind'];
}

export interface PersonSpot {
  readonly client: string;
  readonly foot: Point;
  readonly pin: Point;
}

export interface MapLayout extends ViewportSize {
  readonly kind: LayoutKind;
  /** The drawing unit in pixels: the root font size on wide screens, a little less on phone screens. */
  readonly unit: number;
  /** True in presenter view, where labels use larger text. */
  readonly room: boolean;
  readonly cableWidth: number;
  readonly nodes: Readonly<Record<string, Point>>;
  readonly cables: readonly CableCurve[];
  readonly signs: readonly SignBox[];
  readonly people: readonly PersonSpot[];
  readonly lands: readonly LandShape[];
  readonly lakes: readonly Outline[];
  /** Ids of the nodes that are drawn slightly away from their site's position, because several nodes share that site. */
  readonly racks: readonly string[];
  /** For each node that is not drawn, the node that stands for it. */
  readonly collapsed?: Readonly<Record<string, string>>;
  /** Zero-length links between hosts of the same site. They cannot be cut. */
  readonly joints: readonly { readonly fibre: ''; readonly a: string; readonly b: string }[];
  /** The names of the places that have a client but no value label. */
  readonly names: readonly (PlaceModel & { readonly rect: Rect })[];
  /** Zoom factor; 1 shows the whole map. */
  readonly scale: number;
  /** Minimum distance between two labels. */
  readonly gap: number;
  /** Parts of the viewport that other UI elements cover. */
  readonly overlays: readonly Rect[];
}

const PHONE_UNIT = 13.8;
/** The minimum layout unit in px in presenter view, so that text is legible from afar. */
const PRESENTER_UNIT = 17;

/**
 * Whether to draw the map larger for presenter view: true for a single map, `part` for one of several maps, and false
 * outside presenter view.
 */
export type PresenterScale = boolean | 'part';

/** Converts a label's `usual` font size from drawing units to pixels. Presenter view gets a larger size. */
export const plateType = (
  { room: presenter, unit }: Pick<MapLayout, 'room' | 'unit'>,
  usual: number,
  least = 12,
): number => Math.max(least, (presenter ? 1.42 : usual) * unit);
/** The map's width, height and drawing unit, in px, on a 1280x720 page. Other page sizes scale from these. */
const REFERENCE = { width: 760, height: 616, unit: 16 };

/** A viewport narrower or shorter than this gets the phone layout. */
const PHONE_UNDER: ViewportSize = { width: 560, height: 400 };

export const kindFor = ({ width, height, letter = 1 }: ViewportSize): LayoutKind =>
  width < PHONE_UNDER.width * letter || height < PHONE_UNDER.height * letter ? 'phone' : 'wide';

const PRESENTER_SCALE = 1.2;

/** Scale factor for the phone layout: 1 in a 360 x 260 px viewport, the smallest in which its labels fit. */
const onPhones = ({ width, height }: ViewportSize): number => Math.min(width / 360, height / 260);

const unitFor = (kind: LayoutKind, size: ViewportSize, presenter: PresenterScale): number => {
  if (presenter === 'part') return Math.max(PRESENTER_UNIT, PHONE_UNIT * onPhones(size));
  if (kind === 'phone') return PHONE_UNIT * (presenter ? Math.max(1, onPhones(size)) : 1);
  const scale = Math.min(size.width / REFERENCE.width, size.height / REFERENCE.height);
  if (presenter) return Math.max(PRESENTER_UNIT, PRESENTER_SCALE * REFERENCE.unit * scale);
  return Math.min(24, Math.max(12, REFERENCE.unit * scale));
};

/** Margins between the outermost nodes or labels and the viewport's edges, in drawing units. */
const MARGINS = { wide: { x: 1.9, y: 1.9 }, phone: { x: 0.4, y: 0.35 }, bare: { x: 3, y: 3 } };

type Spotted = readonly { readonly sign: SignSize; readonly usual: SignSpot }[];

/** Returns a map projection that fits the network and its labels in the viewport. The coastline may not fit. */
const fitProjection = (
  atlas: MapAtlas,
  signs: Spotted,
  bent: LayoutKind | 'room',
  viewport: Pick<MapLayout, 'width' | 'height' | 'kind' | 'unit' | 'room' | 'gap' | 'overlays'>,
): ((place: LonLat) => Point) => {
  const { unit } = viewport;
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
      .flatMap(
        (cable) =>
          bowedCable('', cable, at(cable.a), at(cable.b), cable.bow[bent] ?? cable.bow.phone)
            .points,
      )
      .map(passing),
    ...(atlas.shows ?? []).map(plane).map(passing),
  ];
  if (markers.length === 0) return plane;
  const margin = MARGINS[signs.length === 0 ? 'bare' : viewport.room ? 'phone' : viewport.kind];
  const [x, y] = [margin.x * unit, margin.y * unit];
  const area = { x, y, width: viewport.width - 2 * x, height: viewport.height - 2 * y };
  const overlays = viewport.overlays.map((overlay) => grown(overlay, viewport.gap / 2));
  const { scale, shift } = fitMarkers(markers, area, overlays);
  return (place) => {
    const point = plane(place);
    return { x: scale * point.x + shift.x, y: scale * point.y + shift.y };
  };
};

export const tagType = (layout: Pick<MapLayout, 'room' | 'unit'>): number => plateType(layout, 0.8);
export const tagHeight = (layout: Pick<MapLayout, 'room' | 'unit'>): number =>
  1.4 * tagType(layout);

export const tagWidth = (layout: Pick<MapLayout, 'room' | 'unit'>, text = ''): number =>
  tagHeight(layout) + (text === '' ? 0 : textWidth(`${text} `, tagType(layout)));

/** Coastline points closer than this many pixels are merged. */
export const COAST_GAP = 1.5;

/** The clip rectangle for land: slightly larger than the viewport, so that clipped edges are hidden. */
export const frameOf = ({ width, height }: ViewportSize): Rect => ({
  x: -24,
  y: -24,
  width: width + 48,
  height: height + 48,
});

const landShapes = (
  atlas: MapAtlas,
  size: ViewportSize,
  project: (place: LonLat) => Point,
): Pick<MapLayout, 'lands' | 'lakes'> => {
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
  }));
  return {
    lands: lands.filter(({ ring }) => ring.length > 2),
    lakes: atlas.lakes.map(outline).filter(({ ring }) => ring.length > 2),
  };
};

/** The shortest link between two places that can still be seen and cut, in drawing units. */
const LEAST_LINK = 2;

/** Like `fitProjection`, but shows the country's whole outline if the links stay long enough. */
const fitOutline: typeof fitProjection = (atlas, signs, bent, viewport) => {
  const { outline, hosts, racks = {} } = atlas;
  if (outline) {
    const project = fitProjection({ ...atlas, shows: outline }, signs, bent, viewport);
    const isUsable = atlas.cables
      .filter(({ a, b }) => hosts[a] && hosts[b] && !racks[a] && !racks[b])
      .every(
        ({ a, b }) =>
          distance(project(hosts[a]!), project(hosts[b]!)) >= LEAST_LINK * viewport.unit,
      );
    if (isUsable) return project;
  }
  return fitProjection(atlas, signs, bent, viewport);
};

/** On a phone, the map uses alternative label positions if its height-to-width ratio is below this. */
const LOW = 0.8;

function arrange(
  atlas: MapAtlas,
  size: ViewportSize,
  texts: readonly SignText[],
  {
    kind,
    unit,
    room: presenter,
    overlays,
  }: { kind: LayoutKind; unit: number; room: PresenterScale; overlays: readonly Rect[] },
) {
  const gap = kind === 'phone' ? 4 : 8;
  // Presenter view enlarges the labels if the map is wide or is one of several shown side by side.
  const isLarge = presenter === 'part' || (presenter && kind === 'wide');
  const viewport = { ...size, kind, unit, gap, overlays, room: isLarge };
  const measures = signMeasures(kind, presenter, texts, size);
  const spotted = texts.flatMap((text) => {
    const spots = atlas.signs[text.host];
    const usual = (presenter && spots?.room) || spots?.[kind];
    return usual && atlas.hosts[text.host]
      ? [{ sign: signSize(text, kind, unit, presenter, measures), usual }]
      : [];
  });
  const bent = presenter ? 'room' : kind;
  const project = fitOutline(atlas, spotted, bent, viewport);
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
    return from && to ? [bowedCable(fibre, { a, b }, from, to, bow[bent] ?? bow.phone)] : [];
  });
  const boards = spotted.map(({ sign, usual }): UnplacedSign => ({
    usual,
    at: (spot) => placeSign(sign, nodes[sign.text.host]!, spot, unit, size, measures),
  }));
  const pinned = Object.entries(atlas.clients).map(([client, { at, pin }]) => {
    const foot = project(at);
    return { client, foot, pin: { x: foot.x + pin.dx * unit, y: foot.y + pin.dy * unit } };
  });
  const people = clearPins(pinned, { ...viewport, nodes });
  const around = { ...viewport, nodes, cables, people };
  const signs = clearSigns(boards, around);
  const clashes = clashesOf(around);
  const othersOf = (rect: Rect) => signs.map((sign) => sign.rect).filter((other) => other !== rect);
  // Count the labels whose centre lies over another host's node. A screen reader's click there could hit that host.
  const obstructed = signs.filter((sign) =>
    Object.entries(nodes).some(
      ([host, node]) =>
        host !== sign.host && overlaps(buttonCentre(sign, around), squareAround(node, 0.4 * unit)),
    ),
  ).length;
  const hidden = signs.reduce(
    (sum, { rect }) => sum + clashes(rect, othersOf(rect)).hidden + cutsUnder(rect, around),
    obstructed,
  );
  const buried = signs.reduce(
    (sum, { rect }) => sum + buriedShare(rect, around, othersOf(rect)),
    0,
  );
  return { project, around, signs, hidden, buried };
}

/** If labels overlap other things on the map, these smaller scales are tried in order. */
const SMALLER = [0.92, 0.84, 0.76, 0.68];

/** Lays out the map deterministically, using estimated rather than measured text widths. */
export const layOut = (
  drawn: MapAtlas,
  size: ViewportSize,
  texts: readonly SignText[],
  given?: LayoutKind,
  presenter: PresenterScale = false,
  overlays: readonly Rect[] = [],
): MapLayout => {
  const kind = given ?? (presenter === 'part' ? 'phone' : kindFor(size));
  const low = kind === 'phone' && size.height < LOW * size.width;
  const atlas = { ...drawn, ...(kind === 'phone' && drawn.phone), ...(low && drawn.low) };
  // To allow for a larger browser font, compute the drawing unit for a smaller viewport, then scale it up.
  const { letter = 1 } = size;
  const normalized = { width: size.width / letter, height: size.height / letter };
  const unit = letter * unitFor(kind, normalized, presenter);
  const at = (share: number) =>
    arrange(atlas, size, texts, { kind, unit: share * unit, room: presenter, overlays });
  const isProjected = presenter === 'part' || (presenter && kind === 'wide' && letter === 1);
  let best = at(1);
  for (const share of SMALLER) {
    const isLast = share === SMALLER.at(-1);
    if (isProjected || isLast ? best.buried === 0 : best.hidden === 0) break;
    const smaller = at(share);
    if ((smaller.buried - best.buried || smaller.hidden - best.hidden) < 0) best = smaller;
  }
  const { project, signs } = best;
  // On a crowded map a label may cover a client's marker. Move the marker, since it is the smaller of the two.
  const covering = [
    ...overlays,
    ...signs.map(({ rect }) => grown(rect, CASING * best.around.unit)),
  ];
  const people = clearPins(best.around.people, { ...best.around, overlays: covering });
  const around = { ...best.around, people };
  const tag = texts.find((text) => text.tag)?.tag;
  const badge = { width: tagWidth(around, tag), height: tagHeight(around) };
  return {
    ...around,
    cableWidth: kind === 'phone' ? 2.2 : 0.2 * around.unit,
    signs: withFlags(signs, around, tag ? badge : null),
    ...landShapes(atlas, size, project),
    racks: Object.keys(atlas.racks ?? {}),
    joints: Object.entries(atlas.beside ?? {}).map(([a, b]) => ({ fibre: '', a, b })),
    names: [],
    scale: 1,
  };
};
