/** Default alert thresholds and KPI targets. All are assumptions, which the user can edit. */
import type { Micros } from '../../../engine/model.ts';

/** Alerts are evaluated at whole multiples of this time. */
export const ALERT_TICK_MICROS: Micros = 100_000;

export const ALERT_NAMES = [
  'suspicion',
  'lag',
  'violation',
  'refusedWrites',
  'errors',
  'outage',
  'splitBrain',
] as const;
export type AlertName = (typeof ALERT_NAMES)[number];

/** An alert is raised when its metric, measured over the last `window`, reaches its threshold. */
export type AlertThresholds = Readonly<Record<AlertName | 'window', number>>;

export const DEFAULT_ALERT_THRESHOLDS: AlertThresholds = {
  suspicion: 1,
  lag: 5_000_000,
  violation: 1,
  refusedWrites: 0.05,
  errors: 0.01,
  outage: 5_000_000,
  splitBrain: 1,
  window: 5_000_000,
};

/** Each KPI's unit. A fraction must be at least its target; a time or a count must be at most its target. */
export const KPI_UNITS = {
  availability: 'share',
  consistentAnswers: 'share',
  timeToDetect: 'time',
  longestOutage: 'time',
  lostWrites: 'count',
  timeToConverge: 'time',
  leaderChanges: 'count',
  falseAlarms: 'count',
} as const;
export type KpiName = keyof typeof KPI_UNITS;
/** Measured KPIs by name. A value is null if the run had no data for it. */
export type Kpis = Readonly<Record<KpiName, number | null>>;
export type KpiTargets = Readonly<Record<KpiName, number>>;

const targets = (availability: number, consistentAnswers: number): KpiTargets => ({
  availability,
  consistentAnswers,
  timeToDetect: 2_000_000,
  longestOutage: 5_000_000,
  lostWrites: 0,
  timeToConverge: 5_000_000,
  leaderChanges: 2,
  falseAlarms: 0,
});

export const KPI_TARGET_PRESETS = {
  fintech: /* @__PURE__ */ targets(0.999, 0.9999),
  'e-commerce': /* @__PURE__ */ targets(0.9995, 0.995),
  social: /* @__PURE__ */ targets(0.9999, 0.95),
} as const;
export type TargetPreset = keyof typeof KPI_TARGET_PRESETS;

export function meetsTarget(name: KpiName, value: number | null, all: KpiTargets): boolean | null {
  if (value === null) return null;
  return KPI_UNITS[name] === 'share' ? value >= all[name] : value <= all[name];
}

/**
 * Returns the share of requests that were answered. Requests that stalled, or are still waiting
 * past their deadline, count as unanswered.
 */
export function answeredShareOf(
  counts: Readonly<Record<'requests' | 'unanswered' | 'stalled' | 'overdue', number>>,
): number | null {
  const { requests, unanswered, stalled, overdue } = counts;
  return requests + overdue > 0 ? (requests - unanswered - stalled) / (requests + overdue) : null;
}
