/** Builds and validates a run's scenario: applies the run's strategy, then its mode, then its settings. */
import { validationSuccess, validationFailure } from '../validation/problem.ts';
import type { Parsed } from '../validation/problem.ts';
import { parseMicros } from '../validation/time-text.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import type { ProtocolSettings } from '../protocol/index.ts';
import { withUpstreamDefaults, overriddenUpstreamDefaults } from '../scenario/as-shipped.ts';
import type { OverriddenUpstreamDefault } from '../scenario/as-shipped.ts';
import { assignAtPath, valueAtPath } from '../scenario/assign.ts';
import { CONFLICTS_SETTING_PATH, applyConflictRule } from '../scenario/conflict-rule.ts';
import { expandCrowd } from '../scenario/crowd.ts';
import { expandPayees } from '../scenario/payees.ts';
import { builtIn } from './built-in.ts';
import { applyMode, applyTrafficLevel, withMode } from '../simulation/plain.ts';
import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  HEDGED_REQUESTS_SETTING_PATH,
  usesUpstreamDefaults,
  modePreset,
} from '../scenario/presets.ts';
import { checkRunReferences } from '../scenario/references/check.ts';
import { parseScenarioIgnoringStrategies } from '../scenario/schema.ts';
import { dropMovesToOtherServices, settingsOfStrategy } from '../scenario/strategies.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import { TRAFFIC_SETTING_PATH, isTrafficLevel, trafficLevelOf } from '../scenario/traffic.ts';
import type { Run, Scenario, Setting, ServiceSettings } from '../scenario/types.ts';
import {
  PROTOCOL_SETTING_PATH,
  applyCustomProtocol,
  protocolSourceOf,
} from '../scenario/custom-protocol.ts';
import { applyLayout } from '../scenario/layout/apply.ts';
import { isDefaultLayout, replicaLayoutOf } from '../scenario/layout/counts.ts';
import {
  FIRST_LEADER_SETTING_PATH,
  REPLICAS_SETTING_PATH,
  replicasSettingOf,
} from '../scenario/layout/maps.ts';
import { settingValuesForLayout } from '../scenario/layout/settings.ts';
import { applyHedgedRequests } from '../scenario/hedged-requests.ts';
import { applyFirstLeader } from '../scenario/first-leader.ts';

/**
 * Returns the validated scenario, ready to run. Applies the settings, generates the background clients and removes
 * disabled timeline entries.
 */
export function resolveScenario(run: Run): Parsed<Scenario> {
  const scenario = scenarioAsSaved(run);
  if (!scenario.ok) return scenario;
  const timeline = scenario.value.timeline.filter(({ off }) => !off);
  const services = Object.fromEntries(
    Object.entries(scenario.value.services).map(([id, service]) => [id, withModeSettings(service)]),
  );
  const expanded = expandPayees(expandCrowd({ ...scenario.value, services, timeline }));
  return checkRunReferences(run, expanded) ?? validationSuccess(expanded);
}

/**
 * Copies the preset settings of the service's mode into the service's own settings. This is needed
 * because captions, and the code that decides which guarantees hold, read only the service's own
 * settings. The copied settings are not written to a saved file.
 */
function withModeSettings(service: ServiceSettings): ServiceSettings {
  const { protocol, settings } = modePreset(service.mode);
  const own = service[protocol as keyof ProtocolSettings];
  return settings ? { ...service, [protocol]: { ...settings, ...own } } : service;
}

/**
 * Returns the run's scenario as it would be saved to a file: with its disabled timeline entries,
 * and without generated background clients.
 */
export function scenarioAsSaved(run: Run): Parsed<Scenario> {
  const explicit = scenarioWithSettings(run, usesUpstreamDefaults(run));
  return explicit.ok && usesUpstreamDefaults(run)
    ? parseScenarioIgnoringStrategies(withUpstreamDefaults(explicit.value))
    : explicit;
}

/**
 * Lists the run's explicit settings that override upstream defaults. These are the defaults of real
 * databases, which the `asShipped` option applies.
 */
export function settingsOverridingUpstreamDefaults(run: Run): readonly OverriddenUpstreamDefault[] {
  const explicit = scenarioWithSettings(run, true);
  return explicit.ok ? overriddenUpstreamDefaults(explicit.value) : [];
}

/**
 * Builds the run's scenario by applying its strategy, its mode and its settings. If `bare` is true, a built-in
 * scenario's protocol options are removed first.
 */
function scenarioWithSettings(run: Run, bare: boolean): Parsed<Scenario> {
  const base = baseOf(run);
  if (!base.ok) return base;
  const strategy = settingsOfStrategy(base.value, run);
  if (!strategy.ok) return strategy;
  const draft = withMode(base.value, undefined);
  if (bare && typeof run.scenario === 'string') {
    for (const service of Object.values(draft.services)) {
      for (const name of Object.keys(PROTOCOLS)) delete service[name as keyof ProtocolSettings];
    }
  }
  const failure =
    applyReplicas(draft, run) ?? applyTraffic(draft, run) ?? applyFirstLeader(draft, run);
  if (failure) return failure;
  applyHedgedRequests(draft, run);
  const values = settingValuesForLayout(draft, run);
  for (const { path, value } of strategy.value) {
    const problem = assignAtPath(draft, path, value);
    if (problem) return problem;
  }
  applyCustomProtocol(draft, protocolSourceOf(run));
  applyMode(draft, run.mode);
  for (const [at, value] of values.entries()) {
    const { path } = run.settings[at]!;
    if (
      value === null ||
      [
        STRATEGY_SETTING_PATH,
        TRAFFIC_SETTING_PATH,
        CONFLICTS_SETTING_PATH,
        PROTOCOL_SETTING_PATH,
        REPLICAS_SETTING_PATH,
        FIRST_LEADER_SETTING_PATH,
      ].includes(path)
    )
      continue;
    const problem =
      path === UPSTREAM_DEFAULTS_SETTING_PATH || path === HEDGED_REQUESTS_SETTING_PATH
        ? notYesOrNo(path, value)
        : assignAtPath(draft, path, value);
    if (problem) return problem;
  }
  dropMovesToOtherServices(base.value, draft);
  return applyConflictRule(draft, run) ?? parseScenarioIgnoringStrategies(draft);
}

function applyReplicas(draft: Scenario, run: Run): ReturnType<typeof validationFailure> | null {
  if (replicasSettingOf(run) === undefined) return null;
  const layout = replicaLayoutOf(run);
  if (!layout.ok) return layout;
  if (!isDefaultLayout(layout.value)) applyLayout(draft, layout.value);
  return null;
}

/**
 * Applies the run's level of traffic to `draft`, if the run sets one. The scenario must have a
 * `crowd` (its background clients), which supplies the defaults.
 */
function applyTraffic(draft: Scenario, run: Run): ReturnType<typeof validationFailure> | null {
  const level = trafficLevelOf(run);
  if (level === undefined) return null;
  if (!isTrafficLevel(level)) {
    const received = JSON.stringify(level);
    return validationFailure('wrong-type', TRAFFIC_SETTING_PATH, {
      expected: '("relatives" | "light" | "round" | "heavy")',
      received,
    });
  }
  if (!draft.crowd) return validationFailure('missing', 'crowd');
  applyTrafficLevel(draft, level);
  return null;
}

const notYesOrNo = (path: string, value: unknown): ReturnType<typeof validationFailure> | null =>
  typeof value === 'boolean'
    ? null
    : validationFailure('wrong-type', path, {
        expected: 'boolean',
        received: JSON.stringify(value),
      });
/** Converts time settings such as "250 ms" to microseconds. */
export function withTimeSettingsInMicros(run: Run): Run {
  const asMicros = ({ value }: Setting) => (typeof value === 'string' ? parseMicros(value) : null);
  if (run.settings.every((setting) => asMicros(setting) === null)) return run;
  const written = scenarioAsSaved(run);
  if (!written.ok) return run;
  const settings = run.settings.map((setting) => {
    const micros = asMicros(setting);
    const isTime = micros !== null && typeof valueAtPath(written.value, setting.path) === 'number';
    return isTime ? { ...setting, value: micros } : setting;
  });
  return { ...run, settings };
}

/**
 * Returns the index of the entry in `run.settings` that makes the scenario invalid, or null if the
 * scenario is valid.
 */
export function indexOfInvalidSetting(run: Run): number | null {
  const fits = (count: number): boolean =>
    scenarioAsSaved({ ...run, settings: run.settings.slice(0, count) }).ok;
  if (fits(run.settings.length)) return null;
  return run.settings.map((_, position) => position).findLast(fits) ?? null;
}

function baseOf(run: Run): Parsed<Scenario> {
  if (typeof run.scenario !== 'string') {
    const { system: _, ...scenario } = run.scenario;
    return validationSuccess(scenario);
  }
  const scenario = builtIn(run.scenario);
  if (scenario !== undefined) return validationSuccess(scenario);
  return validationFailure('unknown-reference', 'scenario', { what: 'scenario', id: run.scenario });
}
