/** Processor time to simulate a run under AP, with partitions of 20 s, and to count the outcomes. */
import {
  ENGINE_REVISION,
  SECOND,
  TRAFFIC_SETTING_PATH,
  countOutcomes,
  createSimulation,
} from '../../../src/engine/internal.ts';
import type { Run } from '../../../src/engine/internal.ts';
import type { Figures } from '../rows.ts';

const ISLAND = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];

const runWith = (traffic: string): Run => ({
  scenario: 'mumbai',
  mode: 'ap',
  seed: 7,
  settings: [{ path: TRAFFIC_SETTING_PATH, value: traffic }],
  interventions: [
    { kind: 'cut', at: 20 * SECOND, fibres: ISLAND },
    { kind: 'heal', at: 40 * SECOND, fibres: ISLAND },
    { kind: 'cut', at: 400 * SECOND, fibres: ISLAND },
    { kind: 'heal', at: 420 * SECOND, fibres: ISLAND },
  ],
  engineRevision: ENGINE_REVISION,
});

function processorMs(run: Run, seconds: number): number {
  const before = process.cpuUsage();
  const simulation = createSimulation(run);
  simulation.runUntil(seconds * SECOND);
  countOutcomes(simulation);
  return Math.round(process.cpuUsage(before).user / 1000);
}

const bestOf = (tries: number, run: Run, seconds: number): number =>
  Math.min(...Array.from({ length: tries }, () => processorMs(run, seconds)));

export function measure(): Figures {
  return { lightMs: bestOf(10, runWith('round'), 600), heavyMs: bestOf(2, runWith('heavy'), 60) };
}
