import { createSimulation } from '../../../src/library.ts';
import type { Run } from '../../../src/library.ts';

export function hashOf(run: Run): string {
  const simulation = createSimulation(run);
  simulation.runUntil(simulation.scenario.duration);
  return `${simulation.events} events, ${simulation.traceHash()}`;
}
