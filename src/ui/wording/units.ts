/** Display units. Files store microseconds, bytes and fractions; the UI shows ms or s, kB and percent. */
import { shortDuration } from '../text/format.ts';

export type DisplayUnit = 'ms' | 's' | 'kB' | 'percent' | 'none';

const IN_FILE = { ms: 1000, s: 1_000_000, kB: 1000 } as const;
/** The factor used to round a fraction, such as a loss rate, to six decimal places. */
const SHARES = 1_000_000;

const UNITS: Readonly<Record<string, DisplayUnit>> = {
  duration: 's',
  at: 's',
  detectionDelay: 'ms',
  micros: 'ms',
  min: 'ms',
  max: 'ms',
  mean: 'ms',
  scale: 'ms',
  serviceMicros: 'ms',
  deadline: 'ms',
  offset: 'ms',
  clockOffset: 'ms',
  gapMin: 'ms',
  gapMax: 'ms',
  capacity: 'kB',
  loss: 'percent',
  readShare: 'percent',
};

/** Returns the unit in which the UI shows the scenario field at `path`. */
export function displayUnitOf(path: string): DisplayUnit {
  return UNITS[path.slice(path.lastIndexOf('.') + 1)] ?? 'none';
}

export function formatInUnit(unit: DisplayUnit, value: number): string {
  if (unit === 'none') return String(value);
  if (unit === 'percent') return String(Math.round(value * 100 * SHARES) / SHARES);
  return String(value / IN_FILE[unit]);
}

/** Converts a number from its display unit to the unit that files store. */
export function fromDisplayUnit(unit: DisplayUnit, number: number): number {
  if (unit === 'none') return number;
  if (unit === 'percent') return Math.round((number / 100) * SHARES) / SHARES;
  return Math.round(number * IN_FILE[unit]);
}

/** Formats two durations in short form. If rounding makes them look equal, the longer one is shown exactly. */
export function distinctShortTimes(less: number, more: number): readonly [string, string] {
  const short = shortDuration(less);
  const long = shortDuration(more);
  const alike = short === long && more > less;
  return [short, alike ? `${Math.round(more) / 1000}\u00a0ms` : long];
}
