/** Compares this app's default settings with those of the real databases that it models. */
import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  UPSTREAM_DEFAULTS,
  quorumAnalysisOf,
  settingsOverridingUpstreamDefaults,
  scenarioModelCard,
  resolveScenario,
  modePreset,
} from '../../engine/internal.ts';
import type {
  NamedUpstreamDefault,
  UpstreamDefaultId,
  Run,
  ServiceModelCard,
} from '../../engine/internal.ts';
import type { SettingChange } from '../state/state.ts';

/** A service's default configuration, either in this app or in the real database. */
export interface ServiceDefaults {
  readonly model: ServiceModelCard;
  /**
   * The quorum parameters N, R and W. The value is null for Raft, which has no consistency levels.
   */
  readonly quorums: { readonly n: number; readonly read: number; readonly write: number } | null;
}

/** One service's settings under this app's defaults and under the real database's defaults. */
export interface DefaultsComparison {
  readonly serviceId: string;
  /** The settings with this app's defaults. */
  readonly ours: ServiceDefaults;
  /** The settings with the real database's defaults. */
  readonly shipped: ServiceDefaults;
  /** The real database's options that apply to the service's mode. */
  readonly originals: readonly NamedUpstreamDefault[];
  /**
   * The options that the scenario sets explicitly. For these, neither this app's default nor the
   * real database's default applies.
   */
  readonly setByScenario: readonly UpstreamDefaultId[];
}

/** Returns the setting change that turns the real databases' defaults on or off. */
export const shippedDefaultsChange = (on: boolean): SettingChange => ({
  path: UPSTREAM_DEFAULTS_SETTING_PATH,
  value: on || null,
});

const withShipped = (run: Run, on: boolean): Run => ({
  ...run,
  settings: [...run.settings, { path: UPSTREAM_DEFAULTS_SETTING_PATH, value: on }],
});

function serviceDefaultsOf(run: Run, on: boolean): readonly ServiceDefaults[] {
  const resolved = resolveScenario(withShipped(run, on));
  if (!resolved.ok) return [];
  const scenario = resolved.value;
  return scenarioModelCard(scenario).services.map((model) => {
    if (modePreset(model.mode).numbers === 'none') return { model, quorums: null };
    const [key = ''] = Object.keys(scenario.services[model.id]?.initial ?? {});
    const { replicas, read, write } = quorumAnalysisOf(scenario, model.id, key);
    return { model, quorums: { n: replicas.length, read: read.need, write: write.need } };
  });
}

/**
 * Compares this app's default settings with the real systems' defaults, for each service. Returns
 * an empty list if the run is invalid.
 */
export function compareDefaults(run: Run): readonly DefaultsComparison[] {
  const shipped = serviceDefaultsOf(run, true);
  const own = settingsOverridingUpstreamDefaults(withShipped(run, true));
  return serviceDefaultsOf(run, false).flatMap((ours, i) => {
    const { id, mode } = ours.model;
    const theirs = shipped[i];
    if (!theirs) return [];
    const overridden = own.flatMap(({ service, original }) => (service === id ? [original] : []));
    const originals = UPSTREAM_DEFAULTS.filter(({ modes }) => modes.includes(mode));
    return {
      serviceId: id,
      ours,
      shipped: theirs,
      originals,
      setByScenario: [...new Set(overridden)],
    };
  });
}
