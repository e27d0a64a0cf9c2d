/**
 * Builds the summary at the top of a decision report: the headline, the smallest change of layout
 * that would help, and the failures that the recommended consistency level survives.
 */
import {
  DEFAULT_SURVIVAL_GOAL,
  sortByClosestFit,
  goalStatusOf,
  isP99OverDeadline,
  candidateLayoutChanges,
} from '../../model.ts';
import type { Scenario } from '../../../engine/internal.ts';
import type { DecisionInput, GridPlan, LevelAssessment } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import {
  changeEffectText,
  layoutActionText,
  machineCountsText,
  noLayoutChangeText,
} from '../survival-change.ts';
import { survivalSummaryTexts, clauseToSentence } from '../survival.ts';
import type { SurvivalSummary, SurvivalWording } from '../survival.ts';
import { siteOutcomeTable, changedWriteLatenciesText } from './by-site.ts';
import { undecidedText } from './doubts.ts';
import { witnessRoundTripsText } from './layout-change.ts';
import { missedRequirementsText, requirementLines } from './requirements.ts';
import { needsNonCounterColumn } from './settings.ts';
import { decisionLevelName, joinSentences, siteName, writeP99Text } from './text.ts';
import type { MeasuredGrid, DecisionNote } from './text.ts';
import { cellsOfLevel } from './verdict.ts';

/**
 * Returns the wording for the table of survived failures. It includes a function that turns the ids
 * of sites and machines into display names. The function relies on two facts about the generated
 * scenario:
 * - Its first sites are the user's data centres, in the same order but under shortened ids.
 * - Each machine's id begins with its site's id.
 */
export function survivalWordingOf(
  text: DecideMessages,
  { decision, rows }: GridPlan,
): SurvivalWording {
  const { sites } = rows[0]!.run.scenario as Scenario;
  const names = new Map(decision.sites.map(({ id }, i) => [sites[i]!.id, siteName(text, id)]));
  return {
    text: text.survival,
    name: (id) => id.replace(/^[^-]+/, (site) => names.get(site) ?? site),
  };
}

const layoutOf = (text: DecideMessages, { sites }: DecisionInput) =>
  sites
    .filter(({ replicas }) => replicas > 0)
    .map(({ id, replicas }) => [siteName(text, id), replicas] as const);

/** Explains why the second-best consistency level was not recommended. */
function runnerUpText(text: DecideMessages, { plan, recommendation }: MeasuredGrid): string {
  const { standings, chosen, tied } = recommendation;
  const other =
    tied[0] ??
    sortByClosestFit(standings, plan.decision.survive).find((standing) => standing !== chosen);
  if (!other) return '';
  const { slower, slow, unsafe, weaker } = text.verdict.runnerUp;
  const figures = {
    level: decisionLevelName(text, other.level),
    p99: writeP99Text(text, plan, other.writeP99),
  };
  if (tied.length > 0) return slower(figures);
  if (other.shortfall || other.writeP99 === Infinity) return slow(figures);
  return (other.ruledOutBecause ? unsafe : weaker)(figures);
}

function changeText(text: DecideMessages, outcome: MeasuredGrid, shown: LevelAssessment): string {
  const { change, recommendation } = outcome;
  const { decision } = outcome.plan;
  const { tried, measuring } = text.survival.change;
  if (!change) {
    if (candidateLayoutChanges(decision, recommendation, false).length > 0) return measuring;
    const w = survivalWordingOf(text, outcome.plan);
    return recommendation.chosen ? noLayoutChangeText(w, shown.survival, decision.survive) : '';
  }
  const { plan, row, standing, isCure, recommended } = change;
  const w = survivalWordingOf(text, plan);
  const level = decisionLevelName(text, standing.level);
  const misses = missedRequirementsText(requirementLines(text, plan, standing, row));
  const { survival } = standing;
  const layout = layoutActionText(
    text.survival,
    decision.sites.map(({ id, replicas }) => [siteName(text, id), replicas]),
    layoutOf(text, plan.decision),
  );
  const action = standing.level === shown.level ? layout : `${level}; ${layout}`;
  if (!isCure)
    return joinSentences(
      tried({ change: action }),
      clauseToSentence(w, misses || survivalSummaryTexts(w, survival, decision.survive).whole),
    );
  const isMet =
    shown === recommendation.chosen && goalStatusOf(shown.survival, decision.survive) === 'met';
  return joinSentences(
    changeEffectText(w, action, shown.survival, survival, isMet),
    plan.decision.sites.length > decision.sites.length &&
      w.text.change.assumed({ trips: witnessRoundTripsText(text, plan.decision) }),
    changedWriteLatenciesText(
      text,
      [outcome.plan, cellsOfLevel(outcome, shown)[0]!],
      [plan, row[0]!],
    ),
    recommended &&
      (recommended !== shown.level || recommended !== standing.level) &&
      text.extra.thenChoose({ level: decisionLevelName(text, recommended) }),
  );
}

export function decisionSummary(
  text: DecideMessages,
  outcome: MeasuredGrid,
  warnings: readonly DecisionNote[] = [],
): SurvivalSummary {
  const { plan, recommendation } = outcome;
  const { decision } = plan;
  const { verdict, survival } = text;
  const { chosen, leastUnsafe } = recommendation;
  const shown = chosen ?? leastUnsafe[0]!;
  const row = cellsOfLevel(outcome, shown);
  const wording = survivalWordingOf(text, plan);
  const level = decisionLevelName(text, shown.level);
  const { bad, whole, why } = survivalSummaryTexts(wording, shown.survival, decision.survive);
  const status = goalStatusOf(shown.survival, decision.survive);
  const advice =
    status === 'met'
      ? `${verdict.choose({ level })}: ${whole}`
      : status === 'missed'
        ? survival.missesGoal({ level, bad })
        : survival.but({ good: verdict.fits({ level }), bad });
  const undecided = undecidedText(text, outcome, warnings);
  return {
    wording,
    headline:
      undecided?.headline ??
      joinSentences(
        clauseToSentence(wording, chosen ? advice : verdict.none),
        chosen && isP99OverDeadline(row[0]!) && clauseToSentence(wording, verdict.lateP99),
      ),
    reason: joinSentences(
      undecided?.reason,
      !chosen && verdict.nearest({ level }),
      !chosen &&
        clauseToSentence(wording, missedRequirementsText(requirementLines(text, plan, shown, row))),
      survival.layout({ sites: machineCountsText(layoutOf(text, decision)) }),
      why,
      chosen && runnerUpText(text, outcome),
      !undecided && shown.exceedsAssumedCeiling && verdict.assumedCeiling,
      needsNonCounterColumn(decision, shown.level) && text.settings.ordinaryColumn,
    ),
    change: changeText(text, outcome, shown),
    title: survival.titleOf({ level }),
    goal: decision.survive ?? DEFAULT_SURVIVAL_GOAL,
    table: shown.survival,
    bySite: siteOutcomeTable(text, wording, plan, shown, row[0]!),
  };
}
