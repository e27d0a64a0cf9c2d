import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  isBoardRun,
  modeOf,
  resolveService,
  modePreset,
  scenarioAsSaved,
  idsAbsentFromLayout,
  withoutAbsentTargets,
  settingsChangedByLayout,
} from '../engine/internal.ts';
import type { Micros, Run, Scenario } from '../engine/internal.ts';
import { unusedFieldWarnings } from '../formats/scenario/unused-fields.ts';
import { scenarioWarnings, withoutUnitHint } from '../formats/scenario/warnings.ts';
import type { ScenarioWarning } from '../formats/scenario/warnings.ts';
import type { CliWords } from './text/index.ts';
import { count, exactSeconds } from '../ui/text/format.ts';
import { fileWarningText, interventionWarningText } from '../ui/text/problems.ts';
import type { Findings } from './findings.ts';
import type { SimulateOptions } from './chosen-run.ts';
import type { LoadedRun, InputWarning } from './source.ts';
import { withPlainSpaces } from './usage.ts';

const MAX_LISTED_WARNINGS = 3;

export function collectInputWarnings(
  run: Run,
  scenario: Scenario,
  end: Micros,
  options: SimulateOptions,
  source: LoadedRun,
  words: CliWords,
): readonly InputWarning[] {
  const scenarioWarnings = scenarioWarningsIn(run);
  // A warning may be caused by the scenario file or by a command-line option, and only the first
  // kind gets a line number. `own` holds the paths of the warnings that appear without any options.
  const own = new Set(scenarioWarningsIn(source.run).map(({ path }) => path));
  const listed = scenarioWarnings.slice(0, MAX_LISTED_WARNINGS).map((warning) => {
    const written = source.lacksUnit(warning.path) ? warning : withoutUnitHint(warning);
    return {
      text: `${written.path}: ${withPlainSpaces(fileWarningText(words.problems, written))}`,
      location: own.has(warning.path) ? source.locationOf(run, warning.path) : '',
    };
  });
  const more = scenarioWarnings.length - listed.length;
  const others = [
    ...(more > 0 ? [words.warnings.more({ fieldCount: String(more) })] : []),
    ...modeIgnored(run, options, words),
    ...changedByLayout(run, scenario, words),
    ...leftOut(run, scenario, end, words),
    ...(options['print-scenario'] && run.seed !== 1
      ? [words.warnings.seedNotPrinted({ seed: String(run.seed) })]
      : []),
    ...sharesIgnored(scenario, words),
  ];
  return [...source.warnings, ...listed, ...others.map((text) => ({ text, location: '' }))];
}

const MAX_LISTED_INTERVENTIONS = 10;

/**
 * Returns warnings about the interventions (faults and other scheduled actions) that had no effect
 * or went wrong. A warning includes a line number if the intervention comes from a file's timeline.
 */
export function interventionWarningsOf(
  { interventionWarnings: all = [] }: Pick<Findings, 'interventionWarnings'>,
  { run, locationOf }: Pick<LoadedRun, 'run' | 'locationOf'>,
  { problems }: CliWords,
): readonly InputWarning[] {
  const written = all.length > 0 && scenarioAsSaved(run);
  if (!written || !written.ok) return [];
  const paths = written.value.timeline.flatMap(({ off }, i) => (off ? [] : `timeline.${i}`));
  const listed = all
    .filter(({ cause }, i) => i < MAX_LISTED_INTERVENTIONS || cause === 'quorum-lost')
    .map(({ atMs, entry = -1, ...warning }) => {
      const text = withPlainSpaces(
        interventionWarningText(problems, { ...warning, at: Math.round(atMs * 1000) }),
      );
      const path = paths[entry];
      return path
        ? { text: `${path}: ${text}`, location: locationOf(run, path) }
        : { text, location: '' };
    });
  const more = all.length - listed.length;
  return more > 0
    ? [...listed, { text: problems.moreWarnings({ warningCount: String(more) }), location: '' }]
    : listed;
}

function scenarioWarningsIn(run: Run): readonly ScenarioWarning[] {
  const written = scenarioAsSaved(run);
  const all = written.ok ? [...scenarioWarnings(written.value), ...unusedFieldWarnings(run)] : [];
  // For a whiteboard run, warn only about fields that the run's settings change. The app generates
  // the rest of a whiteboard's scenario, so the user is not responsible for it.
  const isSet = ({ path }: ScenarioWarning) =>
    run.settings.some((setting) => `${path}.`.startsWith(`${setting.path}.`));
  return isBoardRun(run) ? all.filter(isSet) : all;
}

const LEVELS = ['read', 'write', 'quorum', 'readRepair'] as const;

function modeIgnored(
  run: Run,
  { mode, set = [] }: SimulateOptions,
  { warnings }: CliWords,
): string[] {
  // Resolve the scenario without `--as-shipped`. The code below warns about consistency levels that
  // the scenario sets and that override those of `--mode`. The levels that `--as-shipped` adds
  // should not cause that warning.
  const ours = [...run.settings, { path: UPSTREAM_DEFAULTS_SETTING_PATH, value: false }];
  const written = scenarioAsSaved({ ...run, settings: ours });
  if (mode === undefined || !written.ok) return [];
  const scenario = written.value;
  const services = Object.entries(scenario.services).filter(([, { switchable }]) => switchable);
  if (services.length === 0) {
    return modeOf(scenario) === mode ? [] : [warnings.notSwitchable({ mode })];
  }
  if (modePreset(mode).numbers === 'none') return [];
  const byOption = new Set(set.map((text) => text.split('=')[0]));
  const explicitLevels = services.flatMap(([id, service]) => {
    const { hosts, initial } = service;
    const own = resolveService(id, service);
    const preset = resolveService(id, { mode, hosts, initial });
    return LEVELS.filter((level) => own[level] !== preset[level])
      .map((level) => [`services.${id}.${level}`, own[level]] as const)
      .filter(([path]) => !byOption.has(path));
  });
  if (explicitLevels.length === 0) return [];
  const overriddenFields = explicitLevels.map(([path, value]) => `${path}=${value}`).join(', ');
  return [warnings.ownLevels({ mode, overriddenFields })];
}

function changedByLayout(run: Run, scenario: Scenario, { warnings }: CliWords): string[] {
  const named = idsAbsentFromLayout(scenario, run).filter((id) =>
    run.interventions.some(
      (intervention) => withoutAbsentTargets(intervention, [id]) !== intervention,
    ),
  );
  return [
    ...settingsChangedByLayout(scenario, run).map(({ path, applied }) =>
      applied === null
        ? warnings.notOnLayout({ path })
        : warnings.lowered({ path, size: String(applied) }),
    ),
    ...named.map((host) => warnings.absentHost({ host })),
  ];
}

function leftOut(run: Run, scenario: Scenario, end: Micros, { warnings }: CliWords): string[] {
  const beyond = scenario.timeline.filter(({ at }) => at > scenario.duration);
  const late = [...beyond, ...run.interventions].filter(({ at }) => at > end);
  if (late.length === 0) return [];
  const lastInterventionSeconds = exactSeconds(Math.max(...late.map(({ at }) => at)));
  return [
    warnings.leftOut({
      interventionCount: String(late.length),
      runEndSeconds: exactSeconds(end),
      lastInterventionSeconds,
    }),
  ];
}

function sharesIgnored({ services }: Scenario, { findings }: CliWords): string[] {
  return Object.entries(services).flatMap(([id, { keys = {} }]) =>
    Object.entries(keys)
      .filter(([, { limit, join }]) => limit === 'share' && join !== 'merge')
      .map(([group]) => findings.shareIgnored({ path: `services.${id}.keys.${group}.limit` })),
  );
}

/**
 * Returns advice to change the gaps between requests, if a client abandoned a request because its
 * next one was due. A built-in scenario gets no advice, because users cannot edit it.
 */
export const abandonedRequestWarnings = (
  { abandoned }: Pick<Findings, 'abandoned'>,
  run: Run,
  { findings }: CliWords,
): string[] =>
  abandoned && typeof run.scenario !== 'string'
    ? [findings.abandonedCure({ requestCount: count(abandoned) })]
    : [];
