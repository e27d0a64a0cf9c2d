/**
 * Builds the summary and the printed report for the battery, which is a fixed set of fault tests
 * that is run against a layout.
 */
import {
  TEAM_CHECKLIST_ITEMS,
  checklistAnswersOf,
  goalStatusOf,
  mostHarmfulRun,
  settingsText,
  summariseBatteryTests,
} from '../../model.ts';
import type {
  BatteryPlan,
  BatteryRun,
  FailureFamily,
  SurvivalFix,
  SurvivalTable,
  KpiTargets,
} from '../../model.ts';
import { shortDuration } from '../../../ui/text/format.ts';
import { bullets, el, section } from '../report.ts';
import type { Report } from '../report.ts';
import {
  changeEffectText,
  layoutActionText,
  machineCountsText,
  noLayoutChangeText,
} from '../survival-change.ts';
import { survivalSummaryTexts, clauseToSentence } from '../survival.ts';
import { joinSentences, summaryElements } from '../survival.ts';
import type { SurvivalSummary } from '../survival.ts';
import {
  checklistAnswerText,
  availabilityLegend,
  batteryRunText,
  violationSentences,
} from './wording.ts';
import { toSurvivalWording } from './wording.ts';
import type { OperateWording } from './wording.ts';

/** The results of the battery, which is the standard set of failure tests. */
export interface BatteryResult {
  readonly plan: BatteryPlan;
  /** The battery's runs. The list is empty until all of them have finished. */
  readonly runs: readonly BatteryRun[];
  readonly table: SurvivalTable;
  readonly goal: FailureFamily;
  /**
   * The smallest change that would improve the layout. It is null if none is needed or none was
   * found, and undefined while the search is running.
   */
  readonly change: SurvivalFix | null | undefined;
}

function harmText(w: OperateWording, run: BatteryRun): string {
  const { tests, otherRuns, loses } = w.messages.battery;
  if (run.verdict === 'broken') return violationSentences(w, run.incident)[0]!;
  const testName = { ...tests, ...otherRuns }[run.test];
  return loses({ testName, writeCount: run.incident.kpis.lostWrites! });
}

/**
 * Summarizes the results of the battery of fault tests: what the layout survives, and what change
 * would help.
 */
export function batterySummary(w: OperateWording, result: BatteryResult): SurvivalSummary {
  const { runs, table, goal, change } = result;
  const wording = toSurvivalWording(w);
  const { text, name } = wording;
  const named = ([row]: SurvivalTable) =>
    row!.layout.map(([site, machines]) => [name(site), machines] as const);
  const { whole, why } = survivalSummaryTexts(wording, table, goal);
  const latencyIn = ([row]: SurvivalTable): string =>
    row?.writeLatency ? text.latency({ time: shortDuration(row.writeLatency) }) : '';
  const harmful = mostHarmfulRun(runs);
  const changeText = (): string => {
    if (change === undefined) return text.change.measuring;
    // `change` is null if there is no change of layout to suggest. Say so only if the runs have
    // finished, and none of them did harm such as losing writes.
    if (change === null)
      return harmful || runs.length === 0 ? '' : noLayoutChangeText(wording, table, goal);
    const { settings, promoted = [], cables = [], emptySites = [] } = change;
    const empty = [...table[0]!.clientSites, ...emptySites].map((site) => [name(site), 0] as const);
    const steps = [
      settingsText(settings),
      promoted[0] && text.change.vote({ names: promoted.map(name).join(', ') }),
      layoutActionText(text, [...empty, ...named(table)], named(change.table)),
      cables[0] &&
        text.change.cables({ names: cables.map((ends) => ends.map(name).join('–')).join(', ') }),
    ];
    const isOptional = !harmful && goalStatusOf(table, goal) === 'met';
    return joinSentences(
      changeEffectText(wording, steps.filter(Boolean).join('; '), table, change.table, isOptional),
      latencyIn(change.table) !== latencyIn(table) && latencyIn(change.table),
    );
  };
  return {
    wording,
    headline: joinSentences(clauseToSentence(wording, whole), harmful && harmText(w, harmful)),
    reason: joinSentences(
      clauseToSentence(wording, table[0]!.levels.join(', ')),
      text.layout({ sites: machineCountsText(named(table)) }),
      why,
      latencyIn(table),
    ),
    change: changeText(),
    title: text.title,
    goal,
    table,
  };
}

export function failureTestHeading(
  { messages }: OperateWording,
  test: ReturnType<typeof summariseBatteryTests>[number],
): string {
  const { tests, safety, verdicts } = messages.battery;
  return `${tests[test.name]} · ${safety}: ${verdicts[test.verdict]} · ${messages.kpis.names.availability}: ${verdicts[test.availability]}`;
}

/** Builds the printable report on the battery of fault tests. */
export function batteryReport(
  w: OperateWording,
  result: BatteryResult,
  { targets, ...heading }: Pick<Report, 'language' | 'subtitle'> & { readonly targets: KpiTargets },
): Report {
  const { plan, runs } = result;
  const { battery, checklist, survival, report } = w.messages;
  const tests = summariseBatteryTests(runs, targets).map((test) => {
    const lines = test.runs.map((run) => batteryRunText(w, run));
    return section(
      failureTestHeading(w, test),
      bullets(lines.map(({ title, text }) => `${title}: ${text}`)),
    );
  });
  const answers = checklistAnswersOf(plan, runs, targets, result.table).map(
    (item) =>
      `${checklist.questions[item.name]} ${checklist.answers[item.answer]}. ${checklistAnswerText(w, item, plan, runs)}`,
  );
  return {
    ...heading,
    title: battery.title,
    pages: [
      [summaryElements(batterySummary(w, result))],
      [
        section(battery.method, el('p', survival.method)),
        tests,
        el('p.note', `${battery.legend} ${availabilityLegend(w, targets)}`),
        section(checklist.title, bullets(answers)),
        section(
          checklist.team,
          bullets(TEAM_CHECKLIST_ITEMS.map((name) => checklist.ofTeam[name])),
        ),
      ],
    ],
    footer: report.footer,
  };
}
