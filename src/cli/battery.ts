import { ASKED_OF_TEAM, TARGETS, batteryRunsOf, checklistOf, testsOf } from '../engine/internal.ts';
import type { BatteryPlan, BatteryRun } from '../engine/internal.ts';
import { moment } from '../i18n/format.ts';
import { answerText, batteryRunText, worstAnswerOf } from '../report/operate/wording.ts';
import { linkTo } from '../share/link-to.ts';
import { chosenRun, printed } from './chosen-run.ts';
import { incidentJson, setupOf, wordingIn } from './incident.ts';
import { RUN_OPTIONS, RUN_USAGE, optionsFrom, parsed } from './options.ts';
import { runTasks } from './tasks.ts';
import { NPM_RUN, UsageError, forTerminal } from './usage.ts';
import type { CommandPrefix, CommandResult } from './usage.ts';
import { inMs } from './milliseconds.ts';

export const batteryUsage = (invocation: CommandPrefix): string =>
  `${invocation('battery')} <name | file.json | link> ${RUN_USAGE} [--seed N] ` +
  `[--targets ${Object.keys(TARGETS).join('|')}] [--json] [--lang en|hi-Latn|hi] [--help]`;

const OPTIONS = { ...RUN_OPTIONS, seed: { type: 'string' }, targets: { type: 'string' } } as const;

const runJson = (one: BatteryRun) => ({
  failure: one.test,
  about: one.about,
  verdict: one.verdict,
  incident: incidentJson(one.incident),
  link: linkTo(one),
});

export async function battery(
  argv: readonly string[],
  invocation = NPM_RUN,
): Promise<string | CommandResult> {
  const { values, positionals, words: cli } = parsed(argv, OPTIONS);
  const options = optionsFrom(values, cli);
  if (options.help) return `${batteryUsage(invocation)}\n`;
  const [what, second] = positionals;
  if (what === undefined)
    throw new UsageError(cli.usage.whatToTest({ usage: batteryUsage(invocation) }));
  if (second !== undefined)
    throw new UsageError(cli.usage.oneScenario({ given: positionals.join(', ') }));
  const chosen = chosenRun(what, options, cli);
  const w = wordingIn(options.language);
  const { battery: says, checklist } = w.says;
  const [[plan]] = (await runTasks('planBattery', [chosen.run])) as [[BatteryPlan]];
  const incidents = await runTasks('incident', plan.cases, (n) =>
    says.progress({ n, of: plan.cases.length }),
  );
  const all = batteryRunsOf(plan, incidents.flat());
  const [tests, answers] = [testsOf(all), checklistOf(plan, all, TARGETS[options.targets])];
  const { name: scenario } = chosen.scenario;
  const { seed } = chosen.run;
  const json = () => ({
    scenario,
    seed,
    fromMs: inMs(plan.from),
    toMs: inMs(plan.to),
    tests: tests.map(({ runs, ...test }) => ({ ...test, runs: runs.map(runJson) })),
    checklist: answers.map((one) => ({
      name: one.name,
      answer: one.answer,
      text: forTerminal(answerText(w, one, plan, all)),
      run: one.run && runJson(one.run),
    })),
    worst: worstAnswerOf(answers),
    askYourTeam: ASKED_OF_TEAM,
  });
  const linkLine = (one: BatteryRun | null, indent: string): string[] =>
    one?.verdict === 'broken' ? [`${indent}${linkTo(one) ?? cli.swarm.noLink}`] : [];
  const lines = () => [
    `${says.title}: ${scenario}, ${setupOf(w, chosen)}`,
    says.span({ from: moment(plan.from), to: moment(plan.to), seed }),
    ...tests.flatMap(({ name, verdict, runs }) => [
      '',
      `${says.tests[name]}: ${says.verdicts[verdict]}`,
      ...(runs.length === 0 ? [`  ${says.untested}`] : []),
      ...runs.flatMap((one) => {
        const { title, text } = batteryRunText(w, one);
        return [`  ${title}: ${text}`, ...linkLine(one, '    ')];
      }),
    ]),
    '',
    says.legend,
    '',
    `${checklist.title} ${checklist.worst[worstAnswerOf(answers)]}`,
    ...answers.flatMap((one) => [
      `  ${checklist.questions[one.name]}`,
      `    ${checklist.answers[one.answer]}. ${answerText(w, one, plan, all)}`,
      ...linkLine(one.run, '    '),
    ]),
    '',
    checklist.team,
    ...ASKED_OF_TEAM.map((name) => `  ${checklist.ofTeam[name]}`),
  ];
  const result = options.json ? json() : forTerminal(`${lines().join('\n')}\n`);
  const isBroken = all.some(({ verdict }) => verdict === 'broken');
  return { ...printed(result, chosen.warnings, [], cli), code: isBroken ? 1 : 0 };
}
