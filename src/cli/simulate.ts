import { writeFileSync } from 'node:fs';
import {
  AS_SHIPPED,
  STRATEGY,
  BUILT_IN,
  resolveScenario,
  respelledRun,
  withPlainTimes,
} from '../engine/index.ts';
import type { Micros, Run, Scenario } from '../engine/index.ts';
import { builtInSystem, systemOf, COMMON_READINGS, expandCrowd } from '../engine/internal.ts';
import type { Readings } from '../engine/internal.ts';
import { ChromeTrace } from '../history-io/chrome-trace.ts';
import { runText } from '../history-io/run-histories.ts';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { findingWarnings } from './findings-text.ts';
import { choice, simulateOptions, simulateUsage } from './options.ts';
import type { SimulateOptions } from './options.ts';
import { simulateBatch } from './batch.ts';
import { scenarioText } from './print-scenario.ts';
import { simulateRun } from './report.ts';
import type { RunReport } from './report.ts';
import { sourceRun } from './source.ts';
import { listText, batchText, reportText } from './text.ts';
import { NPM_RUN, UsageError, problemLine } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { warningsOf } from './warnings.ts';
import type { Warning } from './source.ts';

export async function simulate(
  argv: readonly string[],
  invocation = NPM_RUN,
): Promise<string | CommandResult> {
  const options = simulateOptions(argv, invocation);
  if (options.help) return `${simulateUsage(invocation)}\n`;
  const cli = CLI_WORDS[options.language];
  if (options.what === null) {
    const all = BUILT_IN.map((one) => (builtInSystem(one.name) ? expandCrowd(one) : one));
    return options.json ? json(all.map(listed)) : listText(all, cli);
  }
  const chosen = chosenRun(options.what, options, cli);
  const { run, end, readings, warnings } = chosen;
  if (options.printScenario) return printed(scenarioText(run), warnings, [], cli);
  if (options.runs !== null) {
    const question = { until: end, readings, readingsOnly: options.readings !== null };
    const { many, remarks } = await simulateBatch(run, question, options.runs);
    const ofRuns = remarks.flatMap(({ seed, runs, ...found }) =>
      findingWarnings(found, cli).map((text) =>
        cli.findings.inRuns({ runs: String(runs), seed: String(seed), text }),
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
  const result = options.json ? report : reportText(report, cli);
  return printed(result, warnings, findingWarnings(report, cli), cli);
}

function printed(
  result: string | object,
  ofInput: readonly Warning[],
  ofRun: readonly string[],
  cli: CliWords,
): CommandResult {
  const warnings = [...ofInput, ...ofRun.map((text) => ({ text, place: '' }))];
  const lines = warnings.map(({ place, text }) => cli.warnings.line({ text: `${place}${text}` }));
  return {
    text:
      typeof result === 'string'
        ? result
        : json({ ...result, warnings: warnings.map(({ text }) => text) }),
    code: 0,
    complaint: lines.length > 0 ? lines.join('\n') : null,
  };
}

const json = (value: unknown): string => `${JSON.stringify(value)}\n`;

function listed(scenario: Scenario): object {
  return {
    name: scenario.name,
    durationMs: scenario.duration / 1000,
    places: scenario.sites.length,
    clients: scenario.clients.length,
  };
}

interface Chosen {
  readonly run: Run;
  readonly end: Micros;
  readonly readings: Readings;
  readonly warnings: readonly Warning[];
}

function chosenRun(what: string, options: SimulateOptions, words: CliWords): Chosen {
  const source = sourceRun(what, words);
  const { mode, ...given } = source.run;
  // With `--strategy`, leave the mode to the strategy, unless `--mode` is also given.
  const requestedMode = options.mode ?? (options.strategy === null ? mode : undefined);
  const typed: Run = {
    ...given,
    ...(requestedMode !== undefined && { mode: requestedMode }),
    ...(options.seed === null ? {} : { seed: options.seed }),
    settings: [
      ...given.settings,
      ...(options.strategy === null ? [] : [{ path: STRATEGY, value: options.strategy }]),
      ...(options.asShipped ? [{ path: AS_SHIPPED, value: true }] : []),
      ...options.settings,
    ],
  };
  const run = withPlainTimes(resolveScenario(typed).ok ? typed : (respelledRun(typed) as Run));
  const scenario = resolveScenario(run);
  if (!scenario.ok) {
    const { problem } = scenario;
    throw new UsageError(`${source.place(run, problem.path)}${problemLine(words, problem)}`);
  }
  // A saved run may extend past the scenario's duration; simulate up to the saved time.
  const end = options.until ?? Math.max(scenario.value.duration, source.saved);
  const warnings = warningsOf(run, scenario.value, end, options, source, words);
  const all = {
    ...COMMON_READINGS,
    ...systemOf(run.scenario)?.record.readings,
  };
  const known = Object.keys(all);
  const names = options.readings?.map((name) => choice(words, '--readings', name, known)) ?? known;
  const readings = Object.fromEntries(names.map((name) => [name, all[name]!]));
  return { run, end, readings, warnings };
}

function simulateOne(
  { run, end, readings }: Chosen,
  options: SimulateOptions,
  words: CliWords,
): RunReport {
  const trace = options.trace === null ? null : new ChromeTrace();
  const { simulation, report } = simulateRun(run, end, trace, readings);
  if (options.history !== null) {
    const format = options.history.endsWith('.edn') ? 'edn' : 'jsonl';
    write(words, '--history', options.history, runText(simulation, format, options.updates));
  }
  if (trace && options.trace !== null)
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
