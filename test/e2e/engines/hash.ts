import { createSimulation } from '../../../src/engine/index.ts';
import type { Run } from '../../../src/engine/index.ts';

export function hashOf(run: Run): string {
  const simulation = createSimulation(run);
  simulation.runUntil(simulation.scenario.duration);
  return `${simulation.events} events, ${simulation.traceHash()}`;
}
