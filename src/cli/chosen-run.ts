import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  STRATEGY_SETTING_PATH,
  isBoardRun,
  migrateRun,
  resolveScenario,
  normalizeRunSpelling,
  withTimeSettingsInMicros,
  loadSandboxFor,
  systemOf,
  withProtocol,
  COMMON_READINGS,
  FAILOVER_READINGS,
} from '../engine/internal.ts';
import { boardEndTime, upgradeBoardRun } from '../whiteboard/model.ts';
import type { Micros, Run, Scenario, Readings } from '../engine/internal.ts';
import { isBareNumber } from '../formats/scenario/warnings.ts';
import type { CliWords } from './text/index.ts';
import type { SIMULATE_DEFINITION } from './definitions/simulate.ts';
import type { OptionValues } from './definitions/types.ts';
import { parseChoice, parseSetOption, parseUntilOption } from './options.ts';
import { loadRunArgument } from './source.ts';
import type { LoadedRun, InputWarning } from './source.ts';
import { UsageError, problemLine } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { collectInputWarnings } from './warnings.ts';
import { readProtocolSource } from './protocol-file.ts';

/** The options of `simulate`, some of which other commands share. */
export type SimulateOptions = OptionValues<typeof SIMULATE_DEFINITION.options>;

/** The run that the command line selects, with all options applied and validated. */
export interface ChosenRun {
  readonly run: Run;
  readonly scenario: Scenario;
  readonly endTime: Micros;
  readonly readings: Readings;
  readonly warnings: readonly InputWarning[];
  readonly locationOf: LoadedRun['locationOf'];
}

/**
 * Loads the run that `what` names (a built-in scenario, a file or a link), and applies the
 * command-line options to it. Throws a `UsageError` if the result is invalid.
 */
export async function loadChosenRun(
  what: string,
  options: SimulateOptions,
  words: CliWords,
): Promise<ChosenRun> {
  const { protocol: protocolPath, seed, strategy } = options;
  const typedSettings = (options.set ?? []).map((text) => parseSetOption(words, text));
  const chosenEnd = options.until === undefined ? null : parseUntilOption(words, options.until);
  const loaded = await loadRunArgument(what, words);
  const { settings } = migrateRun({ settings: typedSettings });
  const source: LoadedRun = {
    ...loaded,
    run: upgradeBoardRun(loaded.run),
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
      : withProtocol(source.run, await readProtocolSource(protocolPath, words));
  // Precedence of the consistency mode: `--mode`, then `--strategy`, then the loaded run's own mode.
  const requestedMode = options.mode ?? (strategy === undefined ? mode : undefined);
  const typed: Run = {
    ...given,
    ...(requestedMode !== undefined && { mode: requestedMode }),
    ...(seed !== undefined && { seed }),
    settings: [
      ...given.settings,
      ...(strategy === undefined ? [] : [{ path: STRATEGY_SETTING_PATH, value: strategy }]),
      ...(options['as-shipped'] ? [{ path: UPSTREAM_DEFAULTS_SETTING_PATH, value: true }] : []),
      ...settings,
    ],
  };
  const run = withTimeSettingsInMicros(
    resolveScenario(typed).ok ? typed : (normalizeRunSpelling(typed) as Run),
  );
  const scenario = resolveScenario(run);
  if (!scenario.ok) {
    const { problem } = scenario;
    throw new UsageError(`${source.locationOf(run, problem.path)}${problemLine(words, problem)}`);
  }
  await loadSandboxFor(run);
  // A saved run may have been played past the scenario's duration. In that case, simulate up to
  // `savedPlayhead`, the simulated time at which the run was saved.
  const savedEnd = Math.max(scenario.value.duration, source.savedPlayhead);
  const endTime = chosenEnd ?? (isBoardRun(run) ? boardEndTime(run) : savedEnd);
  const warnings = collectInputWarnings(run, scenario.value, endTime, options, source, words);
  const all = {
    ...COMMON_READINGS,
    ...(options.readings && FAILOVER_READINGS),
    ...systemOf(run.scenario)?.record.readings,
  };
  const known = Object.keys(all);
  const names =
    options.readings?.map((name) => parseChoice(words, '--readings', name, known)) ?? known;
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
export function toCommandResult(
  result: string | object,
  inputWarnings: readonly InputWarning[],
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
        : toJsonLine({ ...result, warnings: warnings.map(({ text }) => text) }),
    exitCode: 0,
    stderr: lines.length > 0 ? lines.join('\n') : null,
  };
}

export const toJsonLine = (value: unknown): string => `${JSON.stringify(value)}\n`;
