/**
 * Provides the wording for counts of request results, such as "48 refused". Systems, lessons and
 * views each choose which counts to show, but they all use this wording.
 */
import { resultsCountedBy } from '../../engine/internal.ts';
import type { Readings, RequestResult, SystemText } from '../../engine/internal.ts';
import { upperFirst } from './datatypes/record.ts';
import { list } from './format.ts';
import type { OutcomeMessages } from './page/outcomes/en.ts';

export type ProblemResult = Exclude<RequestResult, 'ok' | 'declined'>;
type Counts = Partial<Record<RequestResult, number | null>>;

export const UNANSWERED_RESULTS = ['refused', 'timedOut'] as const;
/** The results that count as a problem, in the order in which views list them. */
export const PROBLEM_RESULTS = [...UNANSWERED_RESULTS, 'lost', 'atRisk', 'stale'] as const;

/**
 * Returns the name of one result ("refused"), or of several that are counted together ("refused or
 * timed out").
 */
export const resultName = ({ outcomes }: OutcomeMessages, ...results: readonly ProblemResult[]) =>
  list(
    results.map((result) => outcomes.result[result]),
    outcomes.or,
  );

/** Returns a text such as "48 refused" or "6 timed out" for each of `results` that occurred. */
export const resultCountTexts = (
  { outcomes }: OutcomeMessages,
  counts: Counts,
  results: readonly ProblemResult[],
): string[] =>
  results.flatMap((result) => {
    const count = counts[result];
    return count ? outcomes.count[result]({ count }) : [];
  });

/**
 * Returns the column heading for a count of `results`. Normally the heading names them all, as in
 * "refused or timed out".
 *
 * "Lost or at risk", the heading for `lostWrites`, is shortened to "lost", because each cell
 * already names the two counts, as in "2 lost, 1 at risk".
 */
const headingOf = (words: OutcomeMessages, results: readonly ProblemResult[]): string =>
  resultName(words, ...(results.includes('lost') ? (['lost'] as const) : results));

/**
 * Formats a reading (a named number measured from a run) that counts request results, with the name
 * of each result. `values` must include the per-result counts that `withResultBreakdowns` adds.
 * Returns null for any other reading.
 */
export function readingResultCountsText(
  words: OutcomeMessages,
  readings: Readings,
  name: string,
  values: Readonly<Record<string, number | null>>,
): string | null {
  const results = resultsCountedBy(readings[name]!);
  if (results.length === 0 || values[name] === null) return null;
  const valueOf = (result: ProblemResult) =>
    values[results.length > 1 ? `${name}:${result}` : name];
  const counts = Object.fromEntries(results.map((result) => [result, valueOf(result)]));
  return resultCountTexts(words, counts, results).join(', ') || `0 ${headingOf(words, results)}`;
}

/**
 * Adds a default label, under the key `reading.NAME`, for each reading that counts request results.
 * A label that `text` already has is kept.
 */
export function withDefaultReadingLabels(
  words: OutcomeMessages,
  readings: Readings,
  text: SystemText,
): SystemText {
  const names = Object.entries(readings).flatMap(([name, reading]): [string, string][] => {
    const results = resultsCountedBy(reading);
    if (results.length === 0) return [];
    const heading = upperFirst(headingOf(words, results));
    const scope = text[`reading.${name}.scope`];
    return [[`reading.${name}`, scope ? `${heading} (${scope})` : heading]];
  });
  return { ...Object.fromEntries(names), ...text };
}
