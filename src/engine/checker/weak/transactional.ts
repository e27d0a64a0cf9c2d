import type { ModelVerdict } from './judged.ts';
import { WeakModelChecker } from './models.ts';
import type { WeakModelTransaction } from './transactions.ts';

/** Results for read committed (`rc`), read atomic (`ra`) and causal consistency (`cc`). */
export interface WeakIsolationVerdicts {
  readonly rc: ModelVerdict;
  readonly ra: ModelVerdict;
  readonly cc: ModelVerdict;
}

export function judgeWeakIsolation(
  transactions: readonly WeakModelTransaction[],
): WeakIsolationVerdicts {
  const models = new WeakModelChecker(transactions);
  return {
    rc: models.judge('read-committed'),
    ra: models.judge('read-atomic'),
    cc: models.judge('causal-convergence'),
  };
}
