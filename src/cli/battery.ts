/**
 * The `battery` command. It runs a fixed set of failure tests against a scenario. It reports which
 * failures the simulated system survives, and answers a checklist of questions about that system.
 */

import { modeOf, modePreset } from '../engine/internal.ts';
import {
  TEAM_CHECKLIST_ITEMS,
  DEFAULT_SURVIVAL_GOAL,
  KPI_TARGET_PRESETS,
  goalStatusOf,
  losesWrites,
  runFailureTests,
  availabilityVerdictOf,
  checklistAnswersOf,
  isAboutSafety,
  summariseBatteryTests,
  untestedReasonOf,
} from '../tools/model.ts';
import type { Scenario } from '../engine/internal.ts';
import type {
  AvailabilityVerdict,
  BatteryRun,
  ChecklistAnswer,
  SurvivalFix,
  KpiTargets,
} from '../tools/model.ts';
import { formatSimTime } from '../ui/text/format.ts';
import {
  checklistAnswerText,
  availabilityLegend,
  batteryRunText,
  worstAnswerOf,
} from '../tools/reports/operate/wording.ts';
import {
  batteryReport,
  batterySummary,
  failureTestHeading,
} from '../tools/reports/operate/battery-report.ts';
import type { BatteryResult } from '../tools/reports/operate/battery-report.ts';
import type { OperateWording } from '../tools/reports/operate/wording.ts';
import type { CliWords } from './text/index.ts';
import { reportToHtml } from '../tools/reports/html.ts';
import { plainTextLines } from '../tools/reports/plain-text.ts';
import { summaryElements, survivalJson } from '../tools/reports/survival.ts';
import { linkFragmentForRun } from '../formats/link/link-to.ts';
import { loadChosenRun, toCommandResult } from './chosen-run.ts';
import { incidentJson, strategyOrModeName, cliWordingFor } from './incident.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { BATTERY_DEFINITION } from './definitions/battery.ts';
import { computeWithTasks } from './tasks.ts';
import { withPlainSpaces } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { microsToMs } from './milliseconds.ts';

const runJson = (run: BatteryRun, targets: KpiTargets) => ({
  failure: run.test,
  about: run.failureTargets,
  verdict: run.verdict,
  untested: run.verdict === 'untested' ? untestedReasonOf(run, run.incident) : null,
  availability: availabilityVerdictOf(run, targets),
  incident: incidentJson(run.incident),
  link: linkFragmentForRun(run),
});

/**
 * Returns true if any test lost a confirmed write that it should have kept.
 *
 * Losses are reported in `runs` and in `table`. A loss in `runs` always counts. `table` lists the
 * outcome of each failure, and its losses count only for log-based protocols. A leaderless protocol
 * may confirm a write that only one site has, so it loses that write by design if the site fails.
 * Its `table` is judged only against the `--survive` goal.
 */
const hasLoss = ({ runs, table }: BatteryResult, scenario: Scenario): boolean =>
  runs.some(({ incident }) => incident.kpis.lostWrites) ||
  (modePreset(modeOf(scenario)).agreesBy === 'log' &&
    table.some(({ outcomes }) => outcomes.some(losesWrites)));

const changeJson = ({ settings, promoted, cables = [], table, run }: SurvivalFix) => ({
  settings,
  machines: promoted ? Object.fromEntries(table[0]!.layout) : null,
  promoted: promoted ?? [],
  cables,
  survives: survivalJson(table),
  link: linkFragmentForRun({ run, until: 0 }),
});

function plainLines(
  w: OperateWording,
  cli: CliWords,
  found: BatteryResult,
  targets: KpiTargets,
  seed: number,
): string[] {
  const { plan, runs: all } = found;
  const { battery: messages, checklist } = w.messages;
  const tests = summariseBatteryTests(all, targets);
  const answers = checklistAnswersOf(plan, all, targets, found.table);
  const linkLine = (batteryRun: BatteryRun | null, indent: string): string[] =>
    batteryRun?.verdict === 'broken'
      ? [`${indent}${linkFragmentForRun(batteryRun) ?? cli.swarm.noLink}`]
      : [];
  return [
    ...summaryElements(batterySummary(w, found)).flatMap((part) => ['', ...plainTextLines(part)]),
    '',
    w.messages.survival.method,
    '',
    messages.named,
    messages.span({ startTime: formatSimTime(plan.from), endTime: formatSimTime(plan.to), seed }),
    ...tests.flatMap((test) => [
      '',
      failureTestHeading(w, test),
      ...(test.runs.length === 0 ? [`  ${messages.untested}`] : []),
      ...test.runs.flatMap((run) => {
        const { title, text } = batteryRunText(w, run);
        return [`  ${title}: ${text}`, ...linkLine(run, '    ')];
      }),
    ]),
    '',
    messages.legend,
    availabilityLegend(w, targets),
    '',
    checklist.title,
    ...answers.flatMap((answer) => [
      `  ${checklist.questions[answer.name]}`,
      `    ${checklist.answers[answer.answer]}. ${checklistAnswerText(w, answer, plan, all)}`,
      ...linkLine(isAboutSafety(answer.name) ? answer.run : null, '    '),
    ]),
    '',
    checklist.team,
    ...TEAM_CHECKLIST_ITEMS.map((name) => `  ${checklist.ofTeam[name]}`),
  ];
}

/** The `battery` command, which runs the standard failure tests on a scenario. */
export const batteryCommand = defineCommand(BATTERY_DEFINITION, runBattery);

async function runBattery({
  values,
  positionals,
  language,
  words: cli,
}: CommandInput<typeof BATTERY_DEFINITION>): Promise<string | CommandResult> {
  const { html, survive: goal = DEFAULT_SURVIVAL_GOAL, require: required = [] } = values;
  const targets = KPI_TARGET_PRESETS[values.targets ?? BATTERY_DEFINITION.options.targets.default];
  const chosen = await loadChosenRun(positionals[0]!, values, cli);
  const w = cliWordingFor(language);
  const { battery: messages } = w.messages;
  const found = await computeWithTasks(
    (need) => runFailureTests(need, chosen.run, goal).result!,
    (finishedRuns, totalRuns) => messages.progress({ finishedRuns, totalRuns }),
  );
  const { plan, runs: all, table, change } = found;
  const goalStatus = goalStatusOf(table, goal);
  const tests = summariseBatteryTests(all, targets);
  const answers = checklistAnswersOf(plan, all, targets, table);
  const namesWith = (verdict: AvailabilityVerdict, answer: ChecklistAnswer['answer']) =>
    [
      ...tests.filter((test) => test.availability === verdict),
      ...answers.filter((item) => item.answer === answer),
    ].map(({ name }) => name);
  const missed = namesWith('missed', 'no');
  const met = namesWith('met', 'yes');
  // A test named in `--require` counts as unmet if it was not run. Otherwise a CI pipeline could
  // pass without testing anything.
  const untested = tests.filter(({ verdict }) => verdict === 'untested');
  const unmet = new Set([
    ...(values.strict ? missed : []),
    ...((values.strict || values.survive) && goalStatus !== 'met' ? [`survive ${goal}`] : []),
    ...(values.strict && hasLoss(found, chosen.scenario) ? ['nothing-lost'] : []),
    ...required.filter(
      (name) => !met.includes(name) || untested.some((test) => test.name === name),
    ),
  ]);
  const scenario = chosen.scenario.name;
  const seed = chosen.run.seed;
  const json = () => ({
    scenario,
    seed,
    headline: withPlainSpaces(batterySummary(w, found).headline),
    survive: goal,
    goal: goalStatus,
    survives: survivalJson(table),
    change: change && changeJson(change),
    fromMs: microsToMs(plan.from),
    toMs: microsToMs(plan.to),
    tests: tests.map(({ runs, ...test }) => ({
      ...test,
      runs: runs.map((run) => runJson(run, targets)),
    })),
    checklist: answers.map((answer) => ({
      name: answer.name,
      answer: answer.answer,
      text: withPlainSpaces(checklistAnswerText(w, answer, plan, all)),
      run: answer.run && runJson(answer.run, targets),
    })),
    worst: worstAnswerOf(answers),
    missed,
    askYourTeam: TEAM_CHECKLIST_ITEMS,
  });
  const subtitle = `${scenario}, ${strategyOrModeName(w, chosen)}`;
  const lines = () => [
    `${messages.title}: ${subtitle}`,
    ...plainLines(w, cli, found, targets, seed),
    ...(unmet.size > 0 ? ['', messages.unmet({ requirementNames: [...unmet].join(', ') })] : []),
  ];
  const report = () =>
    html
      ? reportToHtml(batteryReport(w, found, { language, subtitle, targets }))
      : withPlainSpaces(`${lines().join('\n')}\n`);
  const result = values.json ? json() : report();
  const isBroken = all.some(({ verdict }) => verdict === 'broken');
  const exitCode = isBroken || unmet.size > 0 ? 1 : 0;
  return { ...toCommandResult(result, chosen.warnings, [], cli), exitCode };
}
