/**
 * Encodes and decodes share links. A link may name a built-in system, so importing this file also
 * registers those systems, and package.json lists it under `sideEffects`.
 */
import '../../entries/systems.ts';

export * from './codec.ts';
