import { MODES } from '../../engine/index.ts';
import type { Run, Scenario, Setting } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';

/**
 * Builds the run for one strategy and variant of a case study. Where possible it only adds settings to `base`, because
 * a modified scenario would have to be stored whole in the share link.
 */
export function gridRun(
  record: SystemRecord,
  base: Pick<Run, 'scenario' | 'seed'>,
  strategy: string,
  variant: string,
): Run {
  const { strategies = {}, services } = record.scenario;
  const whole = runOf(record, { strategy, variant }, base.seed);
  const { settings = [], only, timeline } = record.variants[variant]!;
  if (only || timeline || record.freePlay) {
    // Record the base scenario, so that later variants are derived from the base and not from this variant.
    const system = { variantOf: base.scenario };
    return { ...whole, scenario: { ...(whole.scenario as Scenario), system } };
  }
  // The strategy must take precedence over the variant, so drop the variant's settings that would override it.
  const overridden = new Set(strategies[strategy]!.map(({ path }) => path));
  const own = (settings as readonly Setting[]).filter(({ path }) => !overridden.has(path));
  // If the variant sets the service's mode, use the run's `mode` field instead. Left as a setting, it would override
  // the mode that the user selects.
  const [id = '', ...others] = Object.keys(services);
  const isSwitchable = others.length === 0 && services[id]!.switchable === true;
  const ofMode = own.find(({ path }) => isSwitchable && path === `services.${id}.mode`);
  const mode = MODES.find((each) => each === ofMode?.value);
  return {
    ...whole,
    scenario: base.scenario,
    ...(mode && { mode }),
    settings: [...whole.settings, ...own.filter((one) => one !== ofMode)],
  };
}
