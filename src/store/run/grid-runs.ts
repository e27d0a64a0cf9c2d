import { MODES } from '../../engine/index.ts';
import type { Run, Scenario, Setting } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';

/**
 * Builds the run for one strategy and variant of a case study. Prefers adding settings to `base` over a custom
 * scenario, to keep the link short.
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
    // Store the base scenario, so that the next variant opened is derived from it and not from this one.
    const system = { variantOf: base.scenario };
    return { ...whole, scenario: { ...(whole.scenario as Scenario), system } };
  }
  // Settings are applied after the strategy, so drop those of the variant that would override it.
  const overridden = new Set(strategies[strategy]!.map(({ path }) => path));
  const own = (settings as readonly Setting[]).filter(({ path }) => !overridden.has(path));
  // Express the mode as the run's `mode`, because a setting would override the mode toggle.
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
