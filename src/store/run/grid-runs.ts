/** The run behind a cell of a system's grid. */
import { MODES } from '../../engine/index.ts';
import type { Run, Setting } from '../../engine/index.ts';
import { runOf } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';

/**
 * `base` is a run of the system. Where it can be, the variant is said as settings of that run's scenario, so that
 * the link is short and the page's controls find their options. A name that is no strategy, or no variant, stands
 * for the scenario as it is.
 */
export function gridRun(record: SystemRecord, base: Pick<Run, 'scenario' | 'seed'>, row: string, column: string): Run {
  const { strategies = {}, services } = record.scenario;
  const setup = {
    ...(Object.hasOwn(strategies, row) && { strategy: row }),
    ...(Object.hasOwn(record.variants, column) && { variant: column }),
  };
  const whole = runOf(record, setup, base.seed);
  const { settings = [], only, timeline } = setup.variant ? record.variants[column]! : {};
  if (only || timeline || record.freePlay) return whole;
  // A variant comes before the strategy, and a run's settings after it.
  const overridden = new Set((setup.strategy ? strategies[row]! : []).map(({ path }) => path));
  const own = (settings as readonly Setting[]).filter(({ path }) => !overridden.has(path));
  // A mode that is a setting would override the mode row.
  const [[id, service], other] = Object.entries(services) as [[string, { switchable?: boolean }], unknown];
  const ofMode = !other && service.switchable && own.find(({ path }) => path === `services.${id}.mode`);
  const mode = ofMode && MODES.find((each) => each === ofMode.value);
  return {
    ...whole,
    scenario: typeof base.scenario === 'string' ? base.scenario : record.scenario,
    ...(mode && { mode }),
    settings: [...whole.settings, ...own.filter((one) => one !== ofMode)],
  };
}
