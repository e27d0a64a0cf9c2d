/** Path of the run setting that selects a strategy. It is not a field of the scenario. */
export const STRATEGY = 'strategy';
