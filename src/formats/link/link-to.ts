import type { TimedRun } from '../../engine/internal.ts';
import { encodeLink } from './codec.ts';

/**
 * Returns the URL fragment of a share link that opens the run at time `until`, or null if the run
 * cannot be encoded, for example because it is too large.
 */
export function linkFragmentForRun({ run, until }: TimedRun): string | null {
  const link = encodeLink({ run, playhead: until });
  return link.ok ? link.value : null;
}
