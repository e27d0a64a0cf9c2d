import type { TimedRun } from '../../engine/internal.ts';
import { encodeLink } from './link.ts';

/** A share link that opens the run at time `until`. Null if the run is too large to encode. */
export function linkTo({ run, until }: TimedRun): string | null {
  const link = encodeLink({ run, playhead: until });
  return link.ok ? link.value : null;
}
