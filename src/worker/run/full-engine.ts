/** Simulates and measures any run. See `engine.ts` for the three engines. */
import { createSimulation } from '../../engine/internal.ts';
import type { RunEngine } from './engine.ts';
import { measuredEngine } from './measured-engine.ts';

export const fullEngine: RunEngine = { ...measuredEngine, createSimulation };
