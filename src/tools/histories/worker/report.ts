import {
  modelReportOfRecorded,
  modelReportOfTransactions,
  recordedOperationsOf,
  transactionsOfSessions,
} from '../../../engine/internal.ts';
import type { ModelProof } from '../../../engine/internal.ts';
import type { JudgedRecord } from '../formats/check.ts';
import {
  explainCausalViolation,
  explainTransactionViolation,
} from '../../../formats/history/explain.ts';
import type { HistoryExplanation } from '../../../formats/history/explain.ts';
import { isUncheckedModel } from '../formats/models.ts';
import type { ParsedHistoryRecord } from '../formats/record.ts';
import { withExplanations } from '../../../worker/check/explained-report.ts';
import type { ExplainedModelReport } from '../../../worker/check/explained-report.ts';

/**
 * Checks an imported history against each consistency model, and explains each violation. Returns
 * null if the history is unreadable, or is of a kind that these models do not cover.
 */
export function buildConsistencyModelReport(
  record: ParsedHistoryRecord,
  judged: JudgedRecord,
): ExplainedModelReport | null {
  if (record.kind === 'transactions') {
    const transactions = transactionsOfSessions(record.sessions);
    const explain = (proof: ModelProof): HistoryExplanation =>
      explainTransactionViolation(proof, transactions);
    return withExplanations(modelReportOfTransactions(transactions), explain);
  }
  if (record.kind === 'broken' || judged.kind !== 'history') return null;
  const { judgement, explanation, init } = judged;
  const { model } = judgement;
  // Skip a history in textbook notation. It may lack real times, and the whiteboard already shows
  // which models it satisfies. Also skip a history that was not checked for linearizability.
  if (record.textbook || model === 'causal' || model === 'sequential' || isUncheckedModel(model))
    return null;
  const report = modelReportOfRecorded({ ...record.history, init }, { ...judgement, model });
  const operations = recordedOperationsOf(record.history.events);
  const found =
    report && withExplanations(report, (proof) => explainCausalViolation(proof, operations));
  if (!found) return null;
  // Reuse the explanation from the linearizability check that has already run.
  const linearizable = { ...found.resultByModel.linearizable, explanation };
  return { ...found, resultByModel: { ...found.resultByModel, linearizable } };
}
