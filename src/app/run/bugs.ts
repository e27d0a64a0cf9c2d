/** Lists injectable bugs and builds the setting changes that enable or disable them. */
import { isTaughtBug, safeguardsToDisableForBug } from '../../engine/internal.ts';
import {
  INJECTABLE_BUGS,
  SWITCHABLE_MODES,
  STRATEGY_SETTING_PATH,
  modesOfProtocol,
  resolveScenario,
  modePreset,
  protocolSettingsOf,
  supportsSerialLevels,
  isSafeguardBug,
  isSerialLevel,
  safeguardsOf,
  serialLevelIn,
} from '../../engine/internal.ts';
import type {
  Bug,
  Mode,
  Run,
  Scenario,
  ServiceSettings,
  SafeguardState,
} from '../../engine/internal.ts';
import { enabledBugs } from './fault-status.ts';
import { mainServiceOf } from './main-service.ts';
import type { SettingChange } from '../state/state.ts';

export type InjectedBugName = Bug['name'];
export type BugProtocol = Bug['protocol'];

/** The bugs that can be injected into one protocol. */
export interface InjectedBugGroup {
  readonly protocol: BugProtocol;
  readonly modes: readonly Mode[];
  readonly names: readonly InjectedBugName[];
  /**
   * The enabled bug. The value is null if no bug is enabled, or if this group's protocol is not
   * running.
   */
  readonly enabledBug: InjectedBugName | null;
  /**
   * The mode to switch to so that this group's bugs take effect, or null if `protocol` is already
   * running.
   */
  readonly requiredMode: Mode | null;
}

const hasDatatype = ({ keys = {} }: Pick<ServiceSettings, 'keys'>, kind: Bug['kind']): boolean =>
  Object.values(keys).some((settings) => settings.kind === kind);

/**
 * Returns the services that an injected bug affects: all services that use the bug's data type
 * (`kind`), or the main service if `kind` is unset.
 */
function affectedServices(scenario: Scenario, { kind }: Pick<Bug, 'kind'>): readonly string[] {
  if (kind === undefined) return [mainServiceOf(scenario).id];
  return Object.entries(scenario.services).flatMap(([id, settings]) =>
    hasDatatype(settings, kind) ? [id] : [],
  );
}

const isOfPaxos = ({ profile }: Bug): boolean => isSerialLevel(profile.service.write);

/** True if the main service runs Paxos, or can be switched to it. */
function offersPaxos(scenario: Scenario): boolean {
  const { settings } = mainServiceOf(scenario);
  return (
    serialLevelIn(settings) !== null ||
    (settings.switchable === true && supportsSerialLevels(settings))
  );
}

const ofProtocol = (protocol: BugProtocol, scenario: Scenario): readonly Bug[] =>
  INJECTABLE_BUGS.filter(
    (bug) =>
      bug.protocol === protocol &&
      !isSafeguardBug(bug.name) &&
      affectedServices(scenario, bug).length > 0 &&
      (!isOfPaxos(bug) || offersPaxos(scenario)),
  );

/**
 * Returns the mode and settings needed to turn on Paxos for the injected bug `name`. Returns null
 * if the bug is not a Paxos bug, or if Paxos is already on for reads and writes.
 */
export function paxosSetupFor(
  run: Run,
  name: InjectedBugName | null,
): { readonly mode: Mode; readonly changes: readonly SettingChange[] } | null {
  const bug = INJECTABLE_BUGS.find((candidate) => candidate.name === name);
  const resolved = resolveScenario(run);
  if (!bug || !isOfPaxos(bug) || !resolved.ok) return null;
  const { id, settings } = mainServiceOf(resolved.value);
  if (serialLevelIn(settings) !== null && isSerialLevel(settings.read)) return null;
  const changes = Object.entries(bug.profile.service).map(([field, value]) => ({
    path: `services.${id}.${field}`,
    value,
  }));
  return { mode: bug.profile.modes[0]!, changes };
}

/**
 * Returns the safeguards that may hide the bug `name`. These are on in `scenario`, but off in the
 * runs that are known to expose the bug.
 */
export function safeguardsHidingBug(name: InjectedBugName, scenario: Scenario): SafeguardState[] {
  const {
    raft,
    dynamo,
    service: { readRepair },
  } = INJECTABLE_BUGS.find((bug) => bug.name === name)!.profile;
  const { id: service, settings } = mainServiceOf(scenario);
  const exposing = { ...settings, raft, dynamo, ...(readRepair && { readRepair }) };
  const exposingSafeguards = safeguardsOf({ services: { [service]: exposing } }, { service });
  const off = isTaughtBug(name)
    ? safeguardsToDisableForBug(name)
    : exposingSafeguards.flatMap(({ id, isOn }) => (isOn ? [] : id));
  return safeguardsOf(scenario, { service }).filter(({ id, isOn }) => isOn && off.includes(id));
}

const path = (service: string, protocol: BugProtocol): string =>
  `services.${service}.${protocol}.bug`;

/**
 * Groups the injectable bugs by protocol, starting with the protocol in use. Other protocols are listed only if the
 * mode can be switched.
 */
export function injectedBugGroups(run: Run): readonly InjectedBugGroup[] {
  const resolved = resolveScenario(run);
  if (!resolved.ok) return [];
  const { services } = resolved.value;
  const { settings } = mainServiceOf(resolved.value);
  const inUse = modePreset(settings.mode).protocol;
  const all = new Set([inUse, ...INJECTABLE_BUGS.map(({ protocol }) => protocol)]);
  return [...all].flatMap((protocol): InjectedBugGroup[] => {
    const bugs = ofProtocol(protocol, resolved.value);
    const group = {
      protocol,
      modes: modesOfProtocol(protocol),
      names: bugs.map(({ name }) => name),
    };
    if (protocol === inUse) {
      const bugNames = Object.values(services).map(
        (candidate) => protocolSettingsOf(candidate, protocol).bug,
      );
      const enabledBug = (bugNames.find((bug) => bug !== undefined) ??
        null) as InjectedBugName | null;
      return [{ ...group, enabledBug, requiredMode: null }];
    }
    // These bugs are in a protocol that the run is not using, so offer to switch to a mode in which they take effect.
    const mode = bugs[0]?.profile.modes[0] ?? null;
    return settings.switchable === true && mode && SWITCHABLE_MODES.includes(mode)
      ? [{ ...group, enabledBug: null, requiredMode: mode }]
      : [];
  });
}

/**
 * Returns the setting changes that enable the bug `name` and disable the protocol's other bugs. If
 * `name` is null, the changes disable all of the protocol's bugs.
 */
export function changesToEnableBug(
  run: Run,
  protocol: BugProtocol,
  name: InjectedBugName | null,
): SettingChange[] {
  const resolved = resolveScenario(run);
  if (!resolved.ok) return [];
  const bug = INJECTABLE_BUGS.find((candidate) => candidate.name === name);
  const others = changesToDisableBugs(run).filter((change) =>
    change.path.endsWith(`.${protocol}.bug`),
  );
  if (!bug) return others;
  const made = affectedServices(resolved.value, bug).map((id) => ({
    path: path(id, protocol),
    value: name,
  }));
  const isMade = (other: SettingChange): boolean =>
    made.some((change) => change.path === other.path);
  return [...others.filter((other) => !isMade(other)), ...made];
}

export function changesToDisableBugs(run: Run): SettingChange[] {
  const resolved = resolveScenario(run);
  if (!resolved.ok || enabledBugs(resolved.value).length === 0) return [];
  const protocols = new Set(INJECTABLE_BUGS.map(({ protocol }) => protocol));
  const removals = Object.entries(resolved.value.services).flatMap(([id, settings]) =>
    [...protocols]
      .filter((protocol) => protocolSettingsOf(settings, protocol).bug !== undefined)
      .map((protocol) => ({ path: path(id, protocol), value: null })),
  );
  return [...replacementOfStrategy(run, resolved.value, removals), ...removals];
}

/**
 * Call when disabling bugs. A run can select a strategy, which is a named group of settings, and a
 * bug that the strategy enables would stay on. If so, returns changes that deselect the strategy
 * and apply its remaining settings individually.
 */
function replacementOfStrategy(
  run: Run,
  { strategies = {} }: Scenario,
  removals: readonly SettingChange[],
): SettingChange[] {
  const name = String(
    run.settings.findLast((setting) => setting.path === STRATEGY_SETTING_PATH)?.value,
  );
  const ofStrategy = Object.hasOwn(strategies, name) ? strategies[name]! : [];
  const isAmong = (others: readonly SettingChange[], setting: SettingChange): boolean =>
    others.some((other) => other.path === setting.path);
  if (!ofStrategy.some((setting) => isAmong(removals, setting))) return [];
  const remaining = ofStrategy.filter(
    (setting) => !isAmong([...removals, ...run.settings], setting),
  );
  return [{ path: STRATEGY_SETTING_PATH, value: null }, ...remaining];
}
