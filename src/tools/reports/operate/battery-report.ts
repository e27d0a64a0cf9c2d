/**
 * Builds the summary and the printed report for the battery, which is a fixed set of fault tests
 * that is run against a layout.
 */
import {
  ASKED_OF_TEAM,
  checklistOf,
  goalStatusOf,
  mostHarmfulOf,
  settingsText,
  testsOf,
} from '../../model.ts';
import type {
  BatteryPlan,
  BatteryRun,
  FailureFamily,
  ScenarioChange,
  SurvivalTable,
  Targets,
} from '../../model.ts';
import { shortTime } from '../../../ui/text/format.ts';
import { bullets, el, section } from '../report.ts';
import type { Report } from '../report.ts';
import { cureText, layoutAction, machineCounts, noChangeText } from '../survival-change.ts';
import { findingOf, sentenceOf } from '../survival.ts';
import { sentences, summaryElements } from '../survival.ts';
import type { SurvivalSummary } from '../survival.ts';
import { answerText, availabilityLegend, batteryRunText, guaranteeLines } from './wording.ts';
import { survivalWordingIn } from './wording.ts';
import type { Wording } from './wording.ts';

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
  readonly change: ScenarioChange | null | undefined;
}

function harmText(w: Wording, run: BatteryRun): string {
  const { tests, otherRuns, loses } = w.messages.battery;
  if (run.verdict === 'broken') return guaranteeLines(w, run.incident)[0]!;
  const testName = { ...tests, ...otherRuns }[run.test];
  return loses({ testName, writeCount: run.incident.kpis.lostWrites! });
}

export function batterySummary(w: Wording, result: BatteryResult): SurvivalSummary {
  const { runs, table, goal, change } = result;
  const wording = survivalWordingIn(w);
  const { text, name } = wording;
  const named = ([row]: SurvivalTable) =>
    row!.layout.map(([site, machines]) => [name(site), machines] as const);
  const { whole, why } = findingOf(wording, table, goal);
  const latencyIn = ([row]: SurvivalTable): string =>
    row?.writeLatency ? text.latency({ time: shortTime(row.writeLatency) }) : '';
  const harmful = mostHarmfulOf(runs);
  const changeText = (): string => {
    if (change === undefined) return text.change.measuring;
    // Do not say that no change is needed if a run did harm, such as losing writes, or if the runs
    // have not finished.
    if (change === null)
      return harmful || runs.length === 0 ? '' : noChangeText(wording, table, goal);
    const { settings, promoted = [], cables = [], emptySites = [] } = change;
    const empty = [...table[0]!.clientSites, ...emptySites].map((site) => [name(site), 0] as const);
    const steps = [
      settingsText(settings),
      promoted[0] && text.change.vote({ names: promoted.map(name).join(', ') }),
      layoutAction(text, [...empty, ...named(table)], named(change.table)),
      cables[0] &&
        text.change.cables({ names: cables.map((ends) => ends.map(name).join('–')).join(', ') }),
    ];
    const isOptional = !harmful && goalStatusOf(table, goal) === 'met';
    return sentences(
      cureText(wording, steps.filter(Boolean).join('; '), table, change.table, isOptional),
      latencyIn(change.table) !== latencyIn(table) && latencyIn(change.table),
    );
  };
  return {
    wording,
    headline: sentences(sentenceOf(wording, whole), harmful && harmText(w, harmful)),
    reason: sentences(
      sentenceOf(wording, table[0]!.levels.join(', ')),
      text.layout({ sites: machineCounts(named(table)) }),
      why,
      latencyIn(table),
    ),
    change: changeText(),
    title: text.title,
    goal,
    table,
  };
}

export function testHeading(
  { messages }: Wording,
  test: ReturnType<typeof testsOf>[number],
): string {
  const { tests, safety, verdicts } = messages.battery;
  return `${tests[test.name]} · ${safety}: ${verdicts[test.verdict]} · ${messages.kpis.names.availability}: ${verdicts[test.availability]}`;
}

export function batteryReport(
  w: Wording,
  result: BatteryResult,
  { targets, ...heading }: Pick<Report, 'language' | 'subtitle'> & { readonly targets: Targets },
): Report {
  const { plan, runs } = result;
  const { battery, checklist, survival, report } = w.messages;
  const tests = testsOf(runs, targets).map((test) => {
    const lines = test.runs.map((run) => batteryRunText(w, run));
    return section(
      testHeading(w, test),
      bullets(lines.map(({ title, text }) => `${title}: ${text}`)),
    );
  });
  const answers = checklistOf(plan, runs, targets, result.table).map(
    (item) =>
      `${checklist.questions[item.name]} ${checklist.answers[item.answer]}. ${answerText(w, item, plan, runs)}`,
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
        section(checklist.team, bullets(ASKED_OF_TEAM.map((name) => checklist.ofTeam[name]))),
      ],
    ],
    footer: report.footer,
  };
}
