/** `swarm --scenario`: finds the fewest faults that cause a violation, lost write or outage in a scenario. */
import {
  FAULT_SEARCH_RUN_COUNT,
  FAULT_SEARCH_GOALS,
  survivalTasksByFamily,
} from '../tools/model.ts';
import type { Language } from '../engine/internal.ts';
import { CLI_WORDS } from './text/index.ts';
import { faultSearchLines } from '../tools/reports/operate/wording.ts';
import { linkFragmentForRun } from '../formats/link/link-to.ts';
import { loadChosenRun, toCommandResult } from './chosen-run.ts';
import { incidentJson, strategyOrModeName, cliWordingFor } from './incident.ts';
import type { SWARM_DEFINITION } from './definitions/swarm.ts';
import type { OptionValues } from './definitions/types.ts';
import { brokenInvariantLines } from './swarm-runs.ts';
import { runTasks } from './tasks.ts';
import { withPlainSpaces } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { microsToMs } from './milliseconds.ts';

export async function searchScenarioForFailures(
  what: string,
  values: OptionValues<typeof SWARM_DEFINITION.options>,
  language: Language,
): Promise<CommandResult> {
  const cli = CLI_WORDS[language];
  const { runs: maxRuns = FAULT_SEARCH_RUN_COUNT, from: firstSeed = 1 } = values;
  const goals = values.goal === undefined ? FAULT_SEARCH_GOALS : [values.goal];
  const chosen = await loadChosenRun(what, values, cli);
  const w = cliWordingFor(language);
  const rows = goals.includes('lost-write') ? survivalTasksByFamily({ run: chosen.run }) : [];
  const table = (await runTasks('survival', rows)).flat();
  const progress = await runTasks(
    'break',
    goals.map((goal) => ({ run: chosen.run, goal, maxRuns, firstSeed, table })),
    (finishedRuns) =>
      w.messages.battery.progress({ finishedRuns, totalRuns: goals.length * maxRuns }),
  );
  const { name: scenario } = chosen.scenario;
  const results = [];
  for (const [at, goal] of goals.entries()) {
    const last = progress[at]!.at(-1)!;
    if ('assertion' in last) {
      const { assertion } = last;
      const report = values.json
        ? { scenario, findings: [], assertion }
        : [...brokenInvariantLines(assertion, cli), ''].join('\n');
      return { ...toCommandResult(report, chosen.warnings, [], cli), exitCode: 1 };
    }
    results.push({ goal, ...last });
  }
  const findings = results.map(({ goal, runsTried, counterexample, isUntested }) => ({
    goal,
    runs: runsTried,
    ...(isUntested && { untested: true }),
    found: counterexample && {
      seed: counterexample.run.seed,
      faults: counterexample.faults.map(({ kind, target, ...span }) => ({
        kind,
        target,
        fromMs: microsToMs(span.from),
        toMs: microsToMs(span.to),
      })),
      failure: counterexample.outcome?.failure ?? null,
      requests: counterexample.addedRequestCount,
      incident: incidentJson(counterexample.incident),
      link: linkFragmentForRun(counterexample),
    },
  }));
  const lines = results.flatMap((goalResult) => [
    '',
    w.messages.break.goals[goalResult.goal],
    ...[
      ...faultSearchLines(w, goalResult.goal, goalResult),
      ...(goalResult.counterexample
        ? [linkFragmentForRun(goalResult.counterexample) ?? cli.swarm.noLink]
        : []),
    ].map((line) => `  ${line}`),
  ]);
  const text = [
    `${w.messages.break.title}: ${scenario}, ${strategyOrModeName(w, chosen)}`,
    ...lines,
    '',
  ].join('\n');
  // Exit with code 1 if a counterexample was found. An outage counts only if it was the sole goal
  // of the search, because cutting enough network connections stops any strongly consistent system.
  const isFailure = results.some(
    ({ goal, counterexample }) => counterexample && (goal !== 'outage' || goals.length === 1),
  );
  const result = values.json ? { scenario, findings } : withPlainSpaces(text);
  return { ...toCommandResult(result, chosen.warnings, [], cli), exitCode: isFailure ? 1 : 0 };
}
