import type { ExperimentRow } from '../model.ts';
import type { LaboratoryMessages } from './text/en.ts';

type Shown = Pick<ExperimentRow, 'unit' | 'subject'>;
type Estimate = { readonly low: number; readonly high: number };

const withUnit = (value: string, unit: string): string => `${value}\u00a0${unit}`;
/** Formats 0.999 as "99.9", without floating-point noise. */
const hundredths = (share: number): string => String(Number((share * 100).toPrecision(12)));
const exactPercentText = (share: number): string => withUnit(hundredths(share), '%');
const percentile = (share: number): string => `p${hundredths(share)}`;
const exactMillisText = (ms: number): string => withUnit(String(ms), 'ms');

/**
 * Returns the label for an experiment's row. It omits the quorum sizes R and W, which are shown
 * separately.
 */
export function experimentRowLabel(
  { subjects }: LaboratoryMessages,
  { subject }: Pick<ExperimentRow, 'subject'>,
): string {
  switch (subject.kind) {
    case 'read-time':
      return subjects.readTime({ percentile: percentile(subject.share) });
    case 'write-time':
      return subjects.writeTime({ percentile: percentile(subject.share) });
    case 'fresh':
      return subject.t === 0
        ? subjects.freshAtOnce
        : subjects.freshLater({ delayAfterWrite: exactMillisText(subject.t) });
    case 'within':
      return subject.k === 1 ? subjects.newest : subjects.within({ newestVersionCount: subject.k });
    case 'leader-mean':
      return subjects.leaderMean;
    case 'leader-time':
      return subjects.leaderTime({ percentile: percentile(subject.share) });
    case 'split-vote':
      return subjects.splitVote({ latencyToTimeoutRatio: exactPercentText(subject.latency) });
    case 'answers':
      return subject.level;
    case 'past':
      return subjects.past({
        versionName: subject.version.toUpperCase(),
        serverName: subject.server,
      });
  }
}

const digitsOf = (value: number): number => (String(value).split('.')[1] ?? '').length;

/**
 * Returns the number of decimal places with which to show a measured value. `printed` is the value
 * in the paper, if any. The result matches its precision, with one more decimal place for a
 * percentage.
 */
function digits({ unit }: Shown, printed: number | null): number {
  if (unit === 'versions') return 0;
  if (unit === 'ms') return printed === null ? 2 : digitsOf(printed);
  return printed === null ? 1 : Math.max(1, digitsOf(printed) - 1);
}

/** Formats the paper's value exactly as published. */
export function publishedValueText(
  messages: LaboratoryMessages,
  row: Shown,
  value: number,
): string {
  if (row.subject.kind === 'answers') return value === 1 ? messages.answered : messages.refused;
  if (row.unit === 'share') return exactPercentText(value);
  return row.unit === 'ms' ? exactMillisText(value) : String(value);
}

const bare = (row: Shown, value: number, printed: number | null): string =>
  (row.unit === 'share' ? value * 100 : value).toFixed(digits(row, printed));

/** Formats a measured value. `printed` is the paper's value, if any, and sets the precision. */
export function measuredValueText(
  messages: LaboratoryMessages,
  row: Shown,
  value: number,
  printed: number | null,
): string {
  const whole = value === 0 || value === 1;
  if (row.subject.kind === 'answers' && whole) return publishedValueText(messages, row, value);
  const text = bare(row, value, printed);
  return row.unit === 'versions' ? text : withUnit(text, row.unit === 'ms' ? 'ms' : '%');
}

/** Formats the confidence interval. Returns null if all runs gave the same value. */
export function confidenceIntervalText(
  messages: LaboratoryMessages,
  row: Shown,
  { low, high }: Estimate,
  printed: number | null,
): string | null {
  if (low === high) return null;
  if (!Number.isFinite(high))
    return messages.atLeast({ lowerBound: measuredValueText(messages, row, low, printed) });
  return messages.between({
    lowerBound: bare(row, low, printed),
    upperBound: measuredValueText(messages, row, high, printed),
  });
}
