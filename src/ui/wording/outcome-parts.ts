/**
 * Formats the outcomes of the requests in a time window. The page, its exports and the command line
 * all use these functions.
 */
import { ANOMALY_OUTCOMES, UNANSWERED_OUTCOMES } from '../../engine/internal.ts';
import type { Micros, OutcomeCounts, OutcomeWindow, Outcomes } from '../../engine/internal.ts';
import { formatWholeSeconds } from '../text/format.ts';
import type { OutcomeMessages } from '../text/page/outcomes/en.ts';

/**
 * Returns the name of a time window for display on screen. It includes no running duration, because
 * the bottom bar already shows the time.
 */
export function windowLabel(
  { outcomes: { window: text } }: OutcomeMessages,
  { kind, since: startTime, until: endTime, faults, partial }: OutcomeWindow,
  isWholeRun = false,
): string {
  if (kind === 'run') return isWholeRun ? text.wholeRun : text.soFar;
  if (kind === 'named' && startTime === 0 && endTime === null) return text.soFar;
  if (kind === 'named' || partial)
    return endTime === null ? text.since({ startTime }) : text.between({ startTime, endTime });
  // If the window has both a cut and a partition, name only the cut. Cutting fibres one by one is a
  // single fault, even if it becomes a partition partway through the window.
  const kinds = faults.includes('cut') ? faults.filter((fault) => fault !== 'partition') : faults;
  const names: Partial<Record<string, string>> = text.during;
  return kinds.length > 1 ? text.during.several : (names[kinds[0]!] ?? text.during.one);
}

/** Returns the name of a time window for a report. A fault's window includes its duration. */
export function windowLabelWithDuration(
  words: OutcomeMessages,
  window: OutcomeWindow,
  now: Micros,
  isWholeRun = false,
): string {
  const { kind, since, until } = window;
  const label = windowLabel(words, window, isWholeRun);
  if (kind !== 'fault') return label;
  const { ended } = words.outcomes.window;
  return `${label} · ${until === null ? formatWholeSeconds(now - since) : ended({ duration: until - since })}`;
}

/**
 * Formats the lost writes, such as "6 lost writes + 2 at risk". A write that a live replica still
 * holds counts as at risk rather than lost.
 */
export function lossText(
  { outcomes: { count } }: OutcomeMessages,
  { lostWrite, atRisk = 0 }: Pick<OutcomeCounts, 'lostWrite' | 'atRisk'>,
): string {
  const lost = count.lostWrite({ count: lostWrite - atRisk });
  if (atRisk === 0) return lost;
  const held = count.atRisk({ count: atRisk });
  return atRisk === lostWrite ? held : `${lost} + ${held}`;
}

/** Returns a text for each kind of anomaly that occurred. Their counts add up to `anomalies`. */
export const anomalyCountTexts = (words: OutcomeMessages, outcomes: OutcomeCounts) =>
  ANOMALY_OUTCOMES.filter((figure) => outcomes[figure] > 0).map((figure) => ({
    figure,
    text:
      figure === 'lostWrite'
        ? lossText(words, outcomes)
        : words.outcomes.count[figure]({ count: outcomes[figure] }),
  }));

/** Formats the anomalies as a sum, such as "96 anomalies = 90 stale reads + 6 lost writes". */
function anomalySum(words: OutcomeMessages, outcomes: OutcomeCounts): string {
  const parts = anomalyCountTexts(words, outcomes).map(({ text }) => text);
  const sum = words.outcomes.count.anomalies({ count: outcomes.anomalies });
  return parts.length === 0 ? sum : `${sum} = ${parts.join(' + ')}`;
}

type Figure = Exclude<keyof OutcomeCounts, 'atRisk'>;

const nonZero = (
  words: OutcomeMessages,
  outcomes: OutcomeCounts,
  figures: readonly Figure[],
): string[] =>
  figures.flatMap((figure) =>
    outcomes[figure] > 0 ? words.outcomes.count[figure]({ count: outcomes[figure] }) : [],
  );

/**
 * Formats the number of finished requests, followed by the count of each outcome. The counts add up
 * to the total.
 */
export function outcomeBreakdownText(words: OutcomeMessages, outcomes: OutcomeCounts): string {
  const aside = (figure: Figure): string =>
    nonZero(words, outcomes, [figure])
      .map((text) => ` (${text})`)
      .join('');
  const parts = [
    ...nonZero(words, outcomes, ['correct']).map((text) => text + aside('overwritten')),
    ...nonZero(words, outcomes, ['agreed', 'unchecked', ...UNANSWERED_OUTCOMES]),
    ...(outcomes.anomalies > 0 ? [anomalySum(words, outcomes) + aside('later')] : []),
  ];
  const sum = words.outcomes.count.requests({ count: outcomes.requests });
  return parts.length === 0 ? sum : `${sum}: ${parts.join(', ')}`;
}

/**
 * Returns the notes shown beside the availability percentage. They report what the percentage does
 * not show: retries, requests to replicas that were down, and overdue requests.
 */
export const availabilityNotes = (
  words: OutcomeMessages,
  outcomes: OutcomeCounts & Pick<Outcomes, 'firstTry'>,
): string[] => [
  ...(outcomes.firstTry
    ? [words.outcomes.count.firstTry({ count: outcomes.firstTry.answered })]
    : []),
  ...nonZero(words, outcomes, ['down', 'overdue']),
];
