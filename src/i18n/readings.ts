import { PLACEHOLDER } from '../engine/internal.ts';
import type { NamedReading, Readings } from '../engine/internal.ts';
import { count, metres, rupees, shortTime } from './format.ts';

export type SystemReadingValues = Readonly<Record<string, number | null>>;

const FORMATS: Readonly<Record<NamedReading['unit'], (value: number) => string>> = {
  count,
  rupees,
  metres,
  ms: (value) => shortTime(value * 1000),
  // Rounded down, so that 100 % is shown only if it is exact.
  share: (value) => `${Math.floor(value * 100 + 1e-9)}\u00a0%`,
};

export const formatReading = ({ unit }: NamedReading, value: number | null): string =>
  value === null ? '—' : FORMATS[unit](value);

/** Fills a template's placeholders with metric values. A placeholder that names no metric stays as it is. */
export function filled(template: string, readings: Readings, values: SystemReadingValues): string {
  return template.replaceAll(PLACEHOLDER, (whole, name: string, one?: string, other?: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    const shown = formatReading(readings[name]!, value);
    return one === undefined ? shown : `${shown} ${value === 1 ? one : other}`;
  });
}
