import { SWITCHABLE_MODES } from '../protocol/modes.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import type { Run, Scenario, Setting } from '../scenario/types.ts';
import { runOfSystem } from './runs.ts';
import type { DemoAction, Demo } from './story.ts';
import type { SystemSetup, SystemRecord } from './system.ts';

/**
 * Builds the run that the app plays for a system's strategy and variant. Where possible, the run
 * reuses `base.scenario` and only adds settings, so that its share link stays short.
 */
export function playableRun(
  record: SystemRecord,
  base: Pick<Run, 'scenario' | 'seed'>,
  setup: SystemSetup,
): Run {
  const { strategies = {}, services } = record.scenario;
  const { strategy, variant } = setup;
  const whole = runOfSystem(record, setup, base.seed);
  if (variant === undefined) return { ...whole, scenario: base.scenario };
  const { settings = [], only, timeline } = record.variants[variant]!;
  if (only || timeline || record.freePlay) {
    // Record the scenario that this variant was built from. If the user then chooses another
    // variant, it is built from the same original.
    const system = { variantOf: base.scenario };
    return { ...whole, scenario: { ...(whole.scenario as Scenario), system } };
  }
  // If the variant and the selected strategy set the same field, use the strategy's value.
  const overridden = new Set(strategies[strategy ?? '']?.map(({ path }) => path));
  const own = (settings as readonly Setting[]).filter(({ path }) => !overridden.has(path));
  // If the variant's settings include the service's mode, move it to the run's `mode` field.
  // Settings take precedence over that field, so the setting would override a mode that the user
  // picks later.
  const [id = '', ...others] = Object.keys(services);
  const isSwitchable = others.length === 0 && services[id]!.switchable === true;
  const ofMode = own.find(({ path }) => isSwitchable && path === `services.${id}.mode`);
  const mode = SWITCHABLE_MODES.find((candidate) => candidate === ofMode?.value);
  return {
    ...whole,
    scenario: base.scenario,
    ...(mode && { mode }),
    settings: [...whole.settings, ...own.filter((setting) => setting !== ofMode)],
  };
}

/**
 * Returns the run after a demo's action has changed its mode, strategy or settings. Other actions
 * leave the run unchanged.
 */
export function applyDemoActionToRun(
  { scenario }: SystemRecord,
  demo: Demo,
  run: Run,
  action: DemoAction,
): Run {
  const changed = (changes: readonly Setting[]): Run => ({
    ...run,
    settings: [
      ...run.settings.filter(({ path }) => changes.every((change) => change.path !== path)),
      ...changes,
    ],
  });
  if (action.kind === 'strategy')
    return changed([{ path: STRATEGY_SETTING_PATH, value: action.name }]);
  if (action.kind === 'settings') return changed(action.settings);
  if (action.kind !== 'mode') return run;
  const [first, ...others] = Object.keys(scenario.services);
  const service = (demo.view ?? scenario.shown)?.service ?? first;
  return others.length === 0
    ? { ...run, mode: action.mode }
    : changed([{ path: `services.${service}.mode`, value: action.mode }]);
}
