/**
 * Applies a change of mode or settings to a run.
 *
 * Tunable mode's quorum options are stored in the run's settings, so that share links include them.
 * In other modes, the options are remembered in `savedTunableSettings` but not applied.
 */
import { isSameRun, resolveScenario } from '../../engine/internal.ts';
import type { Mode, Parsed, Run, Scenario } from '../../engine/internal.ts';
import { enabledBugs } from './fault-status.ts';
import { withFocus } from './focus.ts';
import { isTunableMode, mainServiceOf, withoutModeSwitches } from './main-service.ts';
import type { SettingChange, RunWithSavedSettings } from '../state/state.ts';

type Settings = Run['settings'];

/** Fields that a mode's preset controls, as paths relative to the service. */
export const MODE_PRESET_FIELDS = [
  'read',
  'write',
  'quorum',
  'readRepair',
  'dynamo.hintedHandoff',
  'dynamo.antiEntropyInterval',
  'dynamo.timestampSource',
] as const;
export type ModePresetField = (typeof MODE_PRESET_FIELDS)[number];

/** The replication factor settings, overall and per region. Unlike `MODE_PRESET_FIELDS`, they survive a mode change. */
export const REPLICA_COUNT_FIELDS = ['dynamo.n', 'dynamo.perRegion'] as const;
export type ReplicaCountField = (typeof REPLICA_COUNT_FIELDS)[number];

/** Returns the path of the run setting for `field` of `service`. */
export const serviceFieldPath = (
  service: string,
  field: ModePresetField | ReplicaCountField,
): string => `services.${service}.${field}`;

function split(settings: Settings, service: string): { modeSettings: Settings; rest: Settings } {
  const paths = new Set(MODE_PRESET_FIELDS.map((field) => serviceFieldPath(service, field)));
  return {
    modeSettings: settings.filter(({ path }) => paths.has(path)),
    rest: settings.filter(({ path }) => !paths.has(path)),
  };
}

/** Applies `changes` to the settings. Each changed setting moves to the end, as later settings override earlier ones. */
function applyChanges(settings: Settings, changes: readonly SettingChange[]): Settings {
  const paths = new Set(changes.map(({ path }) => path));
  return [
    ...settings.filter(({ path }) => !paths.has(path)),
    ...changes.flatMap(({ path, value }) => (value === null ? [] : [{ path, value }])),
  ];
}

const BUG_PATH = /^services\.([^.]+)\.(raft|dynamo)\.bug$/;

/**
 * If `changes` turn off an injected bug, also removes that bug from the scenario. A custom scenario
 * can enable a bug in its own `bug` field, so clearing the run's setting is not enough.
 */
function withoutBugs(
  scenario: Run['scenario'],
  changes: readonly SettingChange[],
): Run['scenario'] {
  const ended = changes.flatMap(({ path, value }) => (value === null && BUG_PATH.exec(path)) || []);
  if (typeof scenario === 'string' || ended.length === 0) return scenario;
  const fixed = structuredClone(scenario);
  for (const service of Object.values(fixed.services)) {
    delete service.raft?.bug;
    delete service.dynamo?.bug;
  }
  return fixed;
}

/** Matches the setting path of a guard: a circuit breaker, a capacity limit or a rate limit. */
const GUARD = /^services\.([^.]+)\.raft\.(breaker|capacity|limits)(?:\.(.+))?$/;

/**
 * Applies those `changes` that turn off a circuit breaker, a capacity limit or a rate limit in a
 * custom scenario. These fields have no "off" value, so they are deleted from the scenario.
 */
function withoutGuards(
  scenario: Run['scenario'],
  changes: readonly SettingChange[],
): Run['scenario'] {
  if (typeof scenario === 'string') return scenario;
  return changes.reduce((before, { path, value }) => {
    const [, id = '', field, bank = ''] = (value === null && GUARD.exec(path)) || [];
    if (before.services[id]?.raft?.[field as 'breaker'] === undefined) return before;
    const next = structuredClone(before);
    const raft = next.services[id]!.raft!;
    if (field === 'limits') delete raft.limits![bank];
    else delete raft[field as 'breaker' | 'capacity'];
    return next;
  }, scenario);
}

/**
 * Compares the injected bugs of two runs. Returns null if they are the same. Otherwise returns
 * 'mistake' if `after` has a bug, and 'putRight' if it has none.
 */
export function bugChangeBetween(before: Run, after: Run): 'mistake' | 'putRight' | null {
  const bugs = ({ settings, scenario }: Run): readonly unknown[] => [
    ...settings.filter(({ path }) => BUG_PATH.test(path)).map(({ value }) => value),
    ...(typeof scenario === 'string' ? [] : enabledBugs(scenario)),
  ];
  const now = bugs(after);
  if (now.join(' ') === bugs(before).join(' ')) return null;
  return now.length === 0 ? 'putRight' : 'mistake';
}

/** The cache holds the run on screen in each of its three modes, and one more. */
const MAX_RECENT = 4;

let recent: readonly { readonly run: Run; readonly resolved: Parsed<Scenario> }[] = [];

/**
 * Resolves a run's scenario, or reuses the result for an equal run. A change of mode needs the run
 * in every mode before the toggle can be painted, and resolving each takes milliseconds.
 */
export function resolveRecentScenario(run: Run): Parsed<Scenario> {
  const known = recent.find((entry) => isSameRun(entry.run, run));
  if (known) return known.resolved;
  const resolved = resolveScenario(run);
  if (resolved.ok) recent = [...recent, { run, resolved }].slice(-MAX_RECENT);
  return resolved;
}

/**
 * Returns the run switched to `mode`. On leaving Tunable mode, moves the user's quorum settings to `savedTunableSettings`, so that
 * they do not override the new mode's own quorums.
 */
export function switchRunMode(
  before: Run,
  mode: Mode,
  savedTunableSettings: Settings,
  shown?: Scenario['shown'],
): RunWithSavedSettings {
  const run = withoutModeSwitches(before);
  const resolved = resolveRecentScenario(run);
  if (!resolved.ok) return { run: { ...run, mode }, savedTunableSettings };
  const { id, settings } = mainServiceOf(withFocus(resolved.value, shown));
  const { modeSettings, rest } = split(run.settings, id);
  // If there are several services, each has its own mode, so switch only the displayed one.
  if (Object.keys(resolved.value.services).length > 1) {
    const path = `services.${id}.mode`;
    return {
      run: { ...run, settings: applyChanges(run.settings, [{ path, value: mode }]) },
      savedTunableSettings,
    };
  }
  if (isTunableMode(settings.mode) && !isTunableMode(mode) && settings.switchable === true) {
    return { run: { ...run, mode, settings: rest }, savedTunableSettings: modeSettings };
  }
  if (!isTunableMode(mode) || modeSettings.length > 0)
    return { run: { ...run, mode }, savedTunableSettings };
  return {
    run: { ...run, mode, settings: [...rest, ...savedTunableSettings] },
    savedTunableSettings: [],
  };
}

/**
 * Returns the run with `changes` applied to its settings. If `mode` is given, first switches the
 * run to that mode.
 */
export function applySettingChanges(
  { run, savedTunableSettings }: RunWithSavedSettings,
  changes: readonly SettingChange[],
  mode?: Mode,
  shown?: Scenario['shown'],
): RunWithSavedSettings {
  const base =
    mode === undefined
      ? { run, savedTunableSettings }
      : switchRunMode(run, mode, savedTunableSettings, shown);
  const settings = applyChanges(base.run.settings, changes);
  const scenario = withoutGuards(withoutBugs(base.run.scenario, changes), changes);
  return {
    run: { ...base.run, scenario, settings },
    savedTunableSettings: base.savedTunableSettings,
  };
}
