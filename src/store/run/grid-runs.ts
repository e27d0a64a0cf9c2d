import { MODES } from '../../engine/index.ts';
import type { Run, Scenario, Setting } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';

/**
 * Builds the run for one cell of a case study's results table (strategy x variant). Where possible it is `base` plus
 * settings, which keeps its link short and the controls accurate.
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
    // Record the base scenario, so that the next grid cell opened is built from it, not from this variant.
    const system = { variantOf: base.scenario };
    return { ...whole, scenario: { ...(whole.scenario as Scenario), system } };
  }
  // Drop the variant's settings for fields that the strategy sets: the strategy must win, but settings are applied
  // after it.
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
