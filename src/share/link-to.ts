import type { TimedRun } from '../engine/internal.ts';
import { encodeLink } from './link.ts';

/** A link that opens the run at `until`; null if the run is too large for one. */
export function linkTo({ run, until }: TimedRun): string | null {
  const link = encodeLink({ run, playhead: until });
  return link.ok ? link.value : null;
}
