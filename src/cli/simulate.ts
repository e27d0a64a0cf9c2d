import { writeFileSync } from 'node:fs';
import { BUILT_IN } from '../content/systems/index.ts';
import { builtInSystem, expandCrowd } from '../engine/internal.ts';
import type { Scenario } from '../engine/internal.ts';
import { ChromeTrace } from '../formats/history/chrome-trace.ts';
import { runText } from '../formats/history/run-histories.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { chosenRun, json, printed } from './chosen-run.ts';
import type { ChosenRun } from './chosen-run.ts';
import { incidentOutput } from './incident.ts';
import { findingWarnings } from './findings-text.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { SIMULATE } from './definitions/simulate.ts';
import { simulateOptions } from './options.ts';
import type { SimulateOptions } from './options.ts';
import { simulateBatch } from './batch.ts';
import { scenarioText } from './print-scenario.ts';
import { simulateRun } from './report.ts';
import type { RunReport } from './report.ts';
import { listText, batchText, reportText } from './text.ts';
import { UsageError } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { abandonedWarnings, interventionWarningsOf } from './warnings.ts';

export const simulate = defineCommand(SIMULATE, simulateOrList);

async function simulateOrList(
  input: CommandInput<typeof SIMULATE>,
): Promise<string | CommandResult> {
  const options = simulateOptions(input);
  const cli = input.words;
  if (options.source === null) {
    const all = BUILT_IN.map((one) => (builtInSystem(one.name) ? expandCrowd(one) : one));
    return options.json ? json(all.map(listed)) : listText(all, cli);
  }
  const chosen = await chosenRun(options.source, options, cli);
  const { run, endTime, readings, warnings } = chosen;
  if (options.printScenario) return printed(scenarioText(run), warnings, [], cli);
  if (options.runs !== null) {
    const question = { until: endTime, readings, readingsOnly: options.readings !== null };
    const { report: many, warnings: remarks } = await simulateBatch(run, question, options.runs);
    const ofRuns = remarks.flatMap(({ seed, runs, ...found }) =>
      [
        ...interventionWarningsOf(found, chosen, cli).map(({ text }) => text),
        ...findingWarnings(found, cli),
        ...abandonedWarnings(found, run, cli),
      ].map((findingText) =>
        cli.findings.inRuns({ runCount: String(runs), seed: String(seed), findingText }),
      ),
    );
    return printed(
      options.json ? many : batchText(many, cli, options.readings && Object.keys(readings)),
      warnings,
      ofRuns,
      cli,
    );
  }
  const report = simulateOne(chosen, options, cli);
  const result = options.incident
    ? await incidentOutput(chosen, options, report)
    : options.json
      ? report
      : reportText(report, cli);
  return printed(
    result,
    [...warnings, ...interventionWarningsOf(report, chosen, cli)],
    [...findingWarnings(report, cli), ...abandonedWarnings(report, run, cli)],
    cli,
  );
}

function listed(scenario: Scenario): object {
  return {
    name: scenario.name,
    durationMs: scenario.duration / 1000,
    places: scenario.sites.length,
    clients: scenario.clients.length,
  };
}

function simulateOne(
  { run, endTime, readings }: ChosenRun,
  options: SimulateOptions,
  words: CliWords,
): RunReport {
  const trace = options.tracePath === null ? null : new ChromeTrace();
  const { simulation, report } = simulateRun(run, endTime, trace, readings);
  if (options.historyPath !== null) {
    const format = options.historyPath.endsWith('.edn') ? 'edn' : 'jsonl';
    write(
      words,
      '--history',
      options.historyPath,
      runText(simulation, format, options.exportsPaymentsAsUpdates),
    );
  }
  if (trace && options.tracePath !== null)
    write(words, '--trace', options.tracePath, trace.text(simulation));
  return report;
}

function write(words: CliWords, option: string, path: string, text: string): void {
  try {
    writeFileSync(path, text);
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code ?? words.unknownReason;
    throw new UsageError(words.usage.cannotWrite({ option, path, reason }));
  }
}
