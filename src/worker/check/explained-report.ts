import {
  isRegisterAt,
  modelReportOf,
  modelReportOfRecorded,
  modelReportOfTransactions,
  operationsOf,
  transactionsOf,
  valueRulesIn,
} from '../../engine/internal.ts';
import type {
  ConsistencyModel,
  ReplicaConvergence,
  ModelReport,
  OperationRecord,
  ModelProof,
  RecordedOperation,
  ModelResult,
  Scenario,
} from '../../engine/internal.ts';
import { explainCausal, explainTransactions } from '../../formats/history/explain.ts';
import type { Explanation } from '../../formats/history/explain.ts';
import type { JudgedRecord } from '../../formats/history/check.ts';
import { isUnchecked } from '../../formats/history/models.ts';
import type { ReadRecord } from '../../formats/history/record.ts';

export interface ExplainedModelResult extends Omit<ModelResult, 'proof'> {
  readonly explanation: Explanation | null;
}

export interface ExplainedModelReport extends Omit<ModelReport, 'rungs'> {
  readonly resultByModel: Readonly<Record<ConsistencyModel, ExplainedModelResult>>;
}

/** Checks a run against each consistency model. Omits the values read and written: the main thread has them. */
export function explainedReportOfRun(
  all: readonly OperationRecord[],
  scenario: Scenario,
  convergence: ReplicaConvergence,
): ExplainedModelReport {
  // The consistency models apply only to registers, so skip operations on other data types.
  const positions = [...all.keys()].filter((at) => {
    const { service, op } = all[at]!;
    return isRegisterAt(scenario.services[service]!, op.key);
  });
  const history = positions.length === all.length ? all : positions.map((at) => all[at]!);
  const operations = history.map(
    ({ process, op, invokedIndex, finishedIndex }, at): RecordedOperation => ({
      index: positions[at]!,
      process,
      f: op.f,
      key: op.key,
      asked: null,
      answered: null,
      type: 'ok',
      call: invokedIndex,
      end: finishedIndex < 0 ? Infinity : finishedIndex,
    }),
  );
  const options = { convergence, valueRules: valueRulesIn(scenario) };
  const report = withExplanations(modelReportOf(history, options), (proof) =>
    explainCausal(proof, operations),
  );
  if (history === all) return report;
  const rungs = Object.entries(report.resultByModel).map(([model, result]) => [
    model,
    { ...result, operations: result.operations.map((at) => positions[at]!) },
  ]);
  return {
    ...report,
    resultByModel: Object.fromEntries(rungs) as ExplainedModelReport['resultByModel'],
  };
}

/** Checks an imported history against each consistency model. Null unless it is a readable history of registers. */
export function explainedReportOfImported(
  record: ReadRecord,
  judged: JudgedRecord,
): ExplainedModelReport | null {
  if (record.kind === 'transactions') {
    const transactions = transactionsOf(record.sessions);
    const explain = (proof: ModelProof): Explanation => explainTransactions(proof, transactions);
    return withExplanations(modelReportOfTransactions(transactions), explain);
  }
  if (record.kind === 'broken' || judged.kind !== 'history') return null;
  const { judgement, explanation, init } = judged;
  const { model } = judgement;
  if (model === 'causal' || isUnchecked(model)) return null;
  const report = modelReportOfRecorded({ ...record.history, init }, { ...judgement, model });
  const operations = operationsOf(record.history.events);
  const found = report && withExplanations(report, (proof) => explainCausal(proof, operations));
  if (!found) return null;
  // Reuse the explanation from the linearizability check that has already run.
  const linearizable = { ...found.resultByModel.linearizable, explanation };
  return { ...found, resultByModel: { ...found.resultByModel, linearizable } };
}

function withExplanations(
  { rungs, ...rest }: ModelReport,
  explain: (proof: ModelProof) => Explanation,
): ExplainedModelReport {
  const explained = Object.entries(rungs).map(([model, { proof, ...result }]) => [
    model,
    { ...result, explanation: proof && explain(proof) },
  ]);
  return {
    ...rest,
    resultByModel: Object.fromEntries(explained) as ExplainedModelReport['resultByModel'],
  };
}
