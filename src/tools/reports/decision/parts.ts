/** The tables of the consistency-level comparison, shared by the Decide panel and its printed report. */
import {
  DEFAULT_PRICES,
  throughputLimitOf,
  isUserSupplied,
  totalOutcomeCost,
  yearlyLevelCostsOf,
} from '../../model.ts';
import type { DecisionInput, GridPlan, LoadTestPoint, Prices } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count } from '../../../ui/text/format.ts';
import { el, table } from '../report.ts';
import type { ReportElement } from '../report.ts';
import {
  formatRoughNumber,
  formatRoughHours,
  formatRoughRupees,
  formatRupeeEstimate,
} from './rounding.ts';
import {
  latencyText,
  decisionLevelName,
  formatFlooredPercent,
  failureHoursText,
  siteName,
  inputSourceLabel,
} from './text.ts';
import { recommendationStepRows } from './verdict.ts';
import type { MeasuredGrid } from './text.ts';

/**
 * Builds the table that rates each consistency level in the three steps of the recommendation:
 * safety, availability and latency.
 */
export function recommendationStepsTable(
  text: DecideMessages,
  outcome: MeasuredGrid,
): ReportElement {
  const { level, safe, quick } = text.steps;
  const available =
    text.steps[isUserSupplied(outcome.plan.decision, 'hours') ? 'byHours' : 'available'];
  const { standings, chosen } = outcome.recommendation;
  const rows = recommendationStepRows(text, outcome).map(([name, ...steps], i) => {
    const { ruledOutBecause } = standings[i]!;
    const isChosen = standings[i] === chosen;
    const tag = ruledOutBecause ? 's' : isChosen ? 'b' : 'span';
    const cells = steps.map((step, n) =>
      el(
        isChosen ? 'td.good' : ruledOutBecause && n === 0 ? 'td.bad' : 'td',
        step.split('\n').map((line) => el('div', line)),
      ),
    );
    return [el(tag, name), ...cells];
  });
  return table([level, safe, available, quick], rows);
}

/** Tabulates each consistency level's yearly cost, and compares it with the recommended level's. */
export function yearlyCostTable(
  text: DecideMessages,
  { plan, cells, recommendation }: MeasuredGrid,
) {
  const { rupees } = text;
  const { chosen, leastUnsafe, standings } = recommendation;
  const years = yearlyLevelCostsOf(plan, cells, (chosen ?? leastUnsafe[0]!).level);
  const hasPrices = isUserSupplied(plan.decision, 'prices');
  const parts = ['refused', 'lost', 'late'] as const;
  const comparisons = years.flatMap(({ level, ranking, breakEven }, i) => {
    const name = decisionLevelName(text, level);
    if (standings[i]!.shortfall) return rupees.unpriced({ level: name });
    if (!hasPrices || !chosen || level === chosen.level) return [];
    const [from = '', to = ''] =
      breakEven?.range.map((hours) => formatRoughHours(text, hours)) ?? [];
    return [
      rupees[ranking ?? 'withinNoise']({
        level: name,
        than: decisionLevelName(text, chosen.level),
      }),
      breakEven &&
        rupees.breakEven({
          level: ranking === 'dearer' ? name : decisionLevelName(text, chosen.level),
          isAbove: breakEven.more === (ranking === 'dearer'),
          hours: formatRoughHours(text, breakEven.hours),
          given: failureHoursText(text, plan.decision, 'siteIsolated'),
        }),
      from !== to && rupees.breakEvenRange({ from, to }),
      standings[i]!.ruledOutBecause
        ? rupees.struck({ level: name })
        : ranking === 'cheaper' && rupees.notAStep,
    ]
      .filter(Boolean)
      .join(' ');
  });
  return {
    head: [
      text.steps.level,
      ...parts.map((part) => rupees[part]),
      rupees.losses,
      rupees.machines,
      rupees.total,
    ],
    rows: years.map((year, i) => [
      decisionLevelName(text, year.level),
      ...[
        ...parts.map((part) => formatRoughRupees(year[part].value)),
        formatRupeeEstimate(text, totalOutcomeCost(year)),
        formatRoughRupees(year.machines),
        formatRoughRupees(year.total.value),
      ].map((amount) => (standings[i]!.shortfall ? '–' : amount)),
    ]),
    notes: [
      ...comparisons,
      ...(hasPrices ? [] : [rupees.unranked]),
      rupees.weighted({
        percent: String(
          Number(
            (plan.decision.prices.busyKeysPercent * Math.min(1, plan.keyRateRatio)).toPrecision(3),
          ),
        ),
      }),
    ],
  };
}

/** Describes how the traffic in the simulated runs relates to the user's real traffic. */
export function trafficText(
  text: DecideMessages,
  { requestsPerSecond, keyCount, keyRateRatio }: GridPlan,
): string {
  const sample = text.report.traffic({
    rate: count(requestsPerSecond),
    keyCount,
    keyRate: formatRoughNumber(requestsPerSecond / keyCount),
  });
  if (keyRateRatio === 1) return sample;
  return `${sample} ${text.report.otherKeyRate({ keyRate: formatRoughNumber((keyRateRatio * requestsPerSecond) / keyCount), isHigher: keyRateRatio > 1 })}`;
}

/** The results of the load test so far, with one list of points per consistency level. */
export type LoadTestPointsByLevel = readonly (readonly LoadTestPoint[])[];

export function loadTestTable(
  text: DecideMessages,
  { levels, sites }: DecisionInput,
  points: LoadTestPointsByLevel,
  isDone = true,
) {
  const { load: messages } = text;
  const rows = levels.map((level, i) => {
    const { top, isReached } = throughputLimitOf(points[i] ?? []);
    if (!top)
      return [
        decisionLevelName(text, level),
        isReached ? messages.none : isDone ? messages.unmeasured : '…',
        '–',
        '–',
      ];
    const rate = count(top.offered);
    return [
      decisionLevelName(text, level),
      isReached ? rate : isDone ? messages.atLeast({ rate }) : `${rate}…`,
      latencyText(text, top.p99),
      `${siteName(text, sites[top.site]!.id)} ${top.replica} (${formatFlooredPercent(Math.round(top.busy * 100) / 100)})`,
    ];
  });
  return { head: [text.steps.level, messages.ceiling, messages.p99, messages.busiest], rows };
}

/**
 * Returns the label that says where a price comes from: the user, an assumption, or the Reserve
 * Bank of India. `isUsual` means that the price equals its default.
 */
export const priceSourceLabel = (text: DecideMessages, name: string, isUsual: boolean) =>
  name === 'latePenalty' && isUsual ? text.rupees.rbi : inputSourceLabel(text, !isUsual);

/** Returns a label, a formatted value and a source for each price in the cost estimate. */
export const priceLines = (text: DecideMessages, { prices }: DecisionInput) =>
  (Object.keys(DEFAULT_PRICES) as (keyof Prices)[]).map((name) => ({
    label: text.rupees.prices[name],
    value: prices[name] < 1000 ? String(prices[name]) : count(prices[name]),
    source: priceSourceLabel(text, name, prices[name] === DEFAULT_PRICES[name]),
  }));
