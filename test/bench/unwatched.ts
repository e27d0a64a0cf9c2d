import { createSimulation } from '../../src/library.ts';
import type { Run, Simulation } from '../../src/library.ts';
import { History } from '../../src/engine/history/recorder.ts';
import { NoTrace } from '../../src/engine/kernel/no-trace.ts';

class NoHistory extends History {
  override invoke(): void {}
  override complete(): void {}
}

export function runUnwatched(run: Run): Simulation {
  const simulation = createSimulation(run, {
    measured: false,
    trace: new NoTrace(),
    history: new NoHistory(),
  });
  simulation.runUntil(simulation.scenario.duration);
  return simulation;
}
