/**
 * Limits how often run summaries are sent to the UI. The limit is five a second. If only details
 * such as the trace hash have changed, it is one a second.
 */
import type { Micros, Scenario, Simulation } from '../../engine/internal.ts';
import { measuredKeyFilter } from '../../engine/summary/focus.ts';
import type { RunSummary } from '../../engine/summary/types.ts';
import type { RunEngine } from './engine.ts';

const SUMMARY_EVERY_MS = 200;
const REFRESH_EVERY_MS = 1000;

/** The interval between run summaries grows by 1 ms per this many operations, within the limits of `intervalFor`. */
const OPERATIONS_PER_MS = 60;

/**
 * Returns the interval between run summaries, in milliseconds. If the metrics cover only a subset
 * of the keys, each summary rescans the history, so the interval grows with the history's length.
 */
function intervalFor({ operations }: Simulation, scenario: Scenario): number {
  const wanted = Math.min(REFRESH_EVERY_MS, operations.length / OPERATIONS_PER_MS);
  return wanted > SUMMARY_EVERY_MS && measuredKeyFilter(scenario) ? wanted : SUMMARY_EVERY_MS;
}

/**
 * The fields that change with every message. `summaryKey` ignores them, since otherwise every run
 * summary would look new.
 */
const VOLATILE_FIELDS = [
  'time',
  'prefixHash',
  'traceHash',
  'traffic',
  'samples',
  'anomalySeries',
  'marks',
  'compared',
  'staleFor',
];

/** Serialises a run summary to detect changes: two summaries with the same string look the same on screen. */
function summaryKey(summary: RunSummary): string {
  const { operations, violations, lostWrites, series: _, lastRequests: _last, ...rest } = summary;
  const late = summary.phones.map(({ staleFor }) => staleFor !== null);
  // The lengths of these lists are enough to detect a change. An operation that finishes changes no
  // length, but it changes `rest.meters`, which is also in the key.
  const lengths = [operations.length, violations.length, lostWrites.length];
  return JSON.stringify([lengths, late, rest], (name, value: unknown) =>
    VOLATILE_FIELDS.includes(name) ? undefined : value,
  );
}

export class SummaryThrottle {
  private readonly summarize: RunEngine['summarize'];
  private lastKey = '';
  private checkedAt: Micros = -1;
  private checkedMs = -Infinity;
  private sentMs = -Infinity;
  private frameAt: Micros = -1;

  constructor(summarize: RunEngine['summarize']) {
    this.summarize = summarize;
  }

  invalidate(): void {
    this.lastKey = '';
    this.checkedAt = -1;
  }

  isUpToDate(now: Micros): boolean {
    return this.checkedAt === now;
  }

  /**
   * Returns a new summary to send with the current frame, or null if it is too early or nothing
   * visible has changed.
   */
  next(shown: Simulation, wallMs: number, scenario: Scenario, slowdown: number): RunSummary | null {
    const { checkedAt, checkedMs, sentMs, lastKey, frameAt } = this;
    const { now } = shown;
    this.frameAt = now;
    // `least` is the minimum interval between summaries. Ignore `slowdown` while playback is paused
    // (`frameAt === now`) or just after the user has acted (`checkedAt < 0`), so that the result
    // appears promptly.
    const least = SUMMARY_EVERY_MS * (frameAt === now || checkedAt < 0 ? 1 : slowdown);
    if (checkedAt === now || wallMs - checkedMs < Math.max(least, intervalFor(shown, scenario)))
      return null;
    const summary = this.summarize(shown, scenario);
    const nextKey = summaryKey(summary);
    this.checkedMs = wallMs;
    // Skip an unchanged summary unless a refresh is due. Never skip while paused (`frameAt === now`), so that the
    // displayed counts are exact.
    if (nextKey === lastKey && frameAt !== now && wallMs - sentMs < REFRESH_EVERY_MS) return null;
    this.checkedAt = now;
    this.lastKey = nextKey;
    this.sentMs = wallMs;
    return summary;
  }
}
