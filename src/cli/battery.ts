import {
  ASKED_OF_TEAM,
  TARGETS,
  availabilityVerdictOf,
  batteryRunsOf,
  checklistOf,
  isAboutSafety,
  testsOf,
  whyUntested,
} from '../engine/internal.ts';
import type {
  AvailabilityVerdict,
  BatteryPlan,
  BatteryRun,
  ChecklistAnswer,
  Targets,
} from '../engine/internal.ts';
import { moment } from '../i18n/format.ts';
import {
  answerText,
  availabilityLegend,
  batteryRunText,
  worstAnswerOf,
} from '../formats/report/operate/wording.ts';
import { linkTo } from '../formats/link/link-to.ts';
import { chosenRun, printed } from './chosen-run.ts';
import { incidentJson, setupOf, wordingIn } from './incident.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { BATTERY } from './definitions/battery.ts';
import { choice, optionsFrom } from './options.ts';
import { runTasks } from './tasks.ts';
import { UsageError, forTerminal } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { inMs } from './milliseconds.ts';

const runJson = (one: BatteryRun, targets: Targets) => ({
  failure: one.test,
  about: one.failureTargets,
  verdict: one.verdict,
  untested: one.verdict === 'untested' ? whyUntested(one, one.incident) : null,
  availability: availabilityVerdictOf(one, targets),
  incident: incidentJson(one.incident),
  link: linkTo(one),
});

export const battery = defineCommand(BATTERY, runBattery);

async function runBattery({
  values,
  positionals,
  words: cli,
  usageText,
}: CommandInput<typeof BATTERY>): Promise<string | CommandResult> {
  const options = optionsFrom(values, cli);
  const [what, second] = positionals;
  if (what === undefined) throw new UsageError(cli.usage.whatToTest({ usageText }));
  if (second !== undefined)
    throw new UsageError(cli.usage.oneScenario({ givenArgument: positionals.join(', ') }));
  const required = (values.require ?? [])
    .flatMap((list) => list.trim().split(/\s*,\s*/))
    .map((name) => choice(cli, '--require', name, BATTERY.options.require.choices));
  const targets = TARGETS[options.targets];
  const chosen = await chosenRun(what, options, cli);
  const w = wordingIn(options.language);
  const { battery: messages, checklist } = w.messages;
  const [[plan]] = (await runTasks('planBattery', [chosen.run])) as [[BatteryPlan]];
  const incidents = await runTasks('incident', plan.cases, (finishedRuns) =>
    messages.progress({ finishedRuns, totalRuns: plan.cases.length }),
  );
  const all = batteryRunsOf(plan, incidents.flat());
  const [tests, answers] = [testsOf(all, targets), checklistOf(plan, all, targets)];
  const namesWith = (verdict: AvailabilityVerdict, answer: ChecklistAnswer['answer']) =>
    [
      ...tests.filter((one) => one.availability === verdict),
      ...answers.filter((one) => one.answer === answer),
    ].map(({ name }) => name);
  const [missed, met] = [namesWith('missed', 'no'), namesWith('met', 'yes')];
  // What is required by name must have been tested, or a pipeline would pass on nothing.
  const untested = tests.filter(({ verdict }) => verdict === 'untested');
  const unmet = new Set([
    ...(values.strict ? missed : []),
    ...required.filter((name) => !met.includes(name) || untested.some((one) => one.name === name)),
  ]);
  const [scenario, seed] = [chosen.scenario.name, chosen.run.seed];
  const json = () => ({
    scenario,
    seed,
    fromMs: inMs(plan.from),
    toMs: inMs(plan.to),
    tests: tests.map(({ runs, ...test }) => ({
      ...test,
      runs: runs.map((one) => runJson(one, targets)),
    })),
    checklist: answers.map((one) => ({
      name: one.name,
      answer: one.answer,
      text: forTerminal(answerText(w, one, plan, all)),
      run: one.run && runJson(one.run, targets),
    })),
    worst: worstAnswerOf(answers),
    missed,
    askYourTeam: ASKED_OF_TEAM,
  });
  const linkLine = (one: BatteryRun | null, indent: string): string[] =>
    one?.verdict === 'broken' ? [`${indent}${linkTo(one) ?? cli.swarm.noLink}`] : [];
  const lines = () => [
    `${messages.title}: ${scenario}, ${setupOf(w, chosen)}`,
    messages.span({ startTime: moment(plan.from), endTime: moment(plan.to), seed }),
    ...tests.flatMap(({ name, verdict, availability, runs }) => [
      '',
      `${messages.tests[name]} · ${messages.safety}: ${messages.verdicts[verdict]} · ${w.messages.kpis.names.availability}: ${messages.verdicts[availability]}`,
      ...(runs.length === 0 ? [`  ${messages.untested}`] : []),
      ...runs.flatMap((one) => {
        const { title, text } = batteryRunText(w, one);
        return [`  ${title}: ${text}`, ...linkLine(one, '    ')];
      }),
    ]),
    '',
    messages.legend,
    availabilityLegend(w, targets),
    '',
    `${checklist.title} ${checklist.worst[worstAnswerOf(answers)]}`,
    ...answers.flatMap((one) => [
      `  ${checklist.questions[one.name]}`,
      `    ${checklist.answers[one.answer]}. ${answerText(w, one, plan, all)}`,
      ...linkLine(isAboutSafety(one.name) ? one.run : null, '    '),
    ]),
    '',
    checklist.team,
    ...ASKED_OF_TEAM.map((name) => `  ${checklist.ofTeam[name]}`),
    ...(unmet.size > 0 ? ['', messages.unmet({ requirementNames: [...unmet].join(', ') })] : []),
  ];
  const result = options.json ? json() : forTerminal(`${lines().join('\n')}\n`);
  const isBroken = all.some(({ verdict }) => verdict === 'broken');
  const exitCode = isBroken || unmet.size > 0 ? 1 : 0;
  return { ...printed(result, chosen.warnings, [], cli), exitCode };
}
