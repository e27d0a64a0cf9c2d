import {
  AS_SHIPPED,
  STRATEGY,
  isBoardRun,
  migratedRun,
  resolveScenario,
  respelledRun,
  withPlainTimes,
  loadSandboxFor,
  systemOf,
  withProtocol,
  COMMON_READINGS,
  FAILOVER_READINGS,
} from '../engine/internal.ts';
import { endOfBoard, withCurrentRules } from '../whiteboard/model.ts';
import type { Micros, Run, Scenario, Readings } from '../engine/internal.ts';
import { isBareNumber } from '../formats/scenario/warnings.ts';
import type { CliWords } from './text/index.ts';
import type { SIMULATE } from './definitions/simulate.ts';
import type { OptionValues } from './definitions/types.ts';
import { choice, setting, until } from './options.ts';
import { sourceRun } from './source.ts';
import type { Source, Warning } from './source.ts';
import { UsageError, problemLine } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { warningsOf } from './warnings.ts';
import { protocolSource } from './protocol-file.ts';

/** The options of `simulate`, some of which other commands share. */
export type SimulateOptions = OptionValues<typeof SIMULATE.options>;

/** The run that the command line selects, with all options applied and validated. */
export interface ChosenRun {
  readonly run: Run;
  readonly scenario: Scenario;
  readonly endTime: Micros;
  readonly readings: Readings;
  readonly warnings: readonly Warning[];
  readonly locationOf: Source['locationOf'];
}

/**
 * Loads the run that `what` names (a built-in scenario, a file or a link), and applies the
 * command-line options to it. Throws a `UsageError` if the result is invalid.
 */
export async function chosenRun(
  what: string,
  options: SimulateOptions,
  words: CliWords,
): Promise<ChosenRun> {
  const { protocol: protocolPath, seed, strategy } = options;
  const typedSettings = (options.set ?? []).map((text) => setting(words, text));
  const chosenEnd = options.until === undefined ? null : until(words, options.until);
  const loaded = await sourceRun(what, words);
  const { settings } = migratedRun({ settings: typedSettings });
  const source: Source = {
    ...loaded,
    run: withCurrentRules(loaded.run),
    lacksUnit: (path) => {
      const set = settings.findLast((candidate) => `${path}.`.startsWith(`${candidate.path}.`));
      return set
        ? isBareNumber(set.value, path.slice(set.path.length + 1))
        : loaded.lacksUnit(path);
    },
  };
  const { mode, ...given } =
    protocolPath === undefined
      ? source.run
      : withProtocol(source.run, await protocolSource(protocolPath, words));
  // Precedence of the consistency mode: `--mode`, then `--strategy`, then the loaded run's own mode.
  const requestedMode = options.mode ?? (strategy === undefined ? mode : undefined);
  const typed: Run = {
    ...given,
    ...(requestedMode !== undefined && { mode: requestedMode }),
    ...(seed !== undefined && { seed }),
    settings: [
      ...given.settings,
      ...(strategy === undefined ? [] : [{ path: STRATEGY, value: strategy }]),
      ...(options['as-shipped'] ? [{ path: AS_SHIPPED, value: true }] : []),
      ...settings,
    ],
  };
  const run = withPlainTimes(resolveScenario(typed).ok ? typed : (respelledRun(typed) as Run));
  const scenario = resolveScenario(run);
  if (!scenario.ok) {
    const { problem } = scenario;
    throw new UsageError(`${source.locationOf(run, problem.path)}${problemLine(words, problem)}`);
  }
  await loadSandboxFor(run);
  // A saved run may extend past the scenario's duration; simulate up to the saved time.
  const savedEnd = Math.max(scenario.value.duration, source.savedPlayhead);
  const endTime = chosenEnd ?? (isBoardRun(run) ? endOfBoard(run) : savedEnd);
  const warnings = warningsOf(run, scenario.value, endTime, options, source, words);
  const all = {
    ...COMMON_READINGS,
    ...(options.readings && FAILOVER_READINGS),
    ...systemOf(run.scenario)?.record.readings,
  };
  const known = Object.keys(all);
  const names = options.readings?.map((name) => choice(words, '--readings', name, known)) ?? known;
  const readings = Object.fromEntries(names.map((name) => [name, all[name]!]));
  return {
    run,
    scenario: scenario.value,
    endTime,
    readings,
    warnings,
    locationOf: source.locationOf,
  };
}

/**
 * Builds a command's result from its output and its warnings. An object is printed as JSON, with
 * the warnings included. The warnings always go to stderr as well.
 */
export function printed(
  result: string | object,
  inputWarnings: readonly Warning[],
  runWarnings: readonly string[],
  cli: CliWords,
): CommandResult {
  const warnings = [...inputWarnings, ...runWarnings.map((text) => ({ text, location: '' }))];
  const lines = warnings.map(({ location, text }) =>
    cli.warnings.line({ text: `${location}${text}` }),
  );
  return {
    text:
      typeof result === 'string'
        ? result
        : json({ ...result, warnings: warnings.map(({ text }) => text) }),
    exitCode: 0,
    stderr: lines.length > 0 ? lines.join('\n') : null,
  };
}

export const json = (value: unknown): string => `${JSON.stringify(value)}\n`;
