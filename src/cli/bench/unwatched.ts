/** A run that nobody watches: what P5 holds the watched one against. */
import { createSimulation } from '../../engine/index.ts';
import type { Run, Simulation } from '../../engine/index.ts';
import { History } from '../../engine/history/recorder.ts';
import { Trace } from '../../engine/kernel/trace.ts';

/** Hashes nothing. */
class NoTrace extends Trace {
  override event(): void {}
  override message(): void {}
  protected override fold(): void {}
}

/** Records nothing. */
class NoHistory extends History {
  override invoke(): void {}
  override complete(): void {}
}

/** To its end, with neither trace, history, check nor measures. */
export function runUnwatched(run: Run): Simulation {
  const simulation = createSimulation(run, {
    measured: false,
    trace: new NoTrace(),
    history: new NoHistory(),
  });
  simulation.runUntil(simulation.scenario.duration);
  return simulation;
}
