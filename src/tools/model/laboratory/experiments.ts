import { DYNAMO_EXPERIMENTS } from './dynamo.ts';
import { ELECTION_EXPERIMENTS } from './elections.ts';
import type { Experiment } from './experiment.ts';
import {
  K_STALENESS_EXPERIMENT,
  PBS_DISK_EXPERIMENT,
  PBS_EXACT_EXPERIMENT,
  PBS_SSD_EXPERIMENT,
} from './pbs.ts';

export const EXPERIMENTS: readonly Experiment[] = [
  PBS_SSD_EXPERIMENT,
  PBS_DISK_EXPERIMENT,
  PBS_EXACT_EXPERIMENT,
  K_STALENESS_EXPERIMENT,
  ...ELECTION_EXPERIMENTS,
  ...DYNAMO_EXPERIMENTS,
];
