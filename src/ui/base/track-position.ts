import type { Scenario } from '../../engine/index.ts';
import type { SystemRecord, TrackSettings } from '../../engine/internal.ts';

const METRES_PER_DEGREE = 111_200;

/** In metres, on a flat approximation of the earth. */
export function trackLength(track: TrackSettings, { sites }: Scenario): number {
  const [a, b] = [track.fromSite, track.toSite].map((id) => sites.find((site) => site.id === id)!);
  const east = (b!.lon - a!.lon) * Math.cos(((a!.lat + b!.lat) * Math.PI) / 360);
  return METRES_PER_DEGREE * Math.hypot(east, b!.lat - a!.lat);
}

/** Metres from the site `fromSite`, `ms` milliseconds into the run. The client stops when it has arrived. */
export const trackPosition = (track: TrackSettings, scenario: Scenario, ms: number): number =>
  Math.min(trackLength(track, scenario), (track.start ?? 0) + (track.speed * ms) / 3600);

/** Formats a time in ms as the kilometres that the traveller of the case study's track had covered by then. */
export const kilometresAt = ({ track, scenario }: SystemRecord, ms: number): string =>
  (trackPosition(track!, scenario, ms) / 1000).toFixed(2);
