import type { ModelVerdict } from './judged.ts';
import { WeakModels } from './models.ts';
import type { WeakModelTransaction } from './transactions.ts';

/** Verdicts for read committed, read atomic and causal, under the names that files and the CLI use. */
export interface TransactionsJudged {
  readonly rc: ModelVerdict;
  readonly ra: ModelVerdict;
  readonly cc: ModelVerdict;
}

export function judgeTransactions(
  transactions: readonly WeakModelTransaction[],
): TransactionsJudged {
  const models = new WeakModels(transactions);
  return {
    rc: models.judge('read-committed'),
    ra: models.judge('read-atomic'),
    cc: models.judge('causal-convergence'),
  };
}
