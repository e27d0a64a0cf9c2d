/** Importing this file registers the built-in systems with the engine. package.json lists it under `sideEffects`. */
import '../course/content/systems/index.ts';
import { ensureScenariosRegistered } from '../engine/internal.ts';

/**
 * The built-in scenarios of the playground and of the systems. Share links refer to a scenario by
 * its index, so the order must not change.
 */
export const BUILT_IN = ensureScenariosRegistered();
