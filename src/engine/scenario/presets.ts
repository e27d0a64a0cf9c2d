/**
 * Resolves each service's mode to a protocol and consistency levels. This file is separate from the
 * scenario schema, so that the page can use it before the schema has loaded.
 */
import type { Micros } from '../model.ts';
import { MODE_PRESETS, ALL_MODES } from '../protocol/modes.ts';
import type { ConsistencySettings, ModePreset } from '../protocol/record.ts';
import { isSerialLevel } from '../validation/level.ts';
import type { Intervention, Mode, Run, Scenario, ServiceSettings } from './types.ts';

/** A service's settings, with those that it omits filled in from the preset of its mode. */
export interface ResolvedService extends ConsistencySettings {
  readonly id: string;
  readonly mode: Mode;
  readonly protocol: string;
  readonly hosts: readonly string[];
  readonly serviceMicros: number;
  readonly initial: Readonly<Record<string, number>>;
  readonly settings: ServiceSettings;
}

export type ModePresets = Readonly<Record<string, ModePreset>>;

export const modePreset = (mode: Mode): ModePreset => MODE_PRESETS[mode];

export const isBlockchainMode = (mode: Mode): boolean => MODE_PRESETS[mode].agreesBy === 'blocks';

export const runsUserCode = (mode: Mode): boolean => modePreset(mode).isUserCode === true;

export const modesOfProtocol = (protocol: string): readonly Mode[] =>
  ALL_MODES.filter((mode) => MODE_PRESETS[mode].protocol === protocol);

/**
 * Returns the settings that a service nests under the name of `protocol`, such as its `raft`
 * object.
 */
export function protocolSettingsOf(
  settings: ServiceSettings,
  protocol: string,
): { readonly bug?: string } {
  const own: unknown = settings[protocol as keyof ServiceSettings];
  return own ?? {};
}

/**
 * Fills in a service's settings from the preset of its mode. Fields that the service sets itself take precedence. If it
 * writes through Paxos (a SERIAL level), its quorum defaults to strict.
 */
export function resolveService(
  id: string,
  settings: ServiceSettings,
  presets: ModePresets = MODE_PRESETS,
): ResolvedService {
  const { mode, hosts, initial, serviceMicros = 0 } = settings;
  const preset = presets[mode]!;
  return {
    id,
    mode,
    protocol: preset.protocol,
    hosts,
    serviceMicros,
    initial,
    read: settings.read ?? preset.read,
    write: settings.write ?? preset.write,
    quorum: settings.quorum ?? (isSerialLevel(settings.write) ? 'strict' : preset.quorum),
    readRepair: settings.readRepair ?? preset.readRepair,
    settings,
  };
}

/** Resolves a service as if switched to `mode`. Leaving Tunable mode drops the custom read and write levels. */
export function resolveServiceInMode(
  id: string,
  settings: ServiceSettings,
  mode: Mode,
  presets: ModePresets = MODE_PRESETS,
): ResolvedService {
  const service = resolveService(id, { ...settings, mode }, presets);
  const isChosen = (candidate: Mode): boolean => presets[candidate]!.numbers === 'chosen';
  if (!isChosen(settings.mode) || isChosen(mode)) return service;
  const { read, write, quorum, readRepair } = presets[mode]!;
  return { ...service, read, write, quorum, readRepair };
}

/** Resolves all services in scenario order, which is also the order in which their replicas are numbered. */
export function resolveServices(scenario: Scenario, presets?: ModePresets): ResolvedService[] {
  return Object.entries(scenario.services).map(([id, settings]) =>
    resolveService(id, settings, presets),
  );
}

/**
 * Returns the mode to display, which is the mode of the first switchable service, or else of the
 * first service.
 */
export function modeOf(scenario: Scenario): Mode {
  const services = Object.values(scenario.services);
  return (services.find((service) => service.switchable) ?? services[0]!).mode;
}

/**
 * Returns a service's mode at time `now`. If several switches happen at the same time, the last in
 * the list wins.
 */
export function modeAt(
  { services, timeline }: Scenario,
  interventions: readonly Intervention[],
  service: string,
  now: Micros,
): Mode {
  let mode = services[service]!.mode;
  let since = 0;
  for (const intervention of [...timeline, ...interventions]) {
    if (intervention.kind !== 'switch' || intervention.service !== service) continue;
    if (intervention.at >= since && intervention.at <= now) {
      mode = intervention.mode;
      since = intervention.at;
    }
  }
  return mode;
}

/** The path of the run setting that applies the real systems' defaults (see as-shipped.ts). */
export const UPSTREAM_DEFAULTS_SETTING_PATH = 'asShipped';

/**
 * The path of the run setting that turns on hedged requests in every service. New playground runs
 * have this setting. It is not a scenario default, because that would change the results of
 * released runs.
 */
export const HEDGED_REQUESTS_SETTING_PATH = 'hedgedRequests';

export const usesUpstreamDefaults = ({ settings }: Pick<Run, 'settings'>): boolean =>
  settings.findLast(({ path }) => path === UPSTREAM_DEFAULTS_SETTING_PATH)?.value === true;
