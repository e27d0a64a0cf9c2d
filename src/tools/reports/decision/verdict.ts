/**
 * Explains the recommendation of a consistency level. The levels are judged in three steps: whether
 * they meet the requirements, how available they are, and how fast their writes are.
 */
import {
  MIN_SERVED_SHARE,
  yearlyHoursByColumn,
  isUserSupplied,
  survivalStatusOf,
  totalRateOf,
} from '../../model.ts';
import type { CellSummary, LevelAssessment, Remedy } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count, list, shortDuration } from '../../../ui/text/format.ts';
import { STATUS_MARKS } from '../survival.ts';
import { undecidedText } from './doubts.ts';
import {
  guaranteeText,
  missedRequirementsText,
  requirementLines,
  requirementText,
} from './requirements.ts';
import { formatHoursEstimate, formatRoughNumber, formatRoughHours } from './rounding.ts';
import { needsNonCounterColumn } from './settings.ts';
import { columnName, decisionLevelName, formatFlooredPercent, hoursText } from './text.ts';
import { failureHoursText, failureHoursListText, machineSourceLabel } from './text.ts';
import { joinSentences, siteName, siteNames, writeP99Text } from './text.ts';
import type { MeasuredGrid, DecisionNote } from './text.ts';

/**
 * The report warns about load if the traffic exceeds this share of a level's maximum throughput
 * (its "ceiling"). At such a load, queueing adds latency that the simulated runs do not include.
 */
export const NEAR_CEILING_SHARE = 0.7;

/** Returns a consistency level's results, with one cell for each failure case. */
export const cellsOfLevel = ({ cells, recommendation }: MeasuredGrid, standing: LevelAssessment) =>
  cells[recommendation.standings.indexOf(standing)]!;

const linesOf = (text: DecideMessages, outcome: MeasuredGrid, standing: LevelAssessment) =>
  requirementLines(text, outcome.plan, standing, cellsOfLevel(outcome, standing));

/** Says whether a level meets the requirements, which is the first step of the recommendation. */
function fitText(text: DecideMessages, outcome: MeasuredGrid, standing: LevelAssessment): string {
  const { ruledOutBecause, shortfall, sitesWithUnreplicatedWrites: sole } = standing;
  const lines = linesOf(text, outcome, standing);
  if (!ruledOutBecause)
    return sole.length > 0
      ? text.steps.unlessLost({ names: siteNames(text, outcome.plan, sole) })
      : guaranteeText(text, outcome.plan, standing);
  // A level that is too slow answers few requests, so its runs prove little about its safety. For
  // such a level, list the other missed requirements first, and only then add that safety is not
  // guaranteed either.
  if (ruledOutBecause === 'not-guaranteed' && shortfall === 'too-slow')
    return `${missedRequirementsText(lines.slice(1))}; ${text.steps.norGuaranteed}`;
  return missedRequirementsText(lines);
}

function staleText(text: DecideMessages, { plan }: MeasuredGrid, row: readonly CellSummary[]) {
  const shares = row.map(({ staleReads, answeredReads }, i) =>
    plan.columns[i]!.kind === 'siteLost' ? 0 : staleReads / (answeredReads || 1),
  );
  const worst = shares.indexOf(Math.max(...shares));
  const figure = (i: number): string =>
    text.verdict.staleShare({ stale: count(row[i]!.staleReads), of: count(row[i]!.answeredReads) });
  const failure = columnName(text, plan.decision, plan.columns[worst]!);
  return (
    shares[worst]! > 0 && text.verdict.stale({ calm: figure(0), worst: figure(worst), failure })
  );
}

/** The texts that explain why a consistency level is recommended, or why none is. */
export interface VerdictText {
  /**
   * A description of the layout that was evaluated. It lets the user notice a mistake in the input,
   * such as replica counts that were typed in the wrong order.
   */
  readonly layout: string;
  readonly reasoning: string;
  /**
   * The requirements of the recommended level, or of the least unsafe level if none is recommended.
   * Unmet requirements come first.
   */
  readonly requirements: readonly string[];
  readonly details: readonly (readonly [label: string, text: string])[];
}

const requirementsOf = (text: DecideMessages, outcome: MeasuredGrid, standing: LevelAssessment) =>
  linesOf(text, outcome, standing)
    .sort((a, b) => Number(a.status === 'met') - Number(b.status === 'met'))
    .map((line) => requirementText(text, line));

function layoutOf(text: DecideMessages, { plan }: MeasuredGrid): string {
  const sites = plan.decision.sites.map(({ id, replicas, rate }) =>
    text.verdict.site({ name: siteName(text, id), replicaCount: replicas, rate: String(rate) }),
  );
  return text.verdict.layout({ sites: sites.join('; ') });
}

function remedyText(text: DecideMessages, { level, change }: Remedy): string {
  const { remedy } = text.verdict;
  const { deadline, keys, machine } = change;
  const parts = [
    deadline ? remedy.deadline({ deadline: shortDuration(deadline) }) : [],
    keys ? remedy.keys({ keys: count(keys) }) : [],
    machine ? remedy.machine({ rate: count(machine.rate) }) : [],
  ].flat();
  const said = { level: decisionLevelName(text, level), change: list(parts, text.survival.and) };
  return parts.length > 0 ? remedy.keptUp(said) : remedy.fitted(said);
}

const remediesText = (text: DecideMessages, { remedies = [] }: MeasuredGrid): string =>
  joinSentences(...remedies.map((remedy) => remedyText(text, remedy)));

function noFitText(text: DecideMessages, outcome: MeasuredGrid): VerdictText {
  const { leastUnsafe } = outcome.recommendation;
  const remedies = remediesText(text, outcome);
  const best = leastUnsafe[0]!;
  const second = leastUnsafe[1];
  return {
    layout: layoutOf(text, outcome),
    reasoning: text.verdict.nearest({ level: decisionLevelName(text, best.level) }),
    requirements: requirementsOf(text, outcome, best),
    details: [
      ...(second
        ? [[decisionLevelName(text, second.level), fitText(text, outcome, second)] as const]
        : []),
      ...(remedies ? [[text.verdict.changesLabel, remedies] as const] : []),
    ],
  };
}

/**
 * States what must never happen to the user's kind of data. If the presented consistency level
 * treats the data as a counter, the text says that too.
 */
export function safetyRequirementText(
  text: DecideMessages,
  { plan, recommendation }: MeasuredGrid,
): string {
  const { decision } = plan;
  const { level } = recommendation.chosen ?? recommendation.leastUnsafe[0]!;
  const isCounter = decision.data === 'merges' && !needsNonCounterColumn(decision, level);
  return joinSentences(text.never[decision.data], isCounter && text.isCounter);
}

export function recommendationText(
  text: DecideMessages,
  outcome: MeasuredGrid,
  warnings: readonly DecisionNote[] = [],
): VerdictText {
  const { plan, recommendation } = outcome;
  const { verdict } = text;
  const { chosen, standings, tied, closestRival, mostAvailableUnsafe } = recommendation;
  const { data } = plan.decision;
  if (!chosen) return noFitText(text, outcome);
  const row = cellsOfLevel(outcome, chosen);
  const figures = ({ level, downHours, writeP99 }: LevelAssessment) => ({
    level: decisionLevelName(text, level),
    hours: hoursText(text, downHours.value),
    p99: writeP99Text(text, plan, writeP99),
  });
  const hasHours = isUserSupplied(plan.decision, 'hours');
  const changes = joinSentences(
    remediesText(text, outcome),
    closestRival &&
      verdict.rival({
        level: decisionLevelName(text, closestRival.level),
        failure: text.troubles[closestRival.kind],
        isAbove: closestRival.more,
        hours: formatRoughHours(text, closestRival.hours),
        given: failureHoursText(text, plan.decision, closestRival.kind),
      }),
    data === 'merges' &&
      chosen.level !== 'RAFT' &&
      chosen.level !== 'SERIAL' &&
      verdict.ifNotMerged,
    data !== 'merges' &&
      mostAvailableUnsafe &&
      mostAvailableUnsafe.level !== 'LOCAL_SERIAL' &&
      !mostAvailableUnsafe.isConfirmedByOne &&
      verdict.ifMerged(figures(mostAvailableUnsafe)),
  );
  const utilisation = totalRateOf(plan.decision) / chosen.maxRequestsPerSecond;
  const costs = joinSentences(
    hasHours && verdict.costs(figures(chosen)),
    hasHours && mostAvailableUnsafe && verdict.forgone(figures(mostAvailableUnsafe)),
    row[0]!.availability < 0.99 &&
      verdict.missesAlways({ share: formatFlooredPercent(row[0]!.availability) }),
    staleText(text, outcome, row),
    isUserSupplied(plan.decision, 'machine') &&
      utilisation > NEAR_CEILING_SHARE &&
      verdict.nearCeiling({ percent: formatRoughNumber(100 * utilisation) }),
  );
  const isOnly = standings.filter(({ ruledOutBecause }) => !ruledOutBecause).length === 1;
  const levels = tied.map(({ level }) => decisionLevelName(text, level)).join(', ');
  const isQuickest = tied.every((rival) => figures(rival).p99 !== figures(chosen).p99);
  const tie = (isQuickest ? verdict.quickest : verdict.asQuick)({ levels });
  return {
    layout: layoutOf(text, outcome),
    requirements: requirementsOf(text, outcome, chosen),
    reasoning:
      undecidedText(text, outcome, warnings)?.headline ??
      (isOnly ? verdict.only : tied.length > 0 ? tie : verdict.mostAvailable),
    details: [
      ...(costs ? [[verdict.costsLabel, costs] as const] : []),
      ...(changes || hasHours
        ? [[verdict.changesLabel, changes || (isOnly ? verdict.noRival : verdict.nothing)] as const]
        : []),
    ],
  };
}

/**
 * Returns one table row per consistency level: whether the level meets the requirements, which
 * failures it survives, and its write latency.
 */
export const recommendationStepRows = (text: DecideMessages, outcome: MeasuredGrid): string[][] =>
  outcome.recommendation.standings.map((standing) => [
    decisionLevelName(text, standing.level),
    `${standing.ruledOutBecause ? '✕' : standing.sitesWithUnreplicatedWrites.length > 0 ? '!' : '✓'} ${fitText(text, outcome, standing)}`,
    [
      ...standing.survival.map(
        (row) => `${STATUS_MARKS[survivalStatusOf(row)]} ${text.survival.families[row.family]}`,
      ),
      ...(isUserSupplied(outcome.plan.decision, 'hours')
        ? [formatHoursEstimate(text, standing.downHours)]
        : []),
    ].join('\n'),
    writeP99Text(text, outcome.plan, standing.writeP99),
  ]);

/**
 * Returns the notes that let a reader verify the recommendation's three steps from the table of
 * results. They give the yearly hours of each failure, each city's total downtime, and each level's
 * maximum throughput.
 */
export function recommendationStepNotes(text: DecideMessages, outcome: MeasuredGrid): string {
  const { plan, cells } = outcome;
  const { standings, chosen } = outcome.recommendation;
  const { hours, machine } = plan.decision;
  const calm = standings.flatMap(({ level, ruledOutBecause }, row) => {
    const { sites, worstSite } = cells[row]![0]!;
    const { requests, unanswered } = sites[worstSite]!;
    if (ruledOutBecause || unanswered === 0) return [];
    return text.steps.calm({
      level: decisionLevelName(text, level),
      name: siteNames(text, plan, [worstSite]),
      missed: count(unanswered),
      of: count(requests),
      hours: hoursText(text, (unanswered / requests) * yearlyHoursByColumn(plan)[0]!),
    });
  });
  const cities = (chosen?.downHoursByCity ?? []).flatMap((own, i) =>
    own === null ? [] : `${siteNames(text, plan, [i])} ${hoursText(text, own)}`,
  );
  // Omit the maximum throughput (`ceilings`) of a level that leaves many requests unfinished. The
  // maximum is computed from the number of messages per request, and unfinished requests distort
  // that number.
  const ceilings = standings
    .filter((_, row) => cells[row]![0]!.availability >= MIN_SERVED_SHARE)
    .map(
      ({ level, maxRequestsPerSecond }) =>
        `${decisionLevelName(text, level)} ${formatRoughNumber(maxRequestsPerSecond)}`,
    );
  const year = joinSentences(
    text.steps.hours({ hours: failureHoursListText(text, hours) }),
    chosen &&
      text.steps.byCity({
        level: decisionLevelName(text, chosen.level),
        cities: cities.join(', '),
      }),
    ...calm,
  );
  return joinSentences(
    isUserSupplied(plan.decision, 'hours') && year,
    ceilings.length > 0 &&
      text.steps.ceilings({
        ceilings: ceilings.join('; '),
        source: machineSourceLabel(text, plan.decision),
        rate: count(machine.rate),
        busy: String(machine.busyPercent),
      }),
  );
}
