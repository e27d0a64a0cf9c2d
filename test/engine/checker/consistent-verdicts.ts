import { CONSISTENCY_MODELS, IMPLIED_MODELS } from '../../../src/engine/checker/lattice.ts';
import type { ConsistencyModel } from '../../../src/engine/checker/lattice.ts';
import type { Verdict } from '../../../src/engine/checker/verdict.ts';

/** True if, whenever a model is `ok`, all the weaker models are `ok` too. */
export const isConsistent = (verdicts: Readonly<Record<ConsistencyModel, Verdict>>): boolean =>
  CONSISTENCY_MODELS.every(
    (model) =>
      verdicts[model] !== 'ok' ||
      IMPLIED_MODELS[model].every((weaker) => verdicts[weaker] === 'ok'),
  );
