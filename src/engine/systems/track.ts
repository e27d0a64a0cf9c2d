import type { Scenario } from '../scenario/types.ts';

/**
 * A client that travels in a straight line at a constant speed. Its workload writes the time (`writesTime`), so each
 * value stands for where it was at that time.
 */
export interface Track {
  readonly client: string;
  /** The client that reads the position. */
  readonly watcher: string;
  readonly fromSite: string;
  readonly toSite: string;
  /** In km/h. */
  readonly speed: number;
  /** Metres already travelled when the run starts. */
  readonly start?: number;
}

const METRES_PER_DEGREE = 111_200;

/** In metres, on a flat approximation of the earth. */
export function trackLength(track: Track, { sites }: Scenario): number {
  const [a, b] = [track.fromSite, track.toSite].map((id) => sites.find((site) => site.id === id)!);
  const east = (b!.lon - a!.lon) * Math.cos(((a!.lat + b!.lat) * Math.PI) / 360);
  return METRES_PER_DEGREE * Math.hypot(east, b!.lat - a!.lat);
}

/** Metres from the site `fromSite`, `ms` milliseconds into the run. The client stops when it has arrived. */
export const trackPosition = (track: Track, scenario: Scenario, ms: number): number =>
  Math.min(trackLength(track, scenario), (track.start ?? 0) + (track.speed * ms) / 3600);
