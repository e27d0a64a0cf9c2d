/** The tables of the consistency-level comparison, shared by the Decide panel and its printed report. */
import { ceilingOf, yearCostsOf } from '../../engine/internal.ts';
import type { DecisionInput, LoadPoint } from '../../engine/internal.ts';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { count, rupees } from '../../i18n/format.ts';
import { el, table } from '../report.ts';
import type { ReportElement } from '../report.ts';
import {
  hoursText,
  latencyText,
  decisionLevelName,
  flooredPercent,
  siteName,
  stepRows,
} from './text.ts';
import type { MeasuredGrid } from './text.ts';

export function stepsTable(text: DecideMessages, outcome: MeasuredGrid): ReportElement {
  const { level, safe, available, quick } = text.steps;
  const { standings, chosen } = outcome.recommendation;
  const rows = stepRows(text, outcome).map(([name, ...steps], i) => {
    const { struck } = standings[i]!;
    const isChosen = standings[i] === chosen;
    const tag = struck ? 's' : isChosen ? 'b' : 'span';
    const cells = steps.map((step, n) =>
      el(
        isChosen ? 'td.good' : struck && n === 0 ? 'td.bad' : 'td',
        n > 0 && struck ? el('s', step) : step,
      ),
    );
    return [el(tag, name), ...cells];
  });
  return table([level, safe, available, quick], rows);
}

/** Tabulates each consistency level's yearly cost, and says when it breaks even with the recommended level. */
export function rupeeLines(text: DecideMessages, { plan, cells, recommendation }: MeasuredGrid) {
  const { rupees: says } = text;
  const against = (recommendation.chosen ?? recommendation.nearest[0]!).level;
  const years = yearCostsOf(plan, cells, against);
  const own = years.find(({ level }) => level === against)!;
  const parts = ['refused', 'lost', 'late', 'machines', 'total'] as const;
  return {
    head: [text.steps.level, ...parts.map((part) => says[part])],
    rows: years.map((year) => [
      decisionLevelName(text, year.level),
      ...parts.map((part) => rupees(year[part])),
    ]),
    breakEvens: years.flatMap(({ level, total, breakEven }, i) => {
      if (level === against) return [];
      const names = {
        level: decisionLevelName(text, level),
        than: decisionLevelName(text, against),
      };
      const sentence = breakEven
        ? says.breakEven({
            ...names,
            more: breakEven.more,
            hours: hoursText(text, breakEven.hours),
          })
        : says.always({ ...names, cheaper: total < own.total });
      return recommendation.standings[i]!.struck ? `${sentence} ${says.struck}` : sentence;
    }),
  };
}

/** For each consistency level, the load test results measured so far. */
export type LoadPoints = readonly (readonly LoadPoint[])[];

export function loadLines(
  text: DecideMessages,
  { levels, sites }: DecisionInput,
  points: LoadPoints,
  isDone = true,
) {
  const { load: says } = text;
  const rows = levels.map((level, i) => {
    const { top, isReached } = ceilingOf(points[i] ?? []);
    if (!top)
      return [
        decisionLevelName(text, level),
        isReached ? says.none : isDone ? says.unmeasured : '…',
        '–',
        '–',
      ];
    const rate = count(top.offered);
    return [
      decisionLevelName(text, level),
      isReached ? rate : isDone ? says.atLeast({ rate }) : `${rate}…`,
      latencyText(text, top.p99),
      `${siteName(text, sites[top.site]!.id)} ${top.replica} (${flooredPercent(Math.round(top.busy * 100) / 100)})`,
    ];
  });
  return { head: [text.steps.level, says.ceiling, says.p99, says.busiest], rows };
}

export const priceSource = ({ rupees: says }: DecideMessages, name: string, isUsual: boolean) =>
  name === 'latePenalty' && isUsual ? says.rbi : says.assumed;
