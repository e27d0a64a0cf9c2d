/**
 * The path of the run setting that selects a strategy (a named set of settings). It is not a field
 * of the scenario.
 */
export const STRATEGY_SETTING_PATH = 'strategy';
