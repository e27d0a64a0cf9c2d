/** Shades the map by partition side. Each point on land belongs to the side that has the nearest cable. */
import { contours } from 'd3';
import type { CableCurve } from './cable-curve.ts';
import { pointOnCable } from './cable-curve.ts';
import type { Point } from './geometry.ts';
import { insidePolygon } from './geometry.ts';
import type { LandShape, MapLayout } from './layout.ts';

export interface WashGroup {
  readonly hosts: readonly string[];
  readonly pattern: 1 | 2 | 3;
}

/** The area of one landmass that is shaded for one side of a partition. It must be drawn clipped to that landmass. */
interface WashArea {
  readonly land: string;
  readonly pattern: 1 | 2 | 3;
  /** The outlines (closed polygons) of the shaded area, or null if the whole landmass is shaded. */
  readonly area: readonly (readonly Point[])[] | null;
}

export interface Washes {
  readonly areas: readonly WashArea[];
  /** The borders between a partition's sides on the map. Draw `lines` clipped to the landmass `land`. */
  readonly seams: readonly {
    readonly land: string;
    readonly lines: readonly (readonly Point[])[];
  }[];
}

const SAMPLE_EVERY = 50;
/**
 * How far from a link's cut to put a sample point on each side, in thousandths of the link. Land takes the shading of
 * the nearest sample point, so the border between two shaded areas passes through the cut.
 */
const BESIDE_CUT = 15;

interface Sample extends Point {
  readonly group: number;
}

interface Grid {
  readonly cell: number;
  readonly columns: number;
  readonly rows: number;
  readonly layout: MapLayout;
}

const gridOf = (layout: MapLayout): Grid => {
  const cell = 0.6 * layout.unit;
  return {
    cell,
    columns: Math.ceil(layout.width / cell) + 3,
    rows: Math.ceil(layout.height / cell) + 3,
    layout,
  };
};

/** Converts a grid index to pixels. The grid begins one cell outside the viewport. */
const along = (grid: Grid, index: number): number => (index - 1) * grid.cell;

/** Samples points along the cables on this landmass, each tagged with its partition side. */
const samplesOf = (
  layout: MapLayout,
  land: LandShape,
  groups: readonly WashGroup[],
  cutAt: ReadonlyMap<string, number>,
): Sample[] => {
  const groupOf = (host: string): number => groups.findIndex(({ hosts }) => hosts.includes(host));
  const ofCable = (cable: CableCurve): Sample[] => {
    const where = cutAt.get(cable.fibre) ?? 500;
    const places = [0, 1000, where - BESIDE_CUT, where + BESIDE_CUT];
    for (let place = SAMPLE_EVERY; place < 1000; place += SAMPLE_EVERY) places.push(place);
    const stays = land.hosts.includes(cable.a) && land.hosts.includes(cable.b);
    return places
      .map((place) => ({
        ...pointOnCable(cable, place),
        group: groupOf(place < where ? cable.a : cable.b),
      }))
      .filter((sample) => stays || insidePolygon(sample, land.ring));
  };
  return layout.cables.flatMap(ofCable).filter(({ group }) => group >= 0);
};

/** Scores each grid point by its nearness to one side of a partition. `samples` are points on that side's cables. */
const pullOf = (grid: Grid, samples: readonly Sample[]): Float64Array => {
  const xs = Float64Array.from(samples, ({ x }) => x);
  const ys = Float64Array.from(samples, ({ y }) => y);
  const field = new Float64Array(grid.columns * grid.rows);
  for (let row = 0, index = 0; row < grid.rows; row += 1) {
    const y = along(grid, row);
    for (let column = 0; column < grid.columns; column += 1, index += 1) {
      const x = along(grid, column);
      let sum = 0;
      for (let i = 0; i < xs.length; i += 1) {
        const dx = (xs[i] ?? 0) - x;
        const dy = (ys[i] ?? 0) - y;
        const squared = dx * dx + dy * dy + 1;
        sum += 1 / (squared * squared * squared * squared);
      }
      field[index] = Math.sqrt(Math.sqrt(Math.sqrt(sum)));
    }
  }
  return field;
};

/**
 * Outlines, in pixels, the grid cells that are closer to one side of a partition than to any other. `own` holds each
 * cell's closeness to that side, and `others` its closeness to each other side.
 */
const territory = (grid: Grid, own: Float64Array, others: readonly Float64Array[]): Point[][] => {
  const field = Array.from(
    own,
    (pull, i) => pull - Math.max(...others.map((other) => other[i] ?? 0)),
  );
  // The contour generator puts the value of cell (i, j) at (i + 0.5, j + 0.5).
  const shape = contours().size([grid.columns, grid.rows]).contour(field, 0);
  return shape.coordinates.flatMap((polygon) =>
    polygon.map((ring) =>
      ring.map(([i, j]) => ({ x: along(grid, (i ?? 0) - 0.5), y: along(grid, (j ?? 0) - 0.5) })),
    ),
  );
};

/** Splits a polygon's outline (`ring`) into polylines, leaving out the parts along the grid's outer edge. */
const borders = ({ cell, layout }: Grid, ring: readonly Point[]): Point[][] => {
  const stretches: Point[][] = [[]];
  for (const p of ring) {
    const outer =
      p.x <= -cell || p.y <= -cell || p.x >= layout.width + cell || p.y >= layout.height + cell;
    if (outer) stretches.push([]);
    else stretches.at(-1)?.push(p);
  }
  return stretches.filter((stretch) => stretch.length > 1);
};

const washLand = (
  layout: MapLayout,
  land: LandShape,
  groups: readonly WashGroup[],
  cutAt: ReadonlyMap<string, number>,
): Washes => {
  const present = groups.filter(({ hosts }) => hosts.some((host) => land.hosts.includes(host)));
  const only = present[0];
  if (!only) return { areas: [], seams: [] };
  if (present.length === 1) {
    return { areas: [{ land: land.id, pattern: only.pattern, area: null }], seams: [] };
  }
  const grid = gridOf(layout);
  const samples = samplesOf(layout, land, groups, cutAt);
  const pulls = present.map((group) =>
    pullOf(
      grid,
      samples.filter((sample) => groups[sample.group] === group),
    ),
  );
  const areas: WashArea[] = [];
  const seams: { land: string; lines: Point[][] }[] = [];
  present.forEach((group, i) => {
    const own = pulls[i];
    if (!own) return;
    const rings = territory(
      grid,
      own,
      pulls.filter((pull) => pull !== own),
    );
    areas.push({ land: land.id, pattern: group.pattern, area: rings });
    // Skip the last partition side: it shares all its borders with earlier sides, which have added them.
    if (i === present.length - 1) return;
    seams.push({ land: land.id, lines: rings.flatMap((ring) => borders(grid, ring)) });
  });
  return { areas, seams };
};

/** The shaded area of each partition side. `cutAt` maps a link id to where it is cut, from 0 to 1000. */
export const washesOf = (
  layout: MapLayout,
  groups: readonly WashGroup[],
  cutAt: ReadonlyMap<string, number>,
): Washes => {
  if (groups.length < 2) return { areas: [], seams: [] };
  const parts = layout.lands.map((land) => washLand(layout, land, groups, cutAt));
  return {
    areas: parts.flatMap(({ areas }) => areas),
    seams: parts.flatMap(({ seams }) => seams),
  };
};
