import { runOfSystem } from '../../../src/engine/systems/runs.ts';
import { TRAINS_SYSTEM } from '../../../src/course/content/systems/trains/index.ts';

/** The trains' boards under a strategy, with a partition from 20 s to 40 s. */
export const partitionedTrains = (strategy: string, seed = 7) =>
  runOfSystem(TRAINS_SYSTEM, { variant: 'cut', strategy }, seed);
