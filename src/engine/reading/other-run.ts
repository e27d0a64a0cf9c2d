import type { Simulation } from '../simulation/simulation.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import type { Run } from '../scenario/types.ts';
import type { RerunOptions } from './types.ts';

/** Returns a copy of the run that uses the given consistency `mode` or named group of settings (`strategy`). */
export function runWithModeOrStrategy(
  { strategy, mode }: RerunOptions,
  { run, scenario }: Pick<Simulation, 'run' | 'scenario'>,
): Run {
  const { mode: _, ...rest } = run;
  if (strategy === undefined) return { ...rest, ...(mode && { mode }) };
  const { strategies = {} } = scenario;
  const own = Object.hasOwn(strategies, strategy) ? strategies[strategy]! : [];
  const paths = new Set([STRATEGY_SETTING_PATH, ...own.map(({ path }) => path)]);
  const settings = run.settings.filter(({ path }) => !paths.has(path));
  return {
    ...rest,
    settings: [...settings, { path: STRATEGY_SETTING_PATH, value: strategy }],
    ...(mode && { mode }),
  };
}
