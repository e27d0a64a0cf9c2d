/** The largest of the engines that `engine.ts` describes. It can simulate any run. */
import { createSimulation } from '../../engine/internal.ts';
import type { RunEngine } from './engine.ts';
import { measuredEngine } from './measured-engine.ts';

export const fullEngine: RunEngine = { ...measuredEngine, createSimulation };
