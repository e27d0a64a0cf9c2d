/**
 * Builds the text of the latency line below the meters. The screen and the summary for screen
 * readers both use it.
 */
import type { RecentOutcomes } from '../../engine/internal.ts';
import { isTunableMode } from '../../app/run/main-service.ts';
import { shortDuration } from '../text/format.ts';
import type { Metrics } from '../../worker/shared/metrics.ts';
import { hasPlainWallets } from './plain-wallets.ts';
import { latencyNote, excludedRequestsNote } from './latency.ts';
import type { LatencyRequestCounts } from './latency.ts';
import type { MeteredRun } from './meters.ts';

export interface LatencyLineText {
  /**
   * The median latencies to show. Each has a label that says what it measures, such as reads or one
   * mode. A single median has an empty label.
   */
  readonly figures: readonly { readonly time: string; readonly label: string }[];
  readonly note: string;
  /**
   * True if latency should be drawn as the largest number on the dashboard. This is so while there
   * is no fault and no recent anomaly. The replication modes then differ only in latency, which is
   * the "else" case of PACELC.
   */
  readonly isMainFigure: boolean;
}

const sampleOf = ({ byPlace, lanes }: RecentOutcomes): LatencyRequestCounts => ({
  byPlace,
  sides: lanes.flatMap(({ sides: [side, second], answered, closed }) =>
    side && !second ? { ...side, answered, closed } : [],
  ),
});

/**
 * Builds the latency line. `other` is the same run under the other consistency mode. The latency of
 * `other` is included only while no fault is active.
 */
export function latencyLineText(
  { words, text: { latency: text }, scenario, metrics, mode }: MeteredRun,
  other: { readonly name: string; readonly metrics: Metrics } | null = null,
): LatencyLineText {
  const { now } = metrics.live;
  if (now.p50 === null) return { figures: [], note: text.noAnswers, isMainFigure: false };
  const { window } = metrics.outcomes;
  const isHealthy = (window.kind === 'run' || window.until !== null) && now.window === null;
  const common = {
    note: latencyNote(words, scenario, sampleOf(now)),
    isMainFigure: isHealthy && now.answers.anomalous + now.answers.agreed === 0,
  };
  const { reads, writes } = now;
  // Show reads and writes separately. Most requests are reads, so a single median would hide the
  // latency that the write quorum W adds.
  if (
    isTunableMode(mode) &&
    hasPlainWallets(scenario) &&
    reads.p50 !== null &&
    writes.p50 !== null
  ) {
    const figures = [
      { time: shortDuration(reads.p50), label: text.toRead },
      { time: shortDuration(writes.p50), label: text.toPay },
    ];
    return { ...common, figures };
  }
  const time = shortDuration(now.p50);
  const theirs = other?.metrics.live.now;
  // A median excludes clients that got no answer, and needs a note to say so. The line has room for
  // only one such note, which could not describe both modes. So compare the modes only if neither
  // needs a note.
  const isComparable =
    (common.isMainFigure || window.kind === 'run') &&
    theirs &&
    [now, theirs].every((counts) => excludedRequestsNote(words, scenario, counts) === null);
  if (!other || !isComparable || theirs.p50 === null)
    return { ...common, figures: [{ time, label: '' }] };
  const figures = [
    { time, label: text.under({ mode: words.rules[mode].technicalName }) },
    { time: shortDuration(theirs.p50), label: text.under({ mode: other.name }) },
  ];
  return { ...common, figures };
}
