import { writeFileSync } from 'node:fs';
import { BUILT_IN } from '../course/content/systems/index.ts';
import { builtInSystem, expandCrowd } from '../engine/internal.ts';
import type { Scenario } from '../engine/internal.ts';
import { ChromeTrace } from '../formats/history/chrome-trace.ts';
import { serializeRunHistories } from '../formats/history/run-histories.ts';
import type { CliWords } from './text/index.ts';
import { loadChosenRun, toJsonLine, toCommandResult } from './chosen-run.ts';
import type { ChosenRun, SimulateOptions } from './chosen-run.ts';
import { incidentOutput } from './incident.ts';
import { findingWarnings } from './findings-text.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { SIMULATE_DEFINITION } from './definitions/simulate.ts';
import { simulateBatch } from './batch.ts';
import { scenarioFileText } from './print-scenario.ts';
import { simulateRun } from './report.ts';
import type { RunReport } from './report.ts';
import { scenarioListText, batchReportText, reportText } from './text.ts';
import { UsageError } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { abandonedRequestWarnings, interventionWarningsOf } from './warnings.ts';

export const simulateCommand = defineCommand(SIMULATE_DEFINITION, simulateOrList);

async function simulateOrList({
  values: options,
  positionals: [source],
  language,
  words: cli,
}: CommandInput<typeof SIMULATE_DEFINITION>): Promise<string | CommandResult> {
  const lone = (['html', 'targets'] as const).find((name) => name in options && !options.incident);
  if (lone)
    throw new UsageError(cli.usage.needs({ option: `--${lone}`, otherOption: '--incident' }));
  if (source === undefined) {
    if (!options.list) throw new UsageError(cli.usage.whatToSimulate);
    const all = BUILT_IN.map((scenario) =>
      builtInSystem(scenario.name) ? expandCrowd(scenario) : scenario,
    );
    return options.json ? toJsonLine(all.map(listed)) : scenarioListText(all, cli);
  }
  const chosen = await loadChosenRun(source, options, cli);
  const { run, endTime, readings, warnings } = chosen;
  if (options['print-scenario']) return toCommandResult(scenarioFileText(run), warnings, [], cli);
  if (options.runs ?? options.readings) {
    const question = { until: endTime, readings, readingsOnly: 'readings' in options };
    const { report: many, warnings: remarks } = await simulateBatch(
      run,
      question,
      options.runs ?? 1,
    );
    const ofRuns = remarks.flatMap(({ seed, runs, ...found }) =>
      [
        ...interventionWarningsOf(found, chosen, cli).map(({ text }) => text),
        ...findingWarnings(found, cli),
        ...abandonedRequestWarnings(found, run, cli),
      ].map((findingText) =>
        cli.findings.inRuns({ runCount: String(runs), seed: String(seed), findingText }),
      ),
    );
    return toCommandResult(
      options.json
        ? many
        : batchReportText(many, cli, options.readings ? Object.keys(readings) : null),
      warnings,
      ofRuns,
      cli,
    );
  }
  const report = simulateOne(chosen, options, cli);
  const result = options.incident
    ? await incidentOutput(chosen, options, report, language)
    : options.json
      ? report
      : reportText(report, cli);
  return toCommandResult(
    result,
    [...warnings, ...interventionWarningsOf(report, chosen, cli)],
    [...findingWarnings(report, cli), ...abandonedRequestWarnings(report, run, cli)],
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
  const trace = options.trace === undefined ? null : new ChromeTrace();
  const { simulation, report } = simulateRun(run, endTime, trace, readings);
  if (options.history !== undefined) {
    const format = options.history.endsWith('.edn') ? 'edn' : 'jsonl';
    write(
      words,
      '--history',
      options.history,
      serializeRunHistories(simulation, format, options.updates ?? false),
    );
  }
  if (trace && options.trace !== undefined)
    write(words, '--trace', options.trace, trace.text(simulation));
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
