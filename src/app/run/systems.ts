/** Names of the built-in scenarios. Share links refer to them by index, so the order matters. */
import { BUILT_IN } from '../../entries/systems.ts';

export const BUILT_IN_SCENARIO_NAMES: readonly string[] = BUILT_IN.map(({ name }) => name);

/** The names of the playground scenarios that have a scripted partition and heal. */
export const SCRIPTED_SCENARIO_NAMES: readonly string[] = ['mumbai-island-cut', 'india-dc-cut'];
