/** Number formats for all languages: Latin digits, Indian digit grouping, and a no-break space before units. */
const grouped = new Intl.NumberFormat('en-IN', { maximumFractionDigits: 0 });

/** Formats a whole number with Indian digit grouping, e.g. "1,00,000". */
export function count(value: number): string {
  return grouped.format(value);
}

/** Formats a count with its noun. Only 1 is singular; `Intl.PluralRules` would also make 0 singular in Hindi. */
export const plural = (n: number, singular: string, many = `${singular}s`): string =>
  `${count(n)} ${n === 1 ? singular : many}`;

export function rupees(value: number): string {
  return value < 0 ? `−₹${grouped.format(-value)}` : `₹${grouped.format(value)}`;
}

/**
 * The units for long durations that are whole hours or minutes, so that they are shown as "3 h" and
 * not as "10800.0 s".
 */
const LONG_UNITS = [
  [3_600_000, 'h'],
  [60_000, 'min'],
] as const;

export const metres = (m: number): string => `${count(Math.round(m))}\u00a0m`;

export const kilometres = (km: number): string => `${count(km)}\u00a0km`;

/** Formats microseconds as "40 ms" or "4.2 s", or in whole minutes or hours, such as "3 h". */
export function duration(micros: number): string {
  const millis = Math.round(micros / 1000);
  const long = millis > 60_000 && LONG_UNITS.find(([unit]) => millis % unit === 0);
  if (long) return `${count(millis / long[0])}\u00a0${long[1]}`;
  return millis < 1000 ? `${millis}\u00a0ms` : `${(millis / 1000).toFixed(1)}\u00a0s`;
}

/** Formats microseconds with few digits: "0.4 ms", "16 ms", "1.2 s". */
export function shortDuration(micros: number): string {
  const tenths = Math.round(micros / 100);
  return tenths < 100 ? `${tenths / 10}\u00a0ms` : duration(micros);
}

export function formatWholeSeconds(micros: number): string {
  return `${Math.floor(micros / 1_000_000)}\u00a0s`;
}

/** Formats a simulated time given in microseconds, e.g. "14.1 s". */
export function formatSimTime(micros: number): string {
  return `${(micros / 1_000_000).toFixed(1)}\u00a0s`;
}

/** Formats a time in seconds at full precision, as the command line accepts it, e.g. "12.345678". */
export const exactSeconds = (micros: number): string => String(micros / 1_000_000);

/** Formats a time to two decimals, e.g. "14.12 s", for lists of operations that are close together. */
export function simTimeToHundredths(micros: number): string {
  return `${(micros / 1_000_000).toFixed(2)}\u00a0s`;
}

/** Formats a playback speed, e.g. 1/25, 1/4, 1x or 10x. */
export function formatSpeed(value: number): string {
  return value < 1
    ? `1/${Math.round(1 / value)}`
    : `${value < 2 ? Number(value.toFixed(1)) : Math.round(value)}x`;
}

/** Joins items into a list such as "a, b and c", with `and` as the last separator. */
export function list(items: readonly string[], and: string): string {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} ${and} ${items.at(-1)}`;
}

/** Formats a time to the millisecond, e.g. "14.093 s", to resolve single network hops. */
export function simTimeToMillis(micros: number): string {
  return `${(micros / 1_000_000).toFixed(3)}\u00a0s`;
}

/** Formats a range given in microseconds: "15–40 ms", "1.0 s", "≥ 5 ms". */
export function durationRange(least: number, most: number | null): string {
  if (most === null) return `≥ ${duration(least)}`;
  if (least === most) return duration(least);
  const from = duration(least);
  const to = duration(most);
  const unit = to.split('\u00a0')[1];
  const same = from.split('\u00a0')[1];
  return unit === same ? `${from.split('\u00a0')[0]}\u2013${to}` : `${from} \u2013 ${to}`;
}
