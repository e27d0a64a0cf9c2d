import { simulationFor, valuesOf } from '../../engine/internal.ts';
import type { FromTrial, Sample, SampleQuestion } from './messages.ts';

function valuesAt({ run, readings, times }: Sample) {
  const simulation = simulationFor(run, Object.values(readings));
  return times.map((time) => {
    simulation.runUntil(time);
    return valuesOf(readings, simulation);
  });
}

export function runSamples({ samples }: SampleQuestion, post: (message: FromTrial) => void): void {
  for (const one of samples) {
    try {
      post({ kind: 'sampled', values: valuesAt(one) });
    } catch {
      // Invalid settings fail only this sample, not the batch.
      post({ kind: 'sampled', values: null });
    }
  }
}
