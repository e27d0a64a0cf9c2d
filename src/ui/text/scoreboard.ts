/** The names of counts. A system, lesson or view chooses which counts to show; what they are called is decided here. */
import { resultsCountedBy } from '../../engine/internal.ts';
import type { Outcomes, Readings, RequestResult, SystemText } from '../../engine/internal.ts';
import { upperFirst } from './datatypes/record.ts';
import { count as formatted, list } from './format.ts';
import type { OutcomeMessages } from './page/outcomes/en.ts';

export type NamedResult = Exclude<RequestResult, 'ok' | 'declined'>;
type Counts = Partial<Record<RequestResult, number | null>>;

export const UNANSWERED = ['refused', 'timedOut'] as const;
/** What can go wrong with a request, as a picture lists it. */
export const PROBLEMS = [...UNANSWERED, 'lost', 'atRisk', 'stale'] as const;

/** "refused", or for a sum "refused or timed out". */
export const resultName = ({ outcomes }: OutcomeMessages, ...results: readonly NamedResult[]) =>
  list(
    results.map((result) => outcomes.result[result]),
    outcomes.or,
  );

/** "48 refused", "6 timed out": each of `results` that occurred. */
export const resultCounts = (
  { outcomes }: OutcomeMessages,
  counts: Counts,
  results: readonly NamedResult[],
): string[] =>
  results.flatMap((result) => {
    const count = counts[result];
    return count ? outcomes.count[result]({ count }) : [];
  });

/** The requests that availability counts against a window: by name, or as one sum if some went to a replica that was down. */
export function unansweredText(words: OutcomeMessages, outcomes: Omit<Outcomes, 'sides'>): string {
  const count = outcomes.availability.closed - outcomes.availability.answered;
  const results = UNANSWERED.filter((result) => outcomes[result] > 0);
  return outcomes.refused + outcomes.timedOut === count
    ? resultCounts(words, outcomes, results).join(', ')
    : `${formatted(count)} ${resultName(words, ...(results.length > 0 ? results : UNANSWERED))}`;
}

/** A count of lost writes is headed "lost", and its cells say how many more are at risk. */
const headingOf = (words: OutcomeMessages, results: readonly NamedResult[]): string =>
  resultName(words, ...(results.includes('lost') ? (['lost'] as const) : results));

/** A reading's value with the names of what it counts, from the values of `withResultParts`. Null if it has no such name. */
export function readingCounts(
  words: OutcomeMessages,
  readings: Readings,
  name: string,
  values: Readonly<Record<string, number | null>>,
): string | null {
  const results = resultsCountedBy(readings[name]!);
  if (results.length === 0 || values[name] === null) return null;
  const valueOf = (result: NamedResult) => values[results.length > 1 ? `${name}:${result}` : name];
  const counts = Object.fromEntries(results.map((result) => [result, valueOf(result)]));
  return resultCounts(words, counts, results).join(', ') || `0 ${headingOf(words, results)}`;
}

/** Adds `reading.NAME` for each reading that counts results. A file's own wording stays. */
export function withCountNames(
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
