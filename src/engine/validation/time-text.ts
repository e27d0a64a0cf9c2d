/** Parses human-written times ("15 ms", "1,5 s", "2 min") into the engine's whole microseconds. */
import type { Micros } from '../model.ts';

/**
 * The number of microseconds in each unit. "µs" is listed twice: with the micro sign, and with the
 * look-alike Greek mu.
 */
const MICROS_PER: Readonly<Record<string, Micros>> = {
  us: 1,
  µs: 1,
  μs: 1,
  ms: 1000,
  s: 1_000_000,
  min: 60_000_000,
  h: 3_600_000_000,
};

/** Matches a number and a unit. Rejects "1,500 s", which could mean 1.5 s or 1500 s. */
export const TIME_TEXT_PATTERN =
  /^\s*(-?(?:\d+(?:\.\d+)?|0,\d+|\d+,(?:\d{1,2}|\d{4,})))\s*(us|µs|μs|ms|s|min|h)\s*$/;

/** The tolerance for floating-point error, so that 1.1 s gives exactly 1,100,000 microseconds. */
const ROUNDING_TOLERANCE = 0.001;

/**
 * Parses a time into microseconds. Returns null if the text is invalid. The result may be
 * fractional, as for "1.5 us".
 */
export function parseMicros(text: string): number | null {
  const [, number = '', unit = ''] = TIME_TEXT_PATTERN.exec(text) ?? [];
  if (unit === '') return null;
  const micros = Number(number.replace(',', '.')) * MICROS_PER[unit]!;
  const whole = Math.round(micros);
  return Math.abs(micros - whole) < ROUNDING_TOLERANCE ? whole : micros;
}
