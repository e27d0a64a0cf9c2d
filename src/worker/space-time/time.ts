/** Lays out the space-time diagram's time axis. Idle periods are collapsed, so related events fit on screen. */
import type { Micros } from '../../engine/internal.ts';

/** The longest time span that the diagram looks back over, even if the run was idle. */
export const REACH: Micros = 60_000_000;

export interface DiagramStretch {
  readonly from: Micros;
  readonly to: Micros;
  /** This interval's width on the time axis, in µs: its duration, unless it is idle and drawn compressed. */
  readonly width: Micros;
}

export type Busy = readonly [from: Micros, to: Micros];

/** Maximum drawn width of an idle period, as a fraction of the diagram's time axis. */
const QUIET = 1 / 12;

/**
 * Splits the time between `since` and `until` into the intervals of a diagram's time axis. Busy intervals are drawn to
 * scale and long idle ones are shortened, so that the total width is at most `span`.
 */
export function stretchesOf(
  busy: readonly Busy[],
  until: Micros,
  span: Micros,
  since: Micros,
): DiagramStretch[] {
  const quiet = Math.floor(span * QUIET);
  const stretches: DiagramStretch[] = [];
  let remaining = span;
  /** Prepends an interval to the result, trimming its start if the diagram has too little room. */
  const add = (from: Micros, to: Micros, width: Micros): void => {
    if (to <= from || remaining <= 0) return;
    // Multiply before dividing: `remaining / width` is inexact, and rounding could then lose a whole microsecond.
    const begin = remaining < width ? to - Math.floor(((to - from) * remaining) / width) : from;
    stretches.push({ from: begin, to, width: Math.min(width, remaining) });
    remaining -= width;
  };
  let edge = until;
  const known = busy.filter(([from]) => from >= since);
  for (const [from, to] of joined(known, until, quiet).toReversed()) {
    add(to, edge, Math.min(quiet, edge - to));
    add(from, to, to - from);
    edge = from;
    if (remaining <= 0) break;
  }
  // If the log reaches back to time 0, also draw the idle period before the first event.
  if (since === 0) add(0, edge, Math.min(quiet, edge));
  return stretches.toReversed();
}

/** Merges busy intervals separated by no more than `quiet`, clipped to `until`. */
function joined(busy: readonly Busy[], until: Micros, quiet: Micros): Busy[] {
  const found: [Micros, Micros][] = [];
  for (const [from, to] of busy.toSorted((a, b) => a[0] - b[0])) {
    if (from > until) break;
    const end = Math.min(to, until);
    const last = found.at(-1);
    if (last && from - last[1] <= quiet) last[1] = Math.max(last[1], end);
    else found.push([from, end]);
  }
  return found;
}
