import { mumbai } from '../../engine/internal.ts';
import type { Scenario } from '../../engine/internal.ts';

export interface GeoBounds {
  readonly west: number;
  readonly south: number;
  readonly east: number;
  readonly north: number;
}

/** Size of the map in SVG units. */
export const MAP_SIZE = { width: 320, height: 220 } as const;
/** Half of the map's minimum extent, in degrees. */
const MIN_HALF_EXTENT = 0.03;
/** The margin around the sites, as a fraction of their extent. */
const PADDING = 0.3;

export interface Coordinates {
  readonly lon: number;
  readonly lat: number;
}

export const sitesWithCoordinates = ({ sites }: Scenario): Scenario['sites'] =>
  sites.filter(({ lon, lat }) => Number.isFinite(lon) && Number.isFinite(lat));

/** Returns bounds that contain all places with padding, and that have the map's aspect ratio. */
export function boundsAround(places: readonly Coordinates[]): GeoBounds {
  const lons = places.map(({ lon }) => lon);
  const lats = places.map(({ lat }) => lat);
  if (places.length === 0) return boundsAround(mumbai.sites);
  const west = Math.min(...lons);
  const east = Math.max(...lons);
  const south = Math.min(...lats);
  const north = Math.max(...lats);
  const middle = (south + north) / 2;
  const lon = Math.max(MIN_HALF_EXTENT, ((east - west) / 2) * (1 + PADDING));
  const lat = Math.max(MIN_HALF_EXTENT, ((north - south) / 2) * (1 + PADDING));
  // The map's aspect ratio, in degrees of longitude per degree of latitude. It depends on the
  // latitude, because a degree of longitude gets shorter away from the equator.
  const ratio = MAP_SIZE.width / MAP_SIZE.height / longitudeScale(middle);
  const wide = Math.max(lon, lat * ratio);
  const high = wide / ratio;
  return {
    west: (west + east) / 2 - wide,
    east: (west + east) / 2 + wide,
    south: middle - high,
    north: middle + high,
  };
}

const longitudeScale = (lat: number): number => Math.max(0.05, Math.cos((lat * Math.PI) / 180));

/**
 * Returns the approximate distance between two places, in degrees of latitude. It treats the earth
 * as flat, which is accurate enough to find the nearer of two places.
 */
export const distanceInDegrees = (a: Coordinates, b: Coordinates): number =>
  Math.hypot((a.lon - b.lon) * longitudeScale((a.lat + b.lat) / 2), a.lat - b.lat);

export const isWithinBounds = (
  { west, south, east, north }: GeoBounds,
  { lon, lat }: Coordinates,
): boolean => lon > west && lon < east && lat > south && lat < north;

export function toMapPoint(frame: GeoBounds, { lon, lat }: Coordinates): { x: number; y: number } {
  return {
    x: ((lon - frame.west) / (frame.east - frame.west)) * MAP_SIZE.width,
    y: ((frame.north - lat) / (frame.north - frame.south)) * MAP_SIZE.height,
  };
}

const rounded = (degrees: number): number => Math.round(degrees * 10_000) / 10_000;

/**
 * Returns the coordinates of a point on the map, clamped to the globe and rounded to four decimals
 * (about ten metres).
 */
export function coordinatesAt(frame: GeoBounds, x: number, y: number): Coordinates {
  const lon = frame.west + (x / MAP_SIZE.width) * (frame.east - frame.west);
  const lat = frame.north - (y / MAP_SIZE.height) * (frame.north - frame.south);
  return {
    lon: rounded(Math.min(180, Math.max(-180, lon))),
    lat: rounded(Math.min(90, Math.max(-90, lat))),
  };
}

/** Returns the SVG path of those coastline polygons (`rings`) that overlap `frame`. */
export function landPath(
  frame: GeoBounds,
  rings: readonly (readonly (readonly [number, number])[])[],
): string {
  return rings
    .filter((ring) => {
      const lons = ring.map(([lon]) => lon);
      const lats = ring.map(([, lat]) => lat);
      return (
        Math.min(...lons) < frame.east &&
        Math.max(...lons) > frame.west &&
        Math.min(...lats) < frame.north &&
        Math.max(...lats) > frame.south
      );
    })
    .map((ring) => {
      const points = ring.map(([lon, lat]) => {
        const { x, y } = toMapPoint(frame, { lon, lat });
        return `${x.toFixed(1)} ${y.toFixed(1)}`;
      });
      return `M${points.join('L')}Z`;
    })
    .join('');
}
