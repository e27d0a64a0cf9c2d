import { vi } from 'vitest';
import { explainFailure } from '../../../../src/tools/model/challenge/cause/cause.ts';
import { failureTimeOf } from '../../../../src/tools/model/challenge/play.ts';
import type { TrialResult } from '../../../../src/tools/model/challenge/play.ts';
import { customProtocol } from '../../../../src/engine/protocol/custom/custom.ts';

/** All that one step does, on a copy of its replica. */
function effectsOf([state, input, config, out], source: string): string {
  const copy = customProtocol.clone(state);
  const calls = [];
  const recording = new Proxy(out, {
    get: (_, name) =>
      typeof out[name] === 'function' ? (...given) => void calls.push([name, given]) : out[name],
  });
  try {
    customProtocol.step(copy, input, { ...config, source }, recording);
  } catch (error) {
    return String(error);
  }
  return JSON.stringify([copy.memory, copy.disk, copy.list, calls]);
}

/** The steps of a failure's cause in which the correct code, given the same state and input, would have done otherwise. */
export function faultyStepsInCause(played: TrialResult, correct: string): number[] {
  const inputs = [];
  const step = customProtocol.step.bind(customProtocol);
  const spy = vi.spyOn(customProtocol, 'step').mockImplementation((state, input, config, out) => {
    if (['started', 'invoke', 'timeout', 'deliver'].includes(input.kind))
      inputs.push([customProtocol.clone(state), { ...input }, config, out]);
    step(state, input, config, out);
  });
  const { cause } = explainFailure(played.run, failureTimeOf(played), played.failure);
  spy.mockRestore();
  if (inputs.length !== cause.stepCount) throw new Error('the steps were not all seen');
  return cause.steps
    .map(({ id }) => id)
    .filter((id) => effectsOf(inputs[id], inputs[id][2].source) !== effectsOf(inputs[id], correct));
}
