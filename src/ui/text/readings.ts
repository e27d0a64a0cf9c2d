import { PLACEHOLDER_PATTERN } from '../../engine/internal.ts';
import type { NamedReading, Readings } from '../../engine/internal.ts';
import { count, metres, rupees, shortDuration } from './format.ts';
import type { OutcomeMessages } from './page/outcomes/en.ts';
import { readingResultCountsText, resultCountTexts } from './scoreboard.ts';

/**
 * The value of each of a system's readings, by name. A reading is a named number measured from a
 * run.
 */
export type SystemReadingValues = Readonly<Record<string, number | null>>;

const FORMATS: Readonly<Record<NamedReading['unit'], (value: number) => string>> = {
  count,
  rupees,
  metres,
  ms: (value) => shortDuration(value * 1000),
  // Rounded down, so that 100 % is shown only if it is exact.
  share: (value) => `${Math.floor(value * 100 + 1e-9)}\u00a0%`,
};

export const formatReading = ({ unit }: NamedReading, value: number | null): string =>
  value === null ? '—' : FORMATS[unit](value);

/**
 * Fills a template's placeholders with the values of `readings`. A placeholder that names no
 * reading stays as it is.
 */
export function fillReadingTemplate(
  words: OutcomeMessages,
  template: string,
  readings: Readings,
  values: SystemReadingValues,
): string {
  return template.replaceAll(
    PLACEHOLDER_PATTERN,
    (whole, name: string, singular?: string, other?: string, named?: string) => {
      const value = values[name];
      if (value === undefined) return whole;
      const shown = formatReading(readings[name]!, value);
      if (named) return readingResultCountsText(words, readings, name, values) ?? shown;
      return singular === undefined ? shown : `${shown} ${value === 1 ? singular : other}`;
    },
  );
}

/**
 * The measures that come from a consistency checker. A null value for one of them means that no
 * checker applies to the data.
 */
const CHECKS = ['staleReads', 'staleness', 'violations'];

/**
 * Returns the figure and the note for a reading's cell in a table of results. For lost writes, the
 * figure counts only the writes that no live replica holds. The others appear in the note as "at
 * risk".
 */
export function readingCellText(
  words: OutcomeMessages,
  readings: Readings,
  name: string,
  values: SystemReadingValues,
): readonly [figure: string, note: string] {
  const reading = readings[name]!;
  if (values[name] === null && 'measure' in reading && CHECKS.includes(reading.measure))
    return [words.outcomes.verdict.unchecked, ''];
  const value = values[`${name}:lost`] ?? values[name] ?? null;
  const [note = ''] = resultCountTexts(words, { atRisk: values[`${name}:atRisk`] ?? 0 }, [
    'atRisk',
  ]);
  return [formatReading(reading, value), note];
}
